// Which signals share a chart, and how their values are written.
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { bytes, compact, duration, percent } from "../../i18n/format";

export type Series = Schema<"series">;

export interface Chart {
  title: Label;
  /** One or two, of the same unit. */
  signals: Series["name"][];
  /** Not every cluster has these signals, so the chart is left out when it is empty. */
  optional?: boolean;
}

export const SECTIONS: [Label, Chart[]][] = [
  [
    "Latency",
    [
      { title: "Query on a shard", signals: ["search_latency"] },
      { title: "Indexing a document", signals: ["index_latency"] },
      { title: "Kafka lag (messages)", signals: ["lag"], optional: true },
    ],
  ],
  [
    "Traffic",
    [
      { title: "Queries on shards", signals: ["search_rate"] },
      { title: "Indexed documents", signals: ["index_rate"] },
      { title: "Kafka messages", signals: ["produce_rate", "consume_rate"], optional: true },
    ],
  ],
  ["Errors", [{ title: "Rejected requests", signals: ["rejections"] }]],
  [
    "Saturation",
    [
      { title: "Reserved CPU in use", signals: ["cpu"] },
      { title: "Heap in use", signals: ["heap"] },
      { title: "Disk in use", signals: ["disk"] },
      { title: "Load of the busiest machine", signals: ["load"] },
      { title: "Disk I/O", signals: ["read_rate", "write_rate"], optional: true },
    ],
  ],
  [
    "Data",
    [
      { title: "Documents, with replicas", signals: ["documents"] },
      { title: "Size, with replicas", signals: ["store"] },
    ],
  ],
];

/** For the lines of a chart that has two. */
export const LINES: Record<string, Label> = {
  produce_rate: "produced",
  consume_rate: "consumed",
  read_rate: "read",
  write_rate: "written",
};

export const UNITS: Record<Series["unit"], (value: number) => string> = {
  per_second: (value) => t("{amount}/s", { amount: compact(value) }),
  seconds: (value) => duration(value * 1000),
  ratio: percent,
  count: compact,
  bytes,
  bytes_per_second: (value) => t("{amount}/s", { amount: bytes(value) }),
};
