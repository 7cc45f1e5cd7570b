// The schedule of a cluster's snapshots, which is one of its policies.
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { duration, exactDuration, time } from "../../i18n/format";
import { said } from "../../i18n/server";
import { DialogButton } from "../../ui/dialog";
import { durationFields, DurationInput, secondsOf } from "../../ui/duration_input";
import { Notice } from "../../ui/feedback";
import { Checkbox, NumberInput, scaled, Select, useFields } from "../../ui/fields";
import { Section } from "../../ui/layout";
import { ChangeForm } from "../change/change_form";
import { writableRepositories, type ClusterProps } from "../cluster/model";

type Policies = Schema<"model.Policies">;

function ScheduleForm({ cluster, policies }: ClusterProps & { policies?: Policies }) {
  const repositories = writableRepositories(cluster);
  const present = policies?.snapshots;
  const [values, bind] = useFields({
    on: true,
    repository: present?.repository ?? repositories[0] ?? "",
    every_s: durationFields(present?.every_s ?? 86_400),
    keep: String(present?.keep ?? 7),
    drills: present?.drill_every_s !== undefined,
    drill_every_s: durationFields(present?.drill_every_s ?? 604_800),
  });
  const snapshots = {
    repository: values.repository,
    every_s: secondsOf(values.every_s),
    keep: scaled(values.keep),
    ...(values.drills && { drill_every_s: secondsOf(values.drill_every_s) }),
  };
  const isComplete = !values.on || Object.values(snapshots).every(Boolean);
  return (
    <ChangeForm
      route="set_policies"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={isComplete ? { policies: { ...policies, snapshots: values.on ? snapshots : undefined } } : undefined}
      action={t("Save schedule")}
    >
      {present && <Checkbox label={t("Take snapshots on a schedule")} {...bind("on")} />}
      {values.on && (
        <>
          <Select label={t("Repository")} options={repositories} {...bind("repository")} />
          <DurationInput label={t("Every")} required {...bind("every_s")} />
          <NumberInput
            label={t("Snapshots to keep")}
            hint={t("Older scheduled ones are deleted.")}
            min={1}
            required
            {...bind("keep")}
          />
          <Checkbox label={t("Test the newest by restoring it into a temporary cluster")} {...bind("drills")} />
          {values.drills && (
            <DurationInput
              label={t("Test every")}
              hint={t("The temporary cluster is as large as this one, and is billed.")}
              required
              {...bind("drill_every_s")}
            />
          )}
        </>
      )}
    </ChangeForm>
  );
}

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
  // A cluster's own policies replace all of its tenant's, so the others are taken over with the schedule.
  const policies = cluster.spec?.policies ?? inherited.data?.policies;
  const schedule = policies?.snapshots;
  const failed = cluster.policy_runs.find(({ policy, failure }) => policy.includes("snapshot") && failure);
  return (
    <Section
      title={t("Schedule")}
      actions={
        inherited.data &&
        writableRepositories(cluster).length > 0 && (
          <DialogButton label={t("Edit schedule")} needs="set_policies">
            <ScheduleForm cluster={cluster} policies={policies} />
          </DialogButton>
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
