// Links to campaigns. A tenant sees what a campaign of the platform does to its clusters, but cannot open it.
import { signal, type Signal } from "@preact/signals";
import { may } from "../../api/access";
import { ApiError, get, session } from "../../api/client";
import { href } from "../../router";

export const isCampaign = (id?: string): id is `campaign-${string}` => id?.startsWith("campaign-") ?? false;

/** By tenant and id. An id does not say whose campaign it is, but that never changes, so it is asked once. */
const owned = new Map<string, Signal<boolean>>();

function isOwn(tenant: string, campaign: string): boolean {
  const key = `${tenant}/${campaign}`;
  const known = owned.get(key);
  if (known) return known.value;
  const answer = signal(false);
  owned.set(key, answer);
  get("get_campaign", { campaign }).then(
    () => (answer.value = true),
    (error) => ApiError.from(error).status === 404 || owned.delete(key),
  );
  return answer.value;
}

/** Undefined if the reader cannot open it, and while that is not known. */
export function campaignAddress(id: string): string | undefined {
  const tenant = session.value?.tenant;
  return may("get_campaign") && (!tenant || isOwn(tenant, id)) ? href(`/campaigns/${id}`) : undefined;
}

export function CampaignLink({ id }: { id: string }) {
  const address = campaignAddress(id);
  return address ? <a href={address}>{id}</a> : <span>{id}</span>;
}
