// A cluster's lifecycle rules, and how far each index has come.
import { useObservation } from "../../api/query";
import type { Item, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { bytes, exactDuration, mebibytes, number, time } from "../../i18n/format";
import { said } from "../../i18n/server";
import { param } from "../../router";
import { Notice } from "../../ui/feedback";
import { TextFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { Status, type Tone } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import type { ClusterProps } from "../cluster/model";
import { EditLink } from "../configuration/link";

type Rule = Schema<"lifecycle_rules">[number];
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
        actions={<EditLink cluster={cluster} section="lifecycle" label={t("Edit rules")} />}
      >
        <Table<Rule>
          label={t("Rules")}
          columns={ruleColumns()}
          rows={rules}
          today={today && (today.spec?.lifecycle?.rules ?? [])}
          id={({ indices }) => indices}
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
