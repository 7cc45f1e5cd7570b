// All campaigns: open ones first, then those that have ended.
import { session } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { href, param } from "../../router";
import { TenantFilter } from "../../ui/filters";
import { Time } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import type { Column } from "../../ui/table";
import { CampaignState, campaignStateText, progressOf, workOf } from "./model";

type Line = Schema<"campaign">;

const columns = (): Column<Line>[] => [
  {
    label: t("Change"),
    wrap: true,
    view: ({ campaign }) => (
      <>
        <a class="name" href={href(`/campaigns/${campaign.id}`)}>
          {workOf(campaign)}
        </a>{" "}
        <span class="tag">{campaign.id}</span>
        {campaign.reason && <q>{campaign.reason}</q>}
      </>
    ),
  },
  {
    label: t("State"),
    text: ({ campaign }) => campaignStateText(campaign),
    view: ({ campaign }) => <CampaignState of={campaign} />,
  },
  { label: t("Progress"), numeric: true, text: ({ campaign }) => t("{done} of {total}", progressOf(campaign)) },
  ...(session.value?.tenant
    ? []
    : [{ label: t("Owner"), minor: true, text: ({ campaign }: Line) => campaign.tenant || t("Platform") }]),
  { label: t("Person"), minor: true, text: (one) => one.requested_by_name || one.campaign.requested_by },
  { label: t("Time"), view: ({ campaign }) => <Time at={campaign.requested_at} /> },
];

export function CampaignList() {
  const query = useQuery("list_campaigns", { tenant: param("tenant"), cursor: pageCursor(), limit: 20 });
  return (
    <>
      <div class="filters">
        <TenantFilter />
      </div>
      <div class="stack entries">
        <PagedTable
          query={query}
          label={t("Campaigns")}
          columns={columns()}
          id={({ campaign }) => campaign.id}
          partial
          empty={t("No campaigns yet.")}
        />
      </div>
    </>
  );
}
