// The autoscaler's newest decision for a group, and the button that accepts its advice.
import { may } from "../../api/access";
import { send } from "../../api/client";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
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
  if (!decision) return null;
  const params = { cluster: cluster.name, group };
  const action = t("Scale to {count} {node|nodes}", { count: decision.count_after });
  const accept = async () => {
    const { operation_id } = await send("accept_scaling", params, { decision_seq });
    go(href(`/operations/${operation_id}`));
  };
  return (
    <Notice tone={decision.outcome === "held" ? "warn" : "info"}>
      <strong>{headline(decision, can_accept)}</strong>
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
