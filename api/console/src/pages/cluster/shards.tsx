// A grid of indices and nodes: where each copy of a shard is, which one moves, and which one is missing.
import { useObservation } from "../../api/query";
import type { Item, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { bytes, list } from "../../i18n/format";
import { param } from "../../router";
import { Loaded, Notice } from "../../ui/feedback";
import { TextFilter } from "../../ui/filters";
import { pageCursor, Pager } from "../../ui/pager";
import { Said } from "../../ui/sentences";
import { Table, type Column } from "../../ui/table";
import type { ClusterProps } from "./model";

type Index = Item<"list_shards">;
type Copy = Index["copies"][number];

const LEGEND = {
  leader: "Primary",
  replica: "Replica",
  relocating: "Moving",
  initializing: "Recovering",
  unassigned: "Missing",
} as const satisfies Record<string, Label>;

function Shard({ copy }: { copy: Copy }) {
  const kind = copy.primary ? "leader" : "replica";
  const label = list([
    t("Shard {number}", { number: copy.shard }),
    t(LEGEND[kind]),
    copy.state === "started" ? "" : t(LEGEND[copy.state]),
    copy.relocating_to && `${copy.node} → ${copy.relocating_to}`,
  ]);
  return (
    <span class={`shard ${kind} ${copy.state}`} role="img" aria-label={label} title={label}>
      {copy.shard}
    </span>
  );
}

/** A copy that moves is on both nodes: leaving the one, recovering on the other. */
function copiesOn({ copies }: Index, node: string) {
  const here = copies.filter((copy) => (copy.node ?? "") === node);
  const arriving = copies.filter((copy) => node && copy.relocating_to === node);
  return (
    <div class="shards">
      {here.map((copy) => (
        <Shard copy={copy} />
      ))}
      {arriving.map((copy) => (
        <Shard copy={{ ...copy, state: "initializing" }} />
      ))}
    </div>
  );
}

function columns({ items, nodes, master }: Schema<"shards">): Column<Index>[] {
  const missing = items.some(({ copies }) => copies.some(({ state }) => state === "unassigned"));
  return [
    {
      label: t("Index"),
      view: (index) => (
        <>
          <strong>{index.index}</strong> {!index.open && <span class="tag">{t("Closed")}</span>}
          <p class="quiet small">
            {bytes(index.data_bytes)} · {t("{count} {replica|replicas}", { count: index.replicas })}
          </p>
        </>
      ),
    },
    ...(missing ? [{ label: t("Missing"), view: (index: Index) => copiesOn(index, "") }] : []),
    ...nodes.map(({ name, data_bytes }) => ({
      label: `${name}${name === master ? ` (${t("master")})` : ""} · ${bytes(data_bytes)}`,
      view: (index: Index) => copiesOn(index, name),
    })),
  ];
}

export function Shards({ cluster }: ClusterProps) {
  const query = useObservation(
    "list_shards",
    { cluster: cluster.name, text: param("text"), cursor: pageCursor(), limit: 50 },
    { everyMs: 3000 },
  );
  return (
    <>
      <div class="filters spread">
        <TextFilter name="text" label={t("Index")} />
        <ul class="row legend">
          {Object.entries(LEGEND).map(([kind, label]) => (
            <li>
              <span class={`shard ${kind}`} />
              {t(label)}
            </li>
          ))}
        </ul>
      </div>
      <Loaded query={query}>
        {(shards) => (
          <>
            {shards.unassigned_because && (
              <Notice tone="warn">
                <Said text={shards.unassigned_because} />
              </Notice>
            )}
            <Table
              label={t("Shards")}
              columns={columns(shards)}
              rows={shards.items}
              id={({ index }) => index}
              empty={
                param("text")
                  ? t("Nothing matches these filters.")
                  : t("No indices yet. The overview has a command that creates one.")
              }
            />
            <Pager next={shards.next_cursor} summary={t("{count} {index|indices}", { count: shards.count })} />
          </>
        )}
      </Loaded>
    </>
  );
}
