// The tab with a cluster's charts. The range ends now, or at the moment that the page shows.
import { get } from "../../api/client";
import { momentTime } from "../../api/moment";
import { useReader } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { duration } from "../../i18n/format";
import { choiceParam, moment } from "../../router";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { optionsOf, Segments } from "../../ui/fields";
import { bindParam } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { Said } from "../../ui/sentences";
import type { ClusterProps } from "../cluster/model";
import { SECTIONS } from "./signals";
import { TimeChart } from "./time_chart";

const RANGES = {
  "15m": "15 minutes",
  "1h": "1 hour",
  "6h": "6 hours",
  "1d": "1 day",
  "7d": "7 days",
  "30d": "30 days",
} as const;
const MINUTES = { "15m": 15, "1h": 60, "6h": 360, "1d": 1440, "7d": 10_080, "30d": 43_200 };
const SOURCES = { prometheus: "Prometheus", controller: "the controller's history" } as const;

function useSignals(cluster: string, range: keyof typeof RANGES) {
  const to = momentTime.value;
  // The last hour is the server's default, which does not depend on this computer's clock.
  const from = () =>
    range === "1h" && !to
      ? undefined
      : new Date((Date.parse(to) || Date.now()) - MINUTES[range] * 60_000).toISOString();
  return useReader(
    (route, params, signal) => get(route, { ...params, from: from() }, signal),
    "get_signals",
    { cluster, from: range, to },
    { ignoreEvents: true, everyMs: MINUTES[range] > 60 || to ? 60_000 : 10_000, skip: moment.value !== "" && !to },
  );
}

const STEPS_SHOWN_MIN = 10;

function Charts({ from, step_s, series, createdAt = from }: Schema<"signals"> & { createdAt?: string }) {
  // A young cluster's few minutes fill the charts.
  const before = Math.floor((Date.parse(createdAt) - Date.parse(from)) / 1000 / step_s);
  const skipped = Math.max(0, Math.min(before, (series[0]?.values.length ?? 0) - STEPS_SHOWN_MIN));
  const known = series
    .map((one) => ({ ...one, values: one.values.slice(skipped) }))
    .filter(({ values }) => values.some((value) => value !== null));
  if (!known[0]) {
    return (
      <Empty title={t("No values in this period.")}>
        <p>{t("A cluster is measured while it is open and its nodes answer.")}</p>
      </Empty>
    );
  }
  const times = known[0].values.map((_, step) => Date.parse(from) / 1000 + (skipped + step) * step_s);
  return (
    <>
      {SECTIONS.map(([heading, charts]) => (
        <Section key={heading} title={t(heading)}>
          <div class="signals">
            {charts.map(({ title, signals, optional }) => {
              const lines = known.filter(({ name }) => signals.includes(name));
              return (
                (lines.length > 0 || !optional) && (
                  <TimeChart key={title} title={t(title)} times={times} series={lines} />
                )
              );
            })}
          </div>
        </Section>
      ))}
    </>
  );
}

export default function Metrics({ cluster }: ClusterProps) {
  const range = choiceParam("range", RANGES) ?? "1h";
  const query = useSignals(cluster.name, range);
  const { data } = query;
  return (
    <>
      <div class="row spread ranges">
        <Segments label={t("Time range")} options={optionsOf(RANGES)} {...bindParam("range")} value={range} />
        <p class="quiet">
          {data &&
            t("From {source}, a value every {step}", {
              source: t(SOURCES[data.source]),
              step: duration(data.step_s * 1000),
            })}
        </p>
      </div>
      {data?.note && (
        <Notice tone="warn">
          <strong>{t("Prometheus was not used.")}</strong>
          <Said text={data.note} />
        </Notice>
      )}
      <Loaded query={query}>{(signals) => <Charts {...signals} createdAt={cluster.created_at} />}</Loaded>
    </>
  );
}
