// Why the controller has set a cluster aside, and the way back.
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { time } from "../../i18n/format";
import { ConfirmButton } from "../../ui/confirm";
import { Notice } from "../../ui/feedback";
import { Said } from "../../ui/sentences";

export function SetAside({ hold, cluster }: { hold: Schema<"state.Hold">; cluster: string }) {
  const since = { time: time(hold.since_at) };
  if (hold.rule === "planning_failed") {
    return (
      <Notice tone="bad">
        <strong>{t("Planning this cluster has failed since {time}.", since)}</strong>
        <Said text={hold.why} />
        <p>{t("It is tried again automatically. Please report this fault.")}</p>
      </Notice>
    );
  }
  return (
    <Notice tone="bad">
      <div class="row spread">
        <div>
          <strong>{t("The controller hung while it planned this cluster, on {time}.", since)}</strong>
          <p>
            {t("Please report this fault. When its cause is gone, a platform administrator reinstates the cluster.")}
          </p>
        </div>
        <ConfirmButton
          label={t("Reinstate cluster")}
          subject={cluster}
          danger
          route="reinstate_cluster"
          params={{ cluster }}
          consequence={t(
            "The controller plans this cluster again. If the cause is still there, it hangs again, and all clusters wait until it has restarted.",
          )}
        />
      </div>
    </Notice>
  );
}
