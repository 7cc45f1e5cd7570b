// One lifecycle rule: a new one, or a change of one that exists.
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { durationFields, DurationInput, secondsOf, type DurationFields } from "../../ui/duration_input";
import { Input, NumberInput, scaled, Select, unscaled, useFields } from "../../ui/fields";
import { ChangeForm } from "../change/change_form";
import { writableRepositories, type ClusterProps } from "../cluster/model";

export type Rule = Schema<"lifecycle_rules">[number];

const GIB = 1024;

const age = (seconds?: number): DurationFields =>
  seconds === undefined ? { amount: "", unit: "day" } : durationFields(seconds);

export function RuleForm({ cluster, rules, rule }: ClusterProps & { rules: Rule[]; rule?: Rule }) {
  const [values, bind] = useFields({
    indices: rule?.indices ?? "",
    rollover_after_s: age(rule?.rollover_after_s),
    rollover_mib: unscaled(rule?.rollover_mib, GIB),
    merge_after_s: age(rule?.merge_after_s),
    warm_after_s: age(rule?.warm_after_s),
    cold_after_s: age(rule?.cold_after_s),
    delete_after_s: age(rule?.delete_after_s),
    total_mib: unscaled(rule?.total_mib, GIB),
    repository: rule?.repository ?? "",
  });
  const edited: Rule = {
    indices: values.indices.trim(),
    rollover_after_s: secondsOf(values.rollover_after_s),
    rollover_mib: scaled(values.rollover_mib, GIB),
    merge_after_s: secondsOf(values.merge_after_s),
    warm_after_s: secondsOf(values.warm_after_s),
    cold_after_s: secondsOf(values.cold_after_s),
    delete_after_s: secondsOf(values.delete_after_s),
    total_mib: scaled(values.total_mib, GIB),
    repository: values.repository || undefined,
  };
  const asksSomething = Object.values(edited).filter((one) => one !== undefined).length > 1;
  const all = rule ? rules.map((one) => (one.indices === rule.indices ? edited : one)) : [...rules, edited];
  return (
    <ChangeForm
      route="set_lifecycle"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={edited.indices && asksSomething ? { rules: all } : undefined}
      action={t("Save rule")}
    >
      <Input
        label={t("Indices")}
        hint={t(
          "A data stream, an alias, or a name without its date, such as logs. Leave out the steps you do not need.",
        )}
        required
        {...bind("indices")}
      />
      <DurationInput label={t("Roll over after")} {...bind("rollover_after_s")} />
      <NumberInput label={t("Roll over at (GiB)")} step="any" {...bind("rollover_mib")} />
      <p class="quiet">
        {t("The ages below count from the rollover, or from the end of the date in the index's name.")}
      </p>
      <DurationInput label={t("Merge after")} {...bind("merge_after_s")} />
      <DurationInput label={t("Move to warm nodes after")} {...bind("warm_after_s")} />
      <DurationInput label={t("Move to cold nodes after")} {...bind("cold_after_s")} />
      <DurationInput label={t("Delete after")} {...bind("delete_after_s")} />
      <NumberInput label={t("Delete the oldest beyond (GiB)")} step="any" {...bind("total_mib")} />
      <Select
        label={t("Snapshot before deletion")}
        options={[["", t("None")], ...writableRepositories(cluster)]}
        {...bind("repository")}
      />
    </ChangeForm>
  );
}
