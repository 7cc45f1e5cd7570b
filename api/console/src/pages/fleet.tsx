// The first page: what needs attention, and all clusters by tenant. The server filters and pages.
import { useState } from "preact/hooks";
import { may } from "../api/access";
import { engineOptions, engineTitle } from "../api/engines";
import { useQuery } from "../api/query";
import type { Schema } from "../api/types";
import { t, type Label } from "../i18n";
import { bytes, list, money, number } from "../i18n/format";
import { choiceParam, href, hrefWith, param, setParams } from "../router";
import { Copyable } from "../ui/copy";
import { Empty, Loaded } from "../ui/feedback";
import { Checkbox, optionsOf } from "../ui/fields";
import { ChoiceFilter, Filters, TenantFilter, TextFilter } from "../ui/filters";
import { PageHead, Section } from "../ui/layout";
import { lazy } from "../ui/lazy";
import { pageCursor, Pager } from "../ui/pager";
import { Said } from "../ui/sentences";
import { clusterState, HEALTH, PHASES, Protected, State, stateText, Status, type Tone } from "../ui/status";
import { Facts, Table, type Column } from "../ui/table";
import { setsAside } from "./cluster/model";

type Fleet = Schema<"fleet">;
type Line = Schema<"fleet_line">;

const PAGE_SIZE = 50;
const ALERTS_SHOWN = 5;

const Alerts = lazy(() => import("./monitoring/alerts"));

const TROUBLES: Record<NonNullable<Line["attention"]>["kind"], [Tone, Label]> = {
  red: ["bad", "Data is unavailable"],
  node_fails: ["bad", "A node fails to start"],
  unreachable: ["bad", "Not responding"],
  node_down: ["bad", "A node is down"],
  alert: ["warn", "An alert is firing"],
  blocked: ["warn", "Blocked"],
  yellow: ["warn", "Replicas are missing"],
  scaling: ["busy", "Scaling advice"],
};

function Activity({ line }: { line: Line }) {
  if (!line.attention) return line.active_operation ? <Status tone="busy">{t("Changing")}</Status> : null;
  if (setsAside(line.attention.blocked_by)) return <Status tone="bad">{t("Set aside")}</Status>;
  const [tone, label] = TROUBLES[line.attention.kind];
  return <Status tone={tone}>{t(label)}</Status>;
}

const clusterLink = ({ name }: Line) => (
  <a class="name" href={href(`/clusters/${name}`)}>
    {name}
  </a>
);

const columns = (): Column<Line>[] => [
  {
    label: t("Name"),
    view: (line) => (
      <div class="row">
        {clusterLink(line)}
        {line.is_protected && <Protected />}
      </div>
    ),
  },
  { label: t("Tenant"), minor: true, text: (line) => line.tenant },
  {
    label: t("Health"),
    text: (line) => stateText(clusterState(line.phase, line.health)),
    view: (line) => <State of={clusterState(line.phase, line.health)} />,
  },
  { label: t("Activity"), minor: true, view: (line) => <Activity line={line} /> },
  { label: t("Version"), minor: true, text: (line) => engineTitle(line.version) },
  { label: t("Nodes"), numeric: true, minor: true, text: (line) => `${line.nodes_joined} / ${line.nodes_wanted}` },
  { label: t("Shards"), numeric: true, minor: true, text: (line) => number(line.shards) },
  { label: t("Data"), numeric: true, minor: true, view: (line) => bytes(line.data_bytes) },
  { label: t("Per month"), numeric: true, text: ({ monthly }) => money(monthly?.amount, monthly?.currency) },
];

const totals = (): Column<Fleet>[] => [
  { label: t("Clusters"), text: (fleet) => number(fleet.count) },
  { label: t("Healthy"), text: (fleet) => number(fleet.health.green ?? 0) },
  { label: t("Needs attention"), text: (fleet) => number(fleet.attention_count) },
  { label: t("Per month"), text: (fleet) => list(fleet.monthly.map((sum) => money(sum.amount, sum.currency))) },
];

function Attention({ fleet }: { fleet: Fleet }) {
  const more = fleet.attention_count > fleet.attention.length;
  return (
    <Section
      title={t("Needs attention")}
      actions={
        more && <a href={hrefWith({ attention: "true" })}>{t("Show all {count}", { count: fleet.attention_count })}</a>
      }
    >
      <ul class="attention lines panel">
        {fleet.attention.map((line) => (
          <li key={line.name}>
            {clusterLink(line)}
            <Activity line={line} />
            <Said as="span" class="quiet" text={line.attention?.text} />
            {line.active_operation && may("get_operation") ? (
              <a href={href(`/operations/${line.active_operation}`)}>{t("See the operation")}</a>
            ) : (
              <a href={href(`/clusters/${line.name}/timeline`)}>{t("See what happened")}</a>
            )}
          </li>
        ))}
      </ul>
    </Section>
  );
}

