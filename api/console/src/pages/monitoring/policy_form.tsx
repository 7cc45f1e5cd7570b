// The autoscaling policy of one group.
import { send } from "../../api/client";
import type { NodeGroup, Schema } from "../../api/types";
import { t } from "../../i18n";
import { Input, NumberInput, optionsOf, ReasonInput, Rows, scaled, Select, unscaled, useFields } from "../../ui/fields";
import { Form } from "../../ui/form";
import { holdsData } from "../cluster/model";

export type Policy = Schema<"model.Autoscaling">;

export const MODES = { advise: "Advise, and wait for a person", act: "Scale automatically" } as const;

const firstPolicy = (group: NodeGroup): Policy => ({
  count_min: Math.max(group.count, 1),
  count_max: Math.max(group.count, 1) * 2,
  ...(group.companion ? { lag: 10_000 } : { cpu_percent: 70, disk_percent: holdsData(group) ? 70 : undefined }),
  quiet_hours: [],
  time_zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
  budget: "",
  out_after_s: 5 * 60,
  in_after_s: 6 * 3600,
});

const fieldsOf = (policy: Policy) => ({
  ...policy,
  mode: policy.mode ?? "advise",
  count_min: unscaled(policy.count_min),
  count_max: unscaled(policy.count_max),
  disk_percent: unscaled(policy.disk_percent),
  cpu_percent: unscaled(policy.cpu_percent),
  rejections_per_minute: unscaled(policy.rejections_per_minute),
  lag: unscaled(policy.lag),
  out_after_s: unscaled(policy.out_after_s, 60),
  in_after_s: unscaled(policy.in_after_s, 60),
});

const policyOf = (fields: ReturnType<typeof fieldsOf>): Schema<"asked.Autoscaling"> => ({
  ...fields,
  count_min: scaled(fields.count_min),
  count_max: scaled(fields.count_max),
  disk_percent: scaled(fields.disk_percent),
  cpu_percent: scaled(fields.cpu_percent),
  rejections_per_minute: scaled(fields.rejections_per_minute),
  lag: scaled(fields.lag),
  out_after_s: scaled(fields.out_after_s, 60),
  in_after_s: scaled(fields.in_after_s, 60),
});

export function PolicyForm({ cluster, group, policy }: { cluster: string; group: NodeGroup; policy?: Policy }) {
  const [{ reason, ...fields }, bind] = useFields({ ...fieldsOf(policy ?? firstPolicy(group)), reason: "" });
  return (
    <Form
      action={t("Save policy")}
      onSubmit={() => send("set_autoscaling", { cluster, group: group.name }, { policy: policyOf(fields), reason })}
    >
      <Select label={t("Mode")} options={optionsOf(MODES)} {...bind("mode")} />
      <div class="field-row">
        <NumberInput label={t("Fewest nodes")} min={1} required {...bind("count_min")} />
        <NumberInput label={t("Most nodes")} min={1} required {...bind("count_max")} />
      </div>
      <fieldset>
        <legend>{t("Targets")}</legend>
        <p class="quiet small">{t("Set at least one. The group grows when any of them is exceeded.")}</p>
        <div class="field-row">
          {group.companion ? (
            <NumberInput label={t("Kafka lag (messages)")} required {...bind("lag")} />
          ) : (
            <>
              {holdsData(group) && <NumberInput label={t("Disk (%)")} {...bind("disk_percent")} />}
              <NumberInput label={t("CPU (%)")} {...bind("cpu_percent")} />
              <NumberInput label={t("Rejections a minute")} {...bind("rejections_per_minute")} />
            </>
          )}
        </div>
      </fieldset>
      <div class="field-row">
        <NumberInput label={t("Grow after (minutes)")} step="any" {...bind("out_after_s")} />
        <NumberInput label={t("Shrink after (minutes)")} step="any" {...bind("in_after_s")} />
      </div>
      <Input
        label={t("Monthly budget")}
        inputMode="decimal"
        hint={t("The group does not grow if the cluster would then cost more. Leave empty for no limit.")}
        {...bind("budget")}
      />
      <Rows
        label={t("Quiet hours, without scaling")}
        add={t("Add quiet hours")}
        blank={{ from: "22:00", until: "06:00" }}
        {...bind("quiet_hours")}
      >
        {(bind) => (
          <>
            <Input type="time" label={t("Start")} required {...bind("from")} />
            <Input type="time" label={t("End")} required {...bind("until")} />
          </>
        )}
      </Rows>
      {fields.quiet_hours.length > 0 && <Input label={t("Time zone")} placeholder="UTC" {...bind("time_zone")} />}
      <ReasonInput {...bind("reason")} />
    </Form>
  );
}
