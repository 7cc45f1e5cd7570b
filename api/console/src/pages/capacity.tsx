// What the agents have left, how many more nodes fit, and when the fleet will be full.
import { useObservation } from "../api/query";
import type { Resources, Schema } from "../api/types";
import { t } from "../i18n";
import { cores, date, DAY_MS, mebibytes, number, resources } from "../i18n/format";
import { href, param, setParams } from "../router";
import { Loaded, Notice } from "../ui/feedback";
import { useFields } from "../ui/fields";
import { PageHead, Section } from "../ui/layout";
import { pageCursor, Pager } from "../ui/pager";
import { Facts, Table, type Column } from "../ui/table";
import { sizeFields, SizeInputs, sizeOf, type SizeFields } from "./change/size";

type Capacity = Schema<"capacity">;
type Shares = Schema<"shares">;

const RESOURCES = [
  ["cpus_milli", "CPU", cores],
  ["mem_mib", "Memory", mebibytes],
  ["disk_mib", "Disk", mebibytes],
] as const;
const USED_UP = { cpu: "CPU", memory: "Memory", disk: "Disk" } as const;

const shareColumns = (): Column<Shares>[] =>
  RESOURCES.map(([key, label, text]) => ({
    label: t(label),
    view: ({ total, reserved, free }) => (
      <div class="share">
        <span>{t("{free} free", { free: text(free[key]) })}</span>
        <progress aria-label={t(label)} max={total[key] || 1} value={(total[key] ?? 0) - (free[key] ?? 0)} />
        <small>{t("{reserved} reserved of {total}", { reserved: text(reserved[key]), total: text(total[key]) })}</small>
      </div>
    ),
  }));

/** Kubernetes does not say how much a storage class has, and the API gives a size that no disk reaches. */
const largestNode = ({ largest_node: node }: Capacity) =>
  node && (node.disk_mib ?? 0) >= 2 ** 31
    ? t("{cpu} · {memory} memory · any disk", { cpu: cores(node.cpus_milli), memory: mebibytes(node.mem_mib) })
    : resources(node);

const agentColumns = (): Column<Capacity["items"][number]>[] => [
  {
    label: t("Agent"),
    view: ({ agent_id, hostname, zone, is_evacuated }) => (
      <>
        <strong title={agent_id}>{hostname}</strong> {is_evacuated && <span class="tag">{t("Evacuated")}</span>}
        <p class="quiet small">{zone}</p>
      </>
    ),
  },
  ...shareColumns(),
  { label: t("Nodes"), numeric: true, text: ({ nodes }) => number(nodes) },
  { label: t("More that fit"), numeric: true, text: ({ more_nodes }) => number(more_nodes) },
];

function Forecast({ forecast, asked_at }: Capacity) {
  if (!forecast) return <p class="quiet">{t("A forecast needs three days of history.")}</p>;
  const { since, full_at, resource = "memory" } = forecast;
  if (!full_at) return <p>{t("At the growth since {since}, the fleet does not fill up.", { since: date(since) })}</p>;
  const isSoon = Date.parse(full_at) - Date.parse(asked_at) < 30 * DAY_MS;
  return (
    <Notice tone={isSoon ? "warn" : "info"}>
      {t("At the growth since {since}, the fleet is full on {day}. What runs out first: {resource}.", {
        since: date(since),
        day: date(full_at),
        resource: t(USED_UP[resource]),
      })}
    </Notice>
  );
}

function NodeSize({ node }: { node: Resources }) {
  const [{ size }, bind] = useFields({ size: sizeFields(node) });
  const choose = (next: SizeFields) => {
    bind("size").onValue(next);
    setParams(sizeOf(next));
  };
  return <SizeInputs label={t("Nodes of this size")} value={size} onValue={choose} />;
}

export default function CapacityPage() {
  const size = Object.fromEntries(RESOURCES.map(([key]) => [key, Number(param(key)) || undefined]));
  const query = useObservation("get_capacity", { ...size, cursor: pageCursor(), limit: 50 });
  return (
    <>
      <PageHead
        title={t("Capacity")}
        hint={t("What is neither reserved nor free belongs to other frameworks, or to an evacuated agent.")}
      >
        <a class="button" href={href("/admin/agents")}>
          {t("Manage agents")}
        </a>
      </PageHead>
      <Loaded query={query}>
        {(capacity) => (
          <>
            <Facts<Shares> figures of={capacity} facts={shareColumns()} />
            <Forecast {...capacity} />
            <Section title={t("What still fits")}>
              <div class="columns">
                <div class="panel padded">
                  <NodeSize node={capacity.node} />
                </div>
                <Facts
                  of={capacity}
                  facts={[
                    { label: t("More nodes"), view: ({ more_nodes }) => <strong>{number(more_nodes)}</strong> },
                    { label: t("In one new cluster"), text: ({ more_in_one_cluster }) => number(more_in_one_cluster) },
                    { label: t("Largest node"), text: largestNode },
                  ]}
                />
              </div>
            </Section>
            <Section title={t("Agents")}>
              <div class="stacked">
                <Table
                  label={t("Agents")}
                  columns={agentColumns()}
                  rows={capacity.items}
                  id={({ agent_id }) => agent_id}
                />
              </div>
              <Pager next={capacity.next_cursor} />
            </Section>
          </>
        )}
      </Loaded>
    </>
  );
}
