// What happened to a cluster, newest first.
import { useQuery } from "../../api/query";
import type { Item } from "../../api/types";
import { t, type Label } from "../../i18n";
import { clock, exactTime, longDay } from "../../i18n/format";
import { choiceParam, href, param } from "../../router";
import { Empty, Loaded } from "../../ui/feedback";
import { optionsOf, Segments } from "../../ui/fields";
import { bindParam, ChoiceFilter } from "../../ui/filters";
import { pageCursor, Pager } from "../../ui/pager";
import { Said } from "../../ui/sentences";
import { Status, type Tone } from "../../ui/status";
import { CampaignLink, isCampaign } from "../campaigns/link";
import { sentenceOf } from "../operations/sentences";
import type { ClusterProps } from "./model";

type Entry = Item<"get_timeline">;

const KINDS = {
  crash: "Crash",
  health: "Health",
  restart: "Node start",
  move: "Move",
  alert: "Alert",
  change: "Change",
} as const satisfies Record<Entry["kind"], Label>;
const TONES: Record<Entry["severity"], Tone> = { info: "idle", warning: "warn", critical: "bad" };

function Link({ cluster, entry: { node, task_id, operation_id } }: { cluster: string; entry: Entry }) {
  if (task_id) return <a href={href(`/clusters/${cluster}/nodes`, { node, task: task_id })}>{t("Read its log")}</a>;
  if (isCampaign(operation_id)) return <CampaignLink id={operation_id} />;
  return operation_id ? <a href={href(`/operations/${operation_id}`)}>{operation_id}</a> : null;
}

function Line({ cluster, entry }: { cluster: string; entry: Entry }) {
  const { at, kind, severity, text, request, reason, user, user_name, lines } = entry;
  return (
    <li>
      <time class="quiet" dateTime={at} title={exactTime(at)}>
        {clock(at)}
      </time>
      <Status tone={TONES[severity]}>{t(KINDS[kind])}</Status>
      <div>
        {request ? <strong>{sentenceOf(request)}</strong> : <Said as="span" class="words" text={text} />}{" "}
        {user && <span class="tag">{user_name || user}</span>}
        {reason && <q>{reason}</q>}
        {lines && <pre class="quiet">{lines.join("\n")}</pre>}
      </div>
      <Link cluster={cluster} entry={entry} />
    </li>
  );
}

function byDay(entries: Entry[]): [string, Entry[]][] {
  const days = new Map<string, Entry[]>();
  for (const entry of entries) days.set(longDay(entry.at), [...(days.get(longDay(entry.at)) ?? []), entry]);
  return [...days];
}

export function Timeline({ cluster: { name, nodes } }: ClusterProps) {
  const kind = choiceParam("kind", KINDS);
  const query = useQuery("get_timeline", { cluster: name, kind, node: param("node"), cursor: pageCursor(), limit: 50 });
  return (
    <>
      <div class="filters spread">
        <Segments label={t("Kind")} options={[["", t("All")], ...optionsOf(KINDS)]} {...bindParam("kind")} />
        <ChoiceFilter name="node" label={t("Node")} options={nodes.map((node) => node.name)} />
      </div>
      <Loaded query={query}>
        {({ items, next_cursor }) => (
          <>
            {items.length === 0 && (
              <Empty
                title={
                  next_cursor
                    ? t("Nothing recent. The next page looks further back.")
                    : t("Nothing of this kind has happened.")
                }
              />
            )}
            {byDay(items).map(([day, entries]) => (
              <div key={day} class="stack tight">
                <h2>{day}</h2>
                <ol class="happenings lines panel">
                  {entries.map((entry) => (
                    <Line key={entry.seq} cluster={name} entry={entry} />
                  ))}
                </ol>
              </div>
            ))}
            <Pager next={next_cursor} />
          </>
        )}
      </Loaded>
    </>
  );
}
