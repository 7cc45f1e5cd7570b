// What a campaign does and where it stands, in the reader's language.
import { may } from "../../api/access";
import type { Campaign } from "../../api/types";
import { t, type Label } from "../../i18n";
import { Status, type Tone } from "../../ui/status";
import { sentenceOf } from "../operations/sentences";

export const isOpen = ({ status }: Campaign) => status === "running" || status === "paused";

/** Agents are shared, so their campaigns need the same role as a single reboot. */
export const mayControl = ({ plan }: Campaign) => may(plan?.agents ? "reboot_agent" : "pause_campaign");

export function workOf({ plan }: Campaign): string {
  if (plan?.undoes) return t("Undo {campaign}", { campaign: plan.undoes });
  if (plan?.agents) return plan.agents.reboot_s ? t("Reboot agents") : t("Service agents");
  return sentenceOf(plan?.request);
}

export function progressOf({ counts }: Campaign) {
  const { total = 0, succeeded = 0, regressed = 0, skipped = 0, refused = 0 } = counts ?? {};
  return { done: succeeded + regressed + skipped + refused, total };
}

function stateOf({ status, waits, counts }: Campaign): [Tone, Label] {
  if (status === "paused") return ["warn", "Paused"];
  if (status === "cancelled") return ["idle", "Cancelled"];
  if (status === "finished") return [counts?.refused || counts?.regressed ? "warn" : "good", "Finished"];
  return waits ? ["idle", "Waiting"] : ["busy", "In progress"];
}

export const campaignStateText = (campaign: Campaign) => t(stateOf(campaign)[1]);

export const CampaignState = ({ of }: { of: Campaign }) => (
  <Status tone={stateOf(of)[0]}>{campaignStateText(of)}</Status>
);
