// The first page: what needs attention, and all clusters by tenant. The server filters and pages.
import { useState } from "preact/hooks";
import { may } from "../api/access";
import { engineOptions, engineTitle } from "../api/engines";
import { useQuery } from "../api/query";
import type { Schema } from "../api/types";
import { t } from "../i18n";
import { bytes, list, money, number } from "../i18n/format";
import { choiceParam, href, hrefWith, param, setParams } from "../router";
import { Conditions } from "../ui/conditions";
import { Copyable } from "../ui/copy";
import { Empty, Loaded } from "../ui/feedback";
import { Checkbox, optionsOf } from "../ui/fields";
import { ChoiceFilter, Filters, TenantFilter, TextFilter } from "../ui/filters";
import { PageHead, Section } from "../ui/layout";
import { pageCursor, Pager } from "../ui/pager";
import { clusterState, HEALTH, PHASES, Protected, State, stateText, Status } from "../ui/status";
import { Facts, Table, type Column } from "../ui/table";

type Fleet = Schema<"fleet">;
type Line = Schema<"fleet_line">;

const PAGE_SIZE = 50;
const CONDITIONS_SHOWN = 5;

function Marks({ line }: { line: Line }) {
  const isSetAside = line.attention?.type === "set_aside";
  return (
    <div class="row">
      {isSetAside && <Status tone="bad">{t("Set aside")}</Status>}
      {line.attention && !isSetAside && <Status tone="warn">{t("Needs attention")}</Status>}
      {!line.attention && line.active_operation && <Status tone="busy">{t("Changing")}</Status>}
      {line.is_frozen && <span class="tag">{t("Frozen")}</span>}
      {line.is_planned && <span class="tag">{t("Planned")}</span>}
    </div>
  );
}

/** People write KEY=VALUE, with `\=` for that sign in a key. The server takes KEY:VALUE. */
const labelQuery = (text: string) =>
  text.replace(
    /^((?:\\[=\\]|[^=])*)(=?)/,
    (_, key: string, sign: string) => key.replace(/\\([=\\])/g, "$1") + (sign && ":"),
  );

const labelLinks = ({ labels = [] }: Line) => (
  <div class="row small">
    {labels.map(({ key, value }) => (
      <a href={hrefWith({ label: `${key.replace(/[=\\]/g, "\\$&")}=${value}` })}>{`${key}=${value}`}</a>
    ))}
  </div>
);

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
  { label: t("Labels"), minor: true, wrap: true, view: labelLinks },
  {
    label: t("Health"),
    text: (line) => stateText(clusterState(line.status, line.health)),
    view: (line) => <State of={clusterState(line.status, line.health)} />,
  },
  { label: t("Activity"), minor: true, view: (line) => <Marks line={line} /> },
  { label: t("Version"), minor: true, text: (line) => engineTitle(line.version) },
  { label: t("Nodes"), numeric: true, minor: true, text: (line) => `${line.nodes_joined} / ${line.nodes_wanted}` },
  { label: t("Data"), numeric: true, minor: true, view: (line) => bytes(line.data_bytes) },
  { label: t("Per month"), numeric: true, text: ({ monthly }) => money(monthly?.amount, monthly?.currency) },
];

const totals = (troubles?: Schema<"conditions">): Column<Fleet>[] => [
  { label: t("Clusters"), text: (fleet) => number(fleet.count) },
  { label: t("Healthy"), text: (fleet) => number(fleet.health.green ?? 0) },
  { label: t("Needs attention"), text: (fleet) => number(troubles ? troubleCount(troubles) : fleet.attention_count) },
  { label: t("Per month"), text: (fleet) => list(fleet.monthly.map((sum) => money(sum.amount, sum.currency))) },
];

const troubleCount = ({ counts }: Schema<"conditions">) => counts.critical + counts.warning;

function Attention({ of }: { of: Schema<"conditions"> }) {
  // These last for months, and would push the clusters off the first screen.
  const acute = of.items.filter(({ type }) => type !== "unsafe_setup");
  const all = (
    <a href={href("/conditions", { tenant: param("tenant") })}>{t("Show all {count}", { count: troubleCount(of) })}</a>
  );
  return (
    <Section title={t("Needs attention")} actions={of.next_cursor && all}>
      <Conditions named items={acute} />
      {acute.length < of.items.length && (
        <a href={href("/conditions")}>{t("The installation's set-up has warnings.")}</a>
      )}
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
    label: labelQuery(param("label")),
    version: param("version"),
    health: choiceParam("health", HEALTH),
    phase: choiceParam("phase", PHASES),
    attention: param("attention") === "true" || undefined,
    cursor: pageCursor(),
  };
  const filtered = Object.values(filters).some(Boolean);
  const query = useQuery("get_fleet", { ...filters, limit: PAGE_SIZE }, { everyMs: 10_000 });
  const { data: troubles } = useQuery(
    "list_conditions",
    { severity: "warning", tenant: filters.tenant, limit: CONDITIONS_SHOWN },
    { everyMs: 10_000 },
  );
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
        {may("propose_adoption") && (
          <a class="button" href={href("/adopt")}>
            {t("Adopt cluster")}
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
        <TextFilter name="label" label={t("Label")} placeholder="stage=live" />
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
              <Facts figures of={fleet} today={today} facts={totals(troubles)} />
              {troubles?.items[0] && !filters.text && !filters.cursor && <Attention of={troubles} />}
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
