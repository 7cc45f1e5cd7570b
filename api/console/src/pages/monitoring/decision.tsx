// The autoscaler's newest decision for a group, and the button that accepts its advice.
import { may } from "../../api/access";
import { send } from "../../api/client";
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { go, href } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Notice, Problem } from "../../ui/feedback";
import { useAction } from "../../ui/form";
import { Time } from "../../ui/layout";
import { Said } from "../../ui/sentences";
import { ChangeForm } from "../change/change_form";
import type { ClusterProps } from "../cluster/model";
import { Figures } from "./evidence";

export type Scaler = Schema<"scaler">;

export const isOpen = ({ can_accept, decision }: Scaler) => can_accept || decision?.outcome === "held";

/** Also under a rule that is missing here, the server's sentence says why. */
const HOLDS: Record<string, Label> = {
  count_min: "The policy allows no fewer nodes.",
  count_max: "The policy allows no more nodes.",
  quiet_hours: "It waits for the end of the quiet hours.",
  budget: "More nodes would exceed the budget.",
  budget_needs_prices: "A budget needs a price list.",
  health_unknown: "Only a healthy cluster shrinks.",
  health_not_green: "Only a healthy cluster shrinks.",
  samples_missing: "Too little is known about the load.",
  replicas_min: "The replicas need these nodes.",
  masters_min: "The quorum needs these nodes.",
  odd_number_of_masters: "The quorum needs these nodes.",
  load_too_high: "The load needs these nodes.",
  overruled: "It pauses after a manual or failed change.",
  partitions: "More indexers would not lower the lag.",
  cluster_rejects: "More indexers would not lower the lag.",
  cluster_down: "More indexers would not lower the lag.",
  indexers_stalled: "More indexers would not lower the lag.",
  refused: "The change was refused.",
};

const isBookkeeping = (figure: string) => figure.startsWith("last_scaled_");

function headline(decision: Schema<"event.ScalingDecided">, acceptable: boolean): string {
  const change = { group: decision.group, before: decision.count_before, after: decision.count_after };
  switch (decision.outcome) {
    case "advised":
      return acceptable
        ? t("Advice: scale group {group} from {before} to {after}.", change)
        : t("Earlier advice: scale group {group} from {before} to {after}.", change);
    case "acted":
      return t("The autoscaler scaled group {group} from {before} to {after}.", change);
    case "held":
      return t("A rule keeps group {group} at {before}.", change);
    default:
      return t("The earlier advice or hold for group {group} no longer applies.", change);
  }
}

export function Decision({ cluster, scaler }: ClusterProps & { scaler: Scaler }) {
  const { busy, error, run } = useAction();
  const { group, decision, decision_seq, can_accept } = scaler;
  if (!decision) return <p class="quiet">{t("No decision yet.")}</p>;
  const hold = decision.outcome === "held" && HOLDS[decision.rule];
  const params = { cluster: cluster.name, group };
  const action = t("Scale to {count} {node|nodes}", { count: decision.count_after });
  const accept = async () => {
    const { operation_id } = await send("accept_scaling", params, { decision_seq });
    go(href(`/operations/${operation_id}`));
  };
  return (
    <Notice tone={decision.outcome === "held" ? "warn" : "info"}>
      <strong>
        {headline(decision, can_accept)} {hold && t(hold)}
      </strong>
      <Said text={decision.why} />
      <Figures of={decision.basis.filter(({ name }) => !isBookkeeping(name))} />
      <div class="row">
        {can_accept && may("accept_scaling") && (
          <>
            <button class="primary" disabled={busy} onClick={() => run(accept)}>
              {action}
            </button>
            <DialogButton label={t("Preview")} title={`${t("Scale")} · ${group}`}>
              <ChangeForm
                route="accept_scaling"
                params={params}
                cluster={cluster}
                body={{ decision_seq }}
                action={action}
              >
                <p>{headline(decision, true)}</p>
              </ChangeForm>
            </DialogButton>
          </>
        )}
        <a href={href(`/log/${decision_seq}`)}>{t("Trace")}</a>
        <span class="quiet">
          <Time at={scaler.decided_at} />
        </span>
      </div>
      <Problem error={error} />
    </Notice>
  );
}
