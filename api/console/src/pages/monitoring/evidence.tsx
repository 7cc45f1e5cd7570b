// What alerts, findings and scaling decisions have in common.
import type { Schema } from "../../api/types";
import { labelOf, type Label } from "../../i18n";

/** The frequent ones. The server formats the values. */
const FIGURES: Record<string, Label> = {
  threshold: "Threshold",
  target: "Target",
  monthly_cost_change: "Change in monthly cost",
  monthly_cost_after: "Monthly cost afterwards",
  count_min: "Fewest nodes",
  count_max: "Most nodes",
  cpu_percent: "CPU (%)",
  disk_percent: "Disk (%)",
  rejections_per_minute: "Rejections a minute",
  lag: "Kafka lag (messages)",
  produce_rate: "Produced a second",
  consume_rate: "Consumed a second",
  partitions: "Partitions",
};

export function Figures({ of }: { of: Schema<"model.Figure">[] }) {
  if (of.length === 0) return null;
  return (
    <dl class="evidence">
      {of.map(({ name, value }) => (
        <div>
          <dt class="sentence">{labelOf(FIGURES, name)}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
