// The last lines that a node wrote, read from its sandbox on the agent.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useObservation } from "../../api/query";
import { t } from "../../i18n";
import { choiceParam, param, setParams } from "../../router";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Checkbox, optionsOf, Segments, Select, type Option } from "../../ui/fields";
import { bindParam, TextFilter } from "../../ui/filters";
import { Time } from "../../ui/layout";
import type { ClusterProps } from "./model";

/** Elasticsearch runs in the foreground and writes its log to stdout. */
const STREAMS = { stdout: "Log (stdout)", stderr: "Errors (stderr)" } as const;

const PREVIOUS = "previous";

function severity(line: string): string | undefined {
  if (/\b(ERROR|FATAL)\b|Exception\b/.test(line)) return "bad";
  return /\bWARN/.test(line) ? "warn" : undefined;
}

function Lines({ lines }: { lines: string[] }) {
  const box = useRef<HTMLPreElement>(null);
  const atEnd = useRef(true);
  // New lines do not pull away someone who has scrolled up to read.
  useLayoutEffect(() => {
    if (atEnd.current) box.current?.scrollTo(0, box.current.scrollHeight);
  });
  return (
    <pre
      ref={box}
      class="log-lines panel"
      role="log"
      aria-live="off"
      aria-label={t("Node logs")}
      tabIndex={0}
      onScroll={({ currentTarget: pre }) => (atEnd.current = pre.scrollHeight - pre.scrollTop - pre.clientHeight < 24)}
    >
      {lines.map((line) => (
        <span class={severity(line)}>{line + "\n"}</span>
      ))}
      {lines.length === 0 && <span class="quiet">{t("No lines.")}</span>}
    </pre>
  );
}

function Tail({ cluster, node, lines, process }: { cluster: string; node: string; lines: number; process: string }) {
  const [live, setLive] = useState(true);
  const which = process === PREVIOUS ? { previous: true } : { task: process };
  const query = useObservation(
    "node_log",
    { cluster, node, lines, ...which },
    { everyMs: process ? 600_000 : 2000, skip: !live },
  );
  const stream = choiceParam("stream", STREAMS) ?? "stdout";
  const wanted = param("text").toLowerCase();
  return (
    <Loaded query={query}>
      {({ failure, [stream]: all = [] }) => (
        <div class="stack tight">
          {failure && (
            <Notice tone="bad">
              <strong>
                {t("Last failure")} · <Time at={failure.failed_at} />
              </strong>
              <p>{failure.why}</p>
            </Notice>
          )}
          <div class="row spread">
            <Segments label={t("Source")} options={optionsOf(STREAMS)} {...bindParam("stream", stream)} />
            {!process && <Checkbox label={t("Live")} value={live} onValue={setLive} />}
          </div>
          <Lines key={stream} lines={all.filter((line) => line.toLowerCase().includes(wanted))} />
        </div>
      )}
    </Loaded>
  );
}

export function NodeLogs({ cluster }: ClusterProps) {
  const names = cluster.nodes.filter(({ task }) => task).map(({ name }) => name);
  const node = bindParam("node", names[0]);
  const lines = bindParam("lines", "200");
  const task = param("task");
  const processes: Option[] = [
    ["", t("The present one")],
    [PREVIOUS, t("The one before")],
  ];
  if (task && task !== PREVIOUS) processes.push([task, t("The one that ended")]);
  if (names.length === 0 && !task) return <Empty title={t("No node has started yet.")} />;
  return (
    <>
      <div class="filters">
        <TextFilter name="text" label={t("Search")} />
        <Select
          label={t("Node")}
          options={names}
          value={node.value}
          onValue={(name) => setParams({ node: name, task: "" })}
        />
        <Select label={t("Process")} options={processes} {...bindParam("task")} />
        <Select label={t("Lines")} options={["50", "200", "1000"]} {...lines} />
      </div>
      <Tail
        key={`${node.value} ${lines.value} ${task}`}
        process={task}
        cluster={cluster.name}
        node={node.value}
        lines={Number(lines.value)}
      />
    </>
  );
}
