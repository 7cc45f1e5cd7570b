// Deleting a cluster, and taking that back.
import { may } from "../../api/access";
import { useQuery } from "../../api/query";
import { t } from "../../i18n";
import { exactDuration, time } from "../../i18n/format";
import { href } from "../../router";
import { durationFields, DurationInput, secondsOf } from "../../ui/duration_input";
import { Loaded, Notice } from "../../ui/feedback";
import { Checkbox, useFields, type Binding } from "../../ui/fields";
import { isReleased, type ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";

/** What the forms propose to someone whose tenant keeps nothing. */
export const PROPOSED_KEEP_S = 3 * 86_400;

/** In place of a form that the server would refuse. */
export function IsProtected({ cluster }: ClusterProps) {
  return (
    <Notice>
      <strong>{t("This cluster is protected from deletion.")}</strong>
      <a href={href(`/clusters/${cluster.name}/configuration/protection`)}>{t("End protection from deletion")}</a>
    </Notice>
  );
}

export function Undelete({ cluster }: ClusterProps) {
  const [{ detach }, bind] = useFields({ detach: false });
  const source = cluster.deleted?.followed?.source;
  return (
    <ChangeForm
      route="undelete_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={detach ? { detach } : {}}
      action={t("Undelete cluster")}
    >
      <p>{t("All nodes start again with their data.")}</p>
      {source && <Checkbox label={t("Detach: keep the data as an independent cluster")} {...bind("detach")} />}
      {source && detach && (
        <Notice tone="warn">
          {t("Clients of this cluster's proxies will reach its own nodes instead of {source}.", { source })}
        </Notice>
      )}
    </ChangeForm>
  );
}

function KeepChoice({ value, onValue, mustKeep }: Binding<boolean> & { mustKeep: boolean }) {
  return (
    <fieldset>
      <legend>{t("What happens to its data")}</legend>
      <div class="choices">
        <label>
          <input type="radio" name="keep" checked={value} onChange={() => onValue(true)} />
          <strong>{t("Keep for a while")}</strong>
          <small>{t("The cluster can be undeleted.")}</small>
        </label>
        <label>
          <input type="radio" name="keep" checked={!value} disabled={mustKeep} onChange={() => onValue(false)} />
          <strong>{t("Destroy at once")}</strong>
          <small>{mustKeep ? t("Only an administrator can choose this.") : t("There is no way back.")}</small>
        </label>
      </div>
    </fieldset>
  );
}

/** `retention` is the tenant's, in seconds. The request always has the time that the form shows. */
function DeleteForm({ cluster, retention, mustKeep }: ClusterProps & { retention: number; mustKeep: boolean }) {
  const [values, bind] = useFields({ keeps: retention > 0, keep_s: durationFields(retention || PROPOSED_KEEP_S) });
  const hasChoice = !cluster.deleted && !isReleased(cluster);
  const keeps = hasChoice && values.keeps;
  const keep_s = keeps ? secondsOf(values.keep_s) || undefined : 0;
  const hint = mustKeep
    ? t("From {time}, the tenant's retention, to 90 days.", { time: exactDuration(retention) })
    : t("At most 90 days.");
  return (
    <ChangeForm
      route="delete_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={keep_s === undefined ? undefined : { keep_s }}
      confirm
      action={t("Delete cluster")}
    >
      {hasChoice && <KeepChoice mustKeep={mustKeep} {...bind("keeps")} />}
      {keeps && <DurationInput label={t("Keep for")} hint={hint} required {...bind("keep_s")} />}
      {keep_s !== undefined && (
        <Notice tone="warn">
          {isReleased(cluster)
            ? t("This deletes the proxies. Clients that still use their addresses lose access.")
            : keeps
              ? t("This deletes the cluster. It can be undeleted for {time}, and its disk is billed meanwhile.", {
                  time: exactDuration(keep_s),
                })
              : t("This deletes the cluster with all its data. It cannot be undone.")}
        </Notice>
      )}
    </ChangeForm>
  );
}

export function Delete({ cluster }: ClusterProps) {
  const query = useQuery("get_retention", { tenant: cluster.tenant });
  if (cluster.is_protected) return <IsProtected cluster={cluster} />;
  return (
    <Loaded query={query}>
      {({ keep_s }) => {
        const mustKeep = keep_s > 0 && !may("set_retention");
        return cluster.deleted && mustKeep ? (
          <Notice>
            {t("The cluster is kept until {time}. Only an administrator can destroy it earlier.", {
              time: time(cluster.deleted.until_at),
            })}
          </Notice>
        ) : (
          <DeleteForm cluster={cluster} retention={keep_s} mustKeep={mustKeep} />
        );
      }}
    </Loaded>
  );
}
