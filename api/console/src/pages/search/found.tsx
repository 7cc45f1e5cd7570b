// The answer to a search: its histogram, its documents, and their fields.
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { clock, compact, day, exactDuration, hourAndMinute, logTime, NONE, number, percent } from "../../i18n/format";
import { go, hrefWith, param } from "../../router";
import { Empty, Notice } from "../../ui/feedback";
import { lazy } from "../../ui/lazy";

const BarChart = lazy(() => import("../../ui/bar_chart"));

type Answer = Schema<"found_documents">;

export const PAGE_SIZE = 100;
/** The engines page no further. */
const WINDOW = 10_000;
const SUMMARY_LENGTH = 400;

/** This search, for those documents only whose field has the value. */
function narrowed(field: string, value: string): string {
  const term = `${field.replace(/[^\p{L}\p{N}_.@]/gu, "\\$&")}:"${value.replace(/["\\]/g, "\\$&")}"`;
  const query = param("query").trim();
  return hrefWith({
    query: query ? `${/\bOR\b|\|\|/.test(query) ? `(${query})` : query} AND ${term}` : term,
    offset: "",
  });
}

function Histogram({ interval_s, buckets }: NonNullable<Answer["histogram"]>) {
  const nameOf = (at: string) => {
    if (interval_s < 60) return clock(at);
    return interval_s * buckets.length > 86_400 ? `${day(at)} ${hourAndMinute(at)}` : hourAndMinute(at);
  };
  const zoom = (index: number) => {
    const from = Date.parse(buckets[index]?.at ?? "");
    const [start, end] = [from, from + interval_s * 1000 - 1].map((ms) => new Date(ms).toISOString());
    go(hrefWith({ range: "between", from: start, to: end, offset: "" }));
  };
  return (
    <div class="chart histogram panel padded">
      <BarChart
        label={t("Documents per {interval}", { interval: exactDuration(interval_s) })}
        by={t("Time")}
        bars={buckets.map(({ at, count }) => [nameOf(at), count])}
        format={compact}
        height={130}
        onPick={zoom}
      />
    </div>
  );
}

/** In the reader's zone, like the histogram. The engines take a time without a zone for UTC. Other formats stay. */
function localTime(text: string): string {
  const iso = /^\d{4}-\d\d-\d\d[T ][\d:.]+(Z|[+-][\d:]+)?$/.exec(text);
  const shown = logTime(iso ? text + (iso[1] ? "" : "Z") : /^\d{13}$/.test(text) ? Number(text) : undefined);
  return shown === NONE ? text : shown;
}

function Document({ index, id, time, fields }: Answer["items"][number]) {
  const others = Object.entries(fields).filter(([, value]) => value !== time);
  const summary = fields.message ?? others.map(([name, value]) => `${name}=${value}`).join(" ");
  return (
    <details>
      <summary>
        {time && <span class="quiet">{localTime(time)} </span>}
        {summary.length > SUMMARY_LENGTH ? `${summary.slice(0, SUMMARY_LENGTH)}…` : summary}
      </summary>
      <dl>
        {Object.entries({ _index: index, _id: id, ...fields }).map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </details>
  );
}

function Fields({ fields, items }: Answer) {
  return (
    <section class="top-values panel padded stack tight" aria-label={t("Fields")}>
      <h2>{t("Fields")}</h2>
      <p class="quiet small">{t("The most frequent values on this page.")}</p>
      {fields.map(({ name, top }) => (
        <details key={name}>
          <summary>{name}</summary>
          <ul>
            {top.map(({ value, count }) => (
              <li key={value}>
                <a href={narrowed(name, value)} title={value}>
                  {value || '""'}
                </a>
                <span class="quiet">{percent(count / items.length)}</span>
              </li>
            ))}
          </ul>
        </details>
      ))}
    </section>
  );
}

export function Found({ found, offset }: { found: Answer; offset: number }) {
  const { total, took_ms, is_partial, failure, histogram, items } = found;
  const next = offset + PAGE_SIZE;
  const warning = (is_partial || failure) && (
    <Notice tone="warn">
      {is_partial && t("Some shards did not answer, so documents may be missing.")} {failure}
    </Notice>
  );
  if (total === 0) {
    return (
      <>
        {warning}
        <Empty title={t("No document matches.")}>
          <p>{t("Try a longer time range. Documents without the time field are found with “Any time”.")}</p>
        </Empty>
      </>
    );
  }
  return (
    <>
      {warning}
      <p role="status">{t("{count} {document|documents} in {ms} ms", { count: total, ms: number(took_ms) })}</p>
      {histogram && <Histogram {...histogram} />}
      <div class="found">
        <section class="documents panel" aria-label={t("Documents")}>
          {items.map((item) => (
            <Document key={`${item.index} ${item.id}`} {...item} />
          ))}
        </section>
        <Fields {...found} />
      </div>
      <div class="row">
        {offset > 0 && <a href={hrefWith({ offset: String(Math.max(0, offset - PAGE_SIZE)) })}>{t("Newer")}</a>}
        {next < Math.min(total, WINDOW) && <a href={hrefWith({ offset: String(next) })}>{t("Older")}</a>}
      </div>
    </>
  );
}
