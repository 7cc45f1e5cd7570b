// What a campaign compares: a cluster's health and load before and after its change.
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { list, NONE, number } from "../../i18n/format";
import { href } from "../../router";
import { State } from "../../ui/status";

type Vitals = Schema<"model.Vitals">;

const latency = (us?: number) => (us === undefined ? NONE : t("{number} ms", { number: number(us / 1000, 1) }));

function loadLines(before: Vitals, after?: Vitals): string[] {
  const line = (label: string, field: keyof Schema<"model.Load">, format: (value?: number) => string) => {
    const values = (after ? [before, after] : [before]).map(({ load }) => load?.[field]);
    return values.some(Boolean) ? [`${label}: ${values.map((value) => format(value)).join(" → ")}`] : [];
  };
  return [
    ...line(t("Search latency"), "search_latency_us", latency),
    ...line(t("Write latency"), "index_latency_us", latency),
    ...line(t("Rejections an hour"), "rejections_per_hour", number),
  ];
}

function Comparison({ before, after, named }: { before: Vitals; after?: Vitals; named: boolean }) {
  const alerts = after?.alerts.filter((alert) => !before.alerts.includes(alert)) ?? [];
  return (
    <div>
      {named && (
        <p>
          <a href={href(`/clusters/${before.cluster}`)}>{before.cluster}</a>
        </p>
      )}
      <State of={before.health} />
      {after && (
        <>
          {" → "}
          <State of={after.health} />
        </>
      )}
      {loadLines(before, after).map((line) => (
        <p class="quiet small">{line}</p>
      ))}
      {after && !(before.load && after.load) && <p class="quiet small">{t("Load not measured")}</p>}
      {alerts.length > 0 && <p class="invalid small">{t("New alerts: {names}", { names: list(alerts) })}</p>}
    </div>
  );
}

/** A step for an agent has all clusters with a node there. */
export function BeforeAndAfter({ step: { target, before, after } }: { step: Schema<"model.CampaignStep"> }) {
  if (before.length === 0) return <>{NONE}</>;
  return (
    <div class="stack tight">
      {before.map((one) => (
        <Comparison
          key={one.cluster}
          before={one}
          after={after.find(({ cluster }) => cluster === one.cluster)}
          named={one.cluster !== target?.name}
        />
      ))}
    </div>
  );
}