function NoClusters() {
  return (
    <Empty title={t("No clusters yet")}>
      {may("create_cluster") && (
        <>
          <p>{t("Create the first one with the button above, or from a terminal:")}</p>
          <Copyable block text="esaas cluster create search --tenant TENANT --version VERSION --nodes 3" />
        </>
      )}
    </Empty>
  );
}

function SelectionBar({ names, onClear }: { names: string[]; onClear: () => void }) {
  return (
    <div class="row">
      <a
        class={names.length > 0 ? "button primary" : "button"}
        href={href("/campaigns/new", { clusters: names.join() })}
      >
        {t("Start campaign")}
      </a>
      <span class="quiet" role="status">
        {names.length > 0
          ? t("{count} {cluster|clusters} selected", { count: names.length })
          : t("Select clusters to change them in waves.")}
      </span>
      {names.length > 0 && (
        <button class="plain" onClick={onClear}>
          {t("Clear selection")}
        </button>
      )}
    </div>
  );
}

export function FleetPage() {
  // It outlasts filters and pages, so that clusters can be gathered from several.
  const [selected, select] = useState<string[]>([]);
  const selection = may("start_campaign") ? { value: selected, onValue: select } : undefined;
  const filters = {
    text: param("text"),
    tenant: param("tenant"),
    version: param("version"),
    health: choiceParam("health", HEALTH),
    phase: choiceParam("phase", PHASES),
    attention: param("attention") === "true" || undefined,
    cursor: pageCursor(),
  };
  const filtered = Object.values(filters).some(Boolean);
  const query = useQuery("get_fleet", { ...filters, limit: PAGE_SIZE }, { everyMs: 10_000 });
  const alerts = useQuery("list_alerts", { limit: ALERTS_SHOWN }, { skip: filtered });
  return (
    <>
      <PageHead title={t("Clusters")}>
        {may("list_alerts") && (
          <a class="button" href={href("/alerts")}>
            {t("Alerts and silences")}
          </a>
        )}
        {may("list_versions") && (
          <a class="button" href={href("/campaigns/versions")}>
            {t("Versions")}
          </a>
        )}
        {may("list_fleet_kept") && (
          <a class="button" href={href("/kept")}>
            {t("Kept data")}
          </a>
        )}
        {may("create_cluster") && (
          <a class="button primary" href={href("/create")}>
            {t("Create cluster")}
          </a>
        )}
      </PageHead>
      <Filters>
        <TextFilter name="text" label={t("Search")} placeholder={t("Cluster name")} />
        <TenantFilter />
        <ChoiceFilter name="health" label={t("Health")} options={optionsOf(HEALTH)} />
        <ChoiceFilter name="phase" label={t("State")} options={optionsOf(PHASES)} />
        <ChoiceFilter name="version" label={t("Version")} options={engineOptions(query.data?.versions ?? [])} />
        <Checkbox
          label={t("Needs attention")}
          value={filters.attention ?? false}
          onValue={(on) => setParams({ attention: on ? "true" : "" })}
        />
      </Filters>
      <Loaded query={query}>
        {(fleet, today) =>
          fleet.count === 0 && !filtered && !today ? (
            <NoClusters />
          ) : (
            <>
              <Facts figures of={fleet} today={today} facts={totals()} />
              {fleet.attention.length > 0 && !filters.text && !filters.cursor && <Attention fleet={fleet} />}
              {!filtered && alerts.data && alerts.data.firing > 0 && (
                <Alerts alerts={alerts.data} today={alerts.today} />
              )}
              <div class="stack tight">
                {selection && <SelectionBar names={selected} onClear={() => select([])} />}
                <Table
                  selection={selection}
                  label={t("Clusters")}
                  columns={columns()}
                  rows={fleet.items}
                  id={(line) => line.name}
                  today={today?.items}
                  partial={filtered || Boolean(fleet.next_cursor || today?.next_cursor)}
                  empty={t("Nothing matches these filters.")}
                />
              </div>
              <Pager next={fleet.next_cursor} />
            </>
          )
        }
      </Loaded>
    </>
  );
}
