// The schedule of a cluster's snapshots, which is one of its policies.
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { duration, exactDuration, time } from "../../i18n/format";
import { said } from "../../i18n/server";
import { Notice } from "../../ui/feedback";
import { Section } from "../../ui/layout";
import { EditLink } from "../configuration/link";
import { writableRepositories, type ClusterProps } from "../cluster/model";

function LastDrill({ snapshot, twin, began_at, finished_at, documents, failure }: Schema<"model.Drill">) {
  if (failure)
    return <Notice tone="bad">{t("The test of {snapshot} failed: {why}", { snapshot, why: said(failure) })}</Notice>;
  if (!began_at || !finished_at)
    return <Notice>{t("{snapshot} is being restored into {twin}.", { snapshot, twin })}</Notice>;
  const took = duration(Date.parse(finished_at) - Date.parse(began_at));
  return (
    <Notice>
      {t("The test of {time} restored {count} {document|documents} in {took}.", {
        time: time(began_at),
        count: documents,
        took,
      })}
    </Notice>
  );
}

export function Schedule({ cluster }: ClusterProps) {
  const inherited = useQuery("get_tenant_policies", { tenant: cluster.tenant }, { ignoreEvents: true });
  const policies = cluster.spec?.policies ?? inherited.data?.policies;
  const schedule = policies?.snapshots;
  const failed = cluster.policy_runs.find(({ policy, failure }) => policy.includes("snapshot") && failure);
  return (
    <Section
      title={t("Schedule")}
      actions={
        writableRepositories(cluster).length > 0 && (
          <EditLink cluster={cluster} section="policies" label={t("Edit schedule")} />
        )
      }
    >
      <p class="panel padded">
        {schedule
          ? t("A snapshot goes to {repository} every {interval}. The newest {keep} are kept.", {
              ...schedule,
              interval: exactDuration(schedule.every_s),
            })
          : t("No snapshots are taken on a schedule.")}
      </p>
      {cluster.drill && <LastDrill {...cluster.drill} />}
      {failed && (
        <Notice tone="bad">
          {t("The snapshot of {time} failed: {why}", { time: time(failed.began_at), why: said(failed.failure) })}
        </Notice>
      )}
    </Section>
  );
}
