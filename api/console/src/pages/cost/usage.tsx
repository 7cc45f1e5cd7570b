// Use and cost over a range of days: by day, by tenant and by cluster.
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { list, money, number, utcDay } from "../../i18n/format";
import { href, hrefWith, param } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Empty, Loaded } from "../../ui/feedback";
import { Input, Segments } from "../../ui/fields";
import { bindParam, TenantFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { lazy } from "../../ui/lazy";
import { Facts, Table } from "../../ui/table";
import { Exports } from "./exports";
import { addDays, chosenDays } from "./period";

const BarChart = lazy(() => import("../../ui/bar_chart"));

type Costs = Schema<"costs">;
type Line = Schema<"cost_line">;
type Sum = [name: string, value: number];

/** What a chart shows: the cost in one currency, or the hours of one resource. */
interface Measure {
  id: string;
  label: string;
  of: (line: Line) => number;
  format: (value: number) => string;
}

const HOURS: Record<string, Label> = {
  cpu: "Core hours",
  memory: "Memory, GiB hours",
  storage: "Storage, GiB hours",
  ssd: "SSD, GiB hours",
};

function measuresOf({ totals }: Costs): Measure[] {
  const costs = totals
    .filter(({ currency }) => currency)
    .map(({ currency }): Measure => ({
      id: currency,
      label: t("Cost in {currency}", { currency }),
      of: (line) => (line.currency === currency ? Number(line.amount) : 0),
      format: (value) => money(value, currency),
    }));
  const hours = Object.entries(HOURS).map(([id, label]): Measure => ({
    id,
    label: t(label),
    of: (line) => line.hours[id] ?? 0,
    format: (value) => number(value, value < 100 ? 2 : 0),
  }));
  return [...costs, ...hours];
}

/** The server has a line for each currency, so a name may have several. */
function sumsBy(key: "day" | "tenant" | "cluster", lines: Line[], measure: Measure): Map<string, number> {
  const sums = new Map<string, number>();
  for (const line of lines) sums.set(line[key] ?? "", (sums.get(line[key] ?? "") ?? 0) + measure.of(line));
  return sums;
}

interface ChartProps {
  costs: Costs;
  today?: Costs;
  measure: Measure;
}

function ByDay({ costs, measure }: ChartProps) {
  const sums = sumsBy("day", costs.days, measure);
  const days: Sum[] = [];
  for (let day = costs.from.slice(0, 10); Date.parse(day) < Date.parse(costs.to); day = addDays(day, 1))
    days.push([day, sums.get(day) ?? 0]);
  return (
    <>
      <div class="chart panel padded">
        <BarChart
          label={measure.label}
          by={t("Day")}
          bars={days.map(([day, value]) => [utcDay(day), value])}
          format={measure.format}
          height={240}
        />
      </div>
      <details>
        <summary>{t("Show as a table")}</summary>
        <Table
          label={t("By day")}
          rows={days}
          id={([day]) => day}
          columns={[
            { label: t("Day"), text: ([day]) => utcDay(day) },
            { label: measure.label, numeric: true, text: ([, value]) => measure.format(value) },
          ]}
        />
      </details>
    </>
  );
}

function Ranking({ by, costs, today, measure }: ChartProps & { by: "tenant" | "cluster" }) {
  const ranked = (of: Costs) => [...sumsBy(by, of[`${by}s`], measure)].sort(([, one], [, other]) => other - one);
  const rows = ranked(costs);
  const title = by === "tenant" ? t("By tenant") : t("By cluster");
  const address = (name: string) =>
    by === "tenant"
      ? hrefWith({ tenant: name })
      : href(`/clusters/${name}/cost`, { from: param("from"), to: param("to") });
  return (
    <Section title={title} hint={rows.length >= 100 ? t("The 100 most expensive.") : undefined}>
      <Table
        label={title}
        rows={rows}
        id={([name]) => name}
        today={today && ranked(today)}
        partial
        columns={[
          {
            label: t("Name"),
            view: ([name]) => (
              <a class="name" href={address(name)}>
                {name}
              </a>
            ),
          },
          {
            label: t("Share"),
            view: ([name, value]) => (
              <progress aria-label={list([t("Share"), name])} max={total(costs, measure) || 1} value={value} />
            ),
          },
          { label: measure.label, numeric: true, text: ([, value]) => measure.format(value) },
        ]}
      />
    </Section>
  );
}

const total = (costs: Costs, measure: Measure) => costs.totals.reduce((sum, line) => sum + measure.of(line), 0);

function Charts({ costs, today, ranked }: { costs: Costs; today?: Costs; ranked: boolean }) {
  const measures = measuresOf(costs);
  const measure = measures.find(({ id }) => id === param("measure")) ?? measures[0];
  if (!measure || costs.totals.length === 0) return <Empty title={t("Nothing was used in this period.")} />;
  const chart = { costs, today, measure };
  return (
    <>
      <Facts
        figures
        of={costs}
        today={today}
        facts={measures.map((one) => ({ label: one.label, text: (of: Costs) => one.format(total(of, one)) }))}
      />
      <Section
        title={t("By day")}
        hint={t("Days in UTC, at list prices.")}
        actions={
          <Segments
            label={t("Measure")}
            options={measures.map(({ id, label }) => [id, label])}
            {...bindParam("measure")}
            value={measure.id}
          />
        }
      >
        <ByDay {...chart} />
      </Section>
      {ranked && (
        <div class="columns top-aligned">
          <Ranking by="tenant" {...chart} />
          <Ranking by="cluster" {...chart} />
        </div>
      )}
    </>
  );
}

export function Usage({ cluster }: { cluster?: string }) {
  const { first, last } = chosenDays();
  const range = { from: first, to: addDays(last, 1), tenant: param("tenant"), cluster };
  const query = useQuery("get_costs", range, { ignoreEvents: true, everyMs: 60_000 });
  return (
    <>
      <div class="filters">
        {!cluster && <TenantFilter />}
        <Input type="date" label={t("From")} {...bindParam("from", first)} />
        <Input type="date" label={t("To")} {...bindParam("to", last)} />
        <DialogButton class="end" label={t("Export")}>
          <Exports {...range} />
        </DialogButton>
      </div>
      <Loaded query={query}>{(costs, today) => <Charts costs={costs} today={today} ranked={!cluster} />}</Loaded>
    </>
  );
}
