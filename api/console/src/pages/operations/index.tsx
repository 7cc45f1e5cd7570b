// All operations: open ones first, then finished ones.
import { useQuery } from "../../api/query";
import type { Operation } from "../../api/types";
import { t } from "../../i18n";
import { duration } from "../../i18n/format";
import { choiceParam, href, param } from "../../router";
import { optionsOf } from "../../ui/fields";
import { ChoiceFilter, TenantFilter, TextFilter } from "../../ui/filters";
import { PageHead, Time } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { State, stateText, STATUSES } from "../../ui/status";
import type { Column } from "../../ui/table";
import { stateOf } from "./progress";
import { sentenceOf } from "./sentences";

export function durationOf({ requested_at, finished_at }: Operation): string | undefined {
  return requested_at && finished_at && duration(Date.parse(finished_at) - Date.parse(requested_at));
}

const columns = (): Column<Operation>[] => [
  {
    label: t("Change"),
    wrap: true,
    view: ({ id, request, campaign }) => (
      <>
        <a class="name" href={href(`/operations/${id}`)}>
          {sentenceOf(request)}
        </a>{" "}
        {campaign && <span class="tag">{campaign}</span>}
      </>
    ),
  },
  { label: t("Cluster"), view: ({ cluster }) => <a href={href(`/clusters/${cluster}`)}>{cluster}</a> },
  { label: t("State"), text: (one) => stateText(stateOf(one)), view: (one) => <State of={stateOf(one)} /> },
  { label: t("Person"), minor: true, text: (one) => one.requested_by_name || one.requested_by },
  { label: t("Time"), view: (one) => <Time at={one.requested_at} /> },
  { label: t("Duration"), minor: true, numeric: true, text: durationOf },
];

export default function OperationsPage() {
  const query = useQuery("list_operations", {
    cluster: param("cluster"),
    tenant: param("tenant"),
    status: choiceParam("status", STATUSES),
    cursor: pageCursor(),
    limit: 20,
  });
  return (
    <>
      <PageHead title={t("Operations")} hint={t("Changes to clusters: follow, pause, cancel or undo them.")} />
      <div class="filters">
        <TextFilter name="cluster" label={t("Cluster")} placeholder={t("Cluster name")} />
        <TenantFilter />
        <ChoiceFilter name="status" label={t("State")} options={optionsOf(STATUSES)} />
      </div>
      <div class="stack entries">
        <PagedTable
          query={query}
          label={t("Operations")}
          columns={columns()}
          id={({ id }) => id}
          partial
          empty={t("No operations. Each change of a cluster appears here.")}
        />
      </div>
    </>
  );
}
