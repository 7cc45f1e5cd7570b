// An agent's way through a reboot or a service: how it is asked for, and how far it is.
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { time } from "../../i18n/format";
import { DurationInput, type DurationFields } from "../../ui/duration_input";
import { Checkbox, type Binding } from "../../ui/fields";
import { Said } from "../../ui/sentences";
import { Status, type Tone } from "../../ui/status";

type AgentDowntime = Schema<"model.AgentDowntime">;

const STAGES: Record<NonNullable<AgentDowntime["stage"]>, [Tone, Label]> = {
  preparing: ["busy", "Preparing"],
  stopping: ["busy", "Stopping nodes"],
  ready: ["warn", "Safe to stop"],
  overdue: ["bad", "Not back in time"],
};

export const stageText = ({ stage = "preparing" }: AgentDowntime) => t(STAGES[stage][1]);

export function Downtime({ of }: { of: AgentDowntime }) {
  const { stage = "preparing", why, until_at, manual_return } = of;
  return (
    <>
      <Status tone={STAGES[stage][0]}>{stageText(of)}</Status>
      <Said class="quiet small" text={why} />
      {stage === "ready" && until_at && (
        <p class="quiet small">{t("Must be back by {time}.", { time: time(until_at) })}</p>
      )}
      {stage === "ready" && manual_return && <p class="quiet small">{t("Return it to service when it is back.")}</p>}
    </>
  );
}

export const DeadlineInput = (binding: Binding<DurationFields>) => (
  <DurationInput
    label={t("Deadline")}
    hint={t("At most an hour. After it, the nodes are replaced on other agents.")}
    required
    {...binding}
  />
);

export const ManualReturn = (binding: Binding<boolean>) => (
  <Checkbox label={t("An agent is back only when someone returns it to service")} {...binding} />
);
