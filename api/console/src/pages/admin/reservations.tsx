import { useObservation } from "../../api/query";
import type { Item } from "../../api/types";
import { labelOf, t, type Label } from "../../i18n";
import { resources } from "../../i18n/format";
import { choiceParam, href, param } from "../../router";
import { optionsOf } from "../../ui/fields";
import { ChoiceFilter, TenantFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { Status, type Tone } from "../../ui/status";
import type { Column } from "../../ui/table";

const STATES = {
  balanced: "Matching",
  under_way: "In progress",
  agent_away: "Agent is away",
  missing: "Missing",
  volume_missing: "Volume is missing",
  differs: "Different",
  without_owner: "Without owner",
  foreign: "Of another installation",
  hidden: "Hidden by Mesos",
  kept: "Kept",
} as const satisfies Record<string, Label>;
const TONES: Record<string, Tone> = {
  balanced: "good",
  under_way: "busy",
  foreign: "idle",
  hidden: "idle",
  kept: "idle",
};

const columns = (): Column<Item<"get_ledger">>[] => [
  {
    label: t("Node"),
    view: ({ cluster, node }) => (
      <>
        {cluster && (
          <a class="name" href={href(`/clusters/${cluster}`)}>
            {cluster}
          </a>
        )}{" "}
        {node}
      </>
    ),
  },
  { label: t("Agent"), text: (line) => line.hostname },
  { label: t("In the log"), minor: true, text: (line) => resources(line.ours) },
  { label: t("On the platform"), minor: true, text: (line) => resources(line.theirs) },
  {
    label: t("State"),
    wrap: true,
    view: ({ status = "", why }) => (
      <>
        <Status tone={TONES[status] ?? "warn"}>{labelOf(STATES, status)}</Status>
        <p class="quiet small">{why}</p>
      </>
    ),
  },
];

export function Reservations() {
  const query = useObservation(
    "get_ledger",
    { tenant: param("tenant"), status: choiceParam("status", STATES), cursor: pageCursor(), limit: 50 },
    { ignoreEvents: true },
  );
  const ledger = query.data;
  const verdict = ledger && (
    <Status tone={ledger.balanced ? "good" : "warn"}>
      {ledger.balanced
        ? t("The log and the platforms agree")
        : t("{count} {difference|differences}", { count: ledger.imbalances })}
    </Status>
  );
  return (
    <Section
      title={t("Reservations")}
      hint={t("What the log has reserved for each node, compared with its platform.")}
      actions={verdict}
    >
      <div class="filters">
        <TenantFilter />
        <ChoiceFilter name="status" label={t("State")} options={optionsOf(STATES)} />
      </div>
      <PagedTable
        query={query}
        label={t("Reservations")}
        columns={columns()}
        id={(line) => [line.agent_id, line.place].join()}
        empty={t("Nothing matches these filters.")}
      />
    </Section>
  );
}
