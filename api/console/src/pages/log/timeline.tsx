// A trace in order of time, each event with a bar for how long what it began took.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Query } from "../../api/query";
import type { Answer, Schema } from "../../api/types";
import { t } from "../../i18n";
import { clock, duration, exactTime } from "../../i18n/format";
import { href } from "../../router";
import { Loaded, Notice } from "../../ui/feedback";
import { Checkbox } from "../../ui/fields";
import { Section } from "../../ui/layout";
import { Said } from "../../ui/sentences";

type Event = Schema<"trace_node">;

/** Bookkeeping. Like waits of less than 5 seconds, it is shown on request. */
const ROUTINE =
  /^(operation_step_changed|mesos_operation_changed|task_status_changed|hold_ended|timers_changed|place_reserved)$|_applied$/;

const WARRANT = " Warrant: ";

const flatten = (events: Event[]): Event[] => events.flatMap((event) => [event, ...flatten(event.children)]);
const startOf = (event: Event) => Date.parse(event.at);
const lengthOf = (event: Event) => (event.span ? event.duration_us / 1000 : 0);

const isRoutine = (event: Event) =>
  ROUTINE.test(event.kind) || (event.kind === "hold_began" && event.span?.outcome === "done" && lengthOf(event) < 5000);

/** The server ends the sentence of an irreversible event with what allowed it. A person's reason is left whole. */
function Words({ event: { kind, sentence, facts, user_name } }: { event: Event }) {
  const quotes = kind === "operation_requested" || Boolean(facts?.reason);
  const at = quotes ? -1 : sentence.lastIndexOf(WARRANT);
  return (
    <>
      <Said as="span" class="words" text={at < 0 ? sentence : sentence.slice(0, at)} quotes={quotes && "reason"} />{" "}
      {user_name && <span class="tag">{user_name}</span>}
      {at >= 0 && (
        <span class="warrant quiet">
          <span class="tag">{t("Warrant")}</span> <Said as="span" text={sentence.slice(at + WARRANT.length)} />
        </span>
      )}
    </>
  );
}

function Line({ event, start, length }: { event: Event; start: number; length: number }) {
  const percent = (ms: number) => `${(100 * ms) / length}%`;
  const facts = Object.entries({ ...event.facts, ...event.basis });
  return (
    <li>
      <time class="quiet" dateTime={event.at} title={exactTime(event.at)}>
        {clock(event.at)}
      </time>
      <details>
        <summary>
          <Words event={event} />
        </summary>
        <pre class="quiet">{[event.kind, ...facts.map(([name, value]) => `${name}: ${value}`)].join("\n")}</pre>
        <a href={href("/clusters", { at: event.seq })}>{t("Show this moment")}</a>
      </details>
      <div class="track" aria-hidden="true">
        <span
          class={event.span?.outcome}
          style={{ left: percent(startOf(event) - start), width: percent(lengthOf(event)) }}
        />
      </div>
      <span class="quiet numeric">{lengthOf(event) >= 1 && duration(lengthOf(event))}</span>
    </li>
  );
}

function Lines({ trace, all }: { trace: Schema<"trace">; all: boolean }) {
  const events = flatten(trace.roots).sort((one, other) => one.seq - other.seq);
  const start = Math.min(...events.map(startOf));
  const length = Math.max(1, ...events.map((event) => startOf(event) + lengthOf(event) - start));
  return (
    <>
      <ol class="timeline lines panel">
        {events
          .filter((event) => all || !isRoutine(event))
          .map((event) => (
            <Line key={event.seq} event={event} start={start} length={length} />
          ))}
      </ol>
      {trace.truncated && <Notice>{t("The trace is too long to show in full.")}</Notice>}
    </>
  );
}

export function Timeline({ query, children }: { query: Query<Answer<"get_trace">>; children?: ComponentChildren }) {
  const [all, setAll] = useState(false);
  return (
    <Section
      title={t("Timeline")}
      actions={
        <>
          {children}
          <Checkbox label={t("All events")} value={all} onValue={setAll} />
        </>
      }
    >
      <Loaded query={query}>{(trace) => "roots" in trace && <Lines trace={trace} all={all} />}</Loaded>
    </Section>
  );
}
