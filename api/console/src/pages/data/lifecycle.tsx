// A cluster's lifecycle rules, and how far each index has come.
import { useObservation } from "../../api/query";
import type { Item } from "../../api/types";
import { t, type Label } from "../../i18n";
import { bytes, exactDuration, mebibytes, number, time } from "../../i18n/format";
import { said } from "../../i18n/server";
import { param } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Notice } from "../../ui/feedback";
import { TextFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { Status, type Tone } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { ChangeForm } from "../change/change_form";
import type { ClusterProps } from "../cluster/model";
import { RuleForm, type Rule } from "./lifecycle_form";

type Stage = Item<"get_lifecycle">;

const STAGES: Record<Stage["status"], [Tone, Label]> = {
  current: ["good", "Takes writes"],
  finished: ["idle", "Ageing"],
  due: ["warn", "Due for deletion"],
  left_alone: ["idle", "Left alone"],
};

const after = (seconds?: number) => (seconds === undefined ? undefined : exactDuration(seconds));
const either = (seconds?: number, mib?: number) => [after(seconds), mib && mebibytes(mib)].filter(Boolean).join(" · ");

const ruleColumns = (): Column<Rule>[] => [
  { label: t("Indices"), view: ({ indices }) => <strong>{indices}</strong> },
  { label: t("Rollover"), text: (rule) => either(rule.rollover_after_s, rule.rollover_mib) },
  { label: t("Merge"), minor: true, text: (rule) => after(rule.merge_after_s) },
  { label: t("Warm"), minor: true, text: (rule) => after(rule.warm_after_s) },
  { label: t("Cold"), minor: true, text: (rule) => after(rule.cold_after_s) },
  { label: t("Deletion"), text: (rule) => either(rule.delete_after_s, rule.total_mib) },
  { label: t("Snapshot before deletion"), minor: true, text: ({ repository }) => repository },
];

const stageColumns = (): Column<Stage>[] => [
  { label: t("Index"), wrap: true, view: ({ index }) => <strong>{index}</strong> },
  {
    label: t("Stage"),
    wrap: true,
    view: ({ status, why }) => (
      <>
        <Status tone={STAGES[status][0]}>{t(STAGES[status][1])}</Status>
        {why && <p class="quiet small">{said(why)}</p>}
      </>
    ),
  },
  { label: t("Tier"), minor: true, text: ({ tier }) => tier },
  { label: t("Documents"), numeric: true, minor: true, text: ({ documents }) => number(documents) },
  { label: t("Size"), numeric: true, text: ({ primary_bytes }) => bytes(primary_bytes) },
  { label: t("Deletion"), text: ({ deletes_at }) => deletes_at && time(deletes_at) },
];

function RuleActions({ cluster, rules, rule }: ClusterProps & { rules: Rule[]; rule: Rule }) {
  return (
    <>
      <DialogButton label={t("Edit")} title={`${t("Edit")} · ${rule.indices}`} needs="set_lifecycle">
        <RuleForm cluster={cluster} rules={rules} rule={rule} />
      </DialogButton>
      <DialogButton label={t("Remove")} title={`${t("Remove")} · ${rule.indices}`} needs="set_lifecycle">
        <ChangeForm
          route="set_lifecycle"
          params={{ cluster: cluster.name }}
          cluster={cluster}
          body={{ rules: rules.filter(({ indices }) => indices !== rule.indices) }}
          action={t("Remove {name}", { name: rule.indices })}
        />
      </DialogButton>
    </>
  );
}

export default function Lifecycle({ cluster, today }: ClusterProps) {
  const rules = cluster.spec?.lifecycle?.rules ?? [];
  const stages = useObservation(
    "get_lifecycle",
    { cluster: cluster.name, text: param("text"), cursor: pageCursor(), limit: 50 },
    { everyMs: 10_000, skip: rules.length === 0 },
  );
  return (
    <>
      <Section
        title={t("Rules")}
        hint={t("The first rule that selects an index decides.")}
        actions={
          <DialogButton label={t("Add rule")} needs="set_lifecycle">
            <RuleForm cluster={cluster} rules={rules} />
          </DialogButton>
        }
      >
        <Table<Rule>
          label={t("Rules")}
          columns={ruleColumns()}
          rows={rules}
          today={today && (today.spec?.lifecycle?.rules ?? [])}
          id={({ indices }) => indices}
          actions={(rule) => <RuleActions cluster={cluster} rules={rules} rule={rule} />}
          empty={t("No rules: indices are kept until someone deletes them.")}
        />
      </Section>
      {rules.length > 0 && (
        <Section title={t("Indices")} actions={<TextFilter name="text" label={t("Index")} />}>
          {stages.data?.note && <Notice tone="warn">{said(stages.data.note)}</Notice>}
          <PagedTable
            query={stages}
            label={t("Indices")}
            columns={stageColumns()}
            id={({ index }) => index}
            empty={t("The rules select no index.")}
          />
        </Section>
      )}
    </>
  );
}
