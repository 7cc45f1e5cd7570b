// The charges of a month line by line, also while it is still running.
import { save } from "../../api/client";
import { useList, useQuery } from "../../api/query";
import type { Item, Schema } from "../../api/types";
import { labelOf, t, type Label } from "../../i18n";
import { money, monthName, number, time } from "../../i18n/format";
import { param } from "../../router";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Select } from "../../ui/fields";
import { bindParam, TenantFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { pageCursor, Pager } from "../../ui/pager";
import { Said } from "../../ui/sentences";
import { Since, Table } from "../../ui/table";
import { currentMonth, recentMonths } from "./period";

type Invoice = Schema<"invoice">;
type Line = Schema<"model.InvoiceLine"> & { amount?: string };

export const KINDS: Record<string, Label> = {
  cpu: "Core hours",
  memory: "Memory, GiB hours",
  storage: "Storage, GiB hours",
  ssd: "SSD, GiB hours",
  cluster: "Cluster hours",
  free_use: "Free use",
  discount: "Discount",
  minimum: "Minimum charge",
  credit: "Credit",
  charge: "Charge",
  tax: "Tax",
};

const HOUR_US = 3.6e9;
const PER_PRICED_HOUR: Record<string, number> = {
  milli_cpu_us: 1000 * HOUR_US,
  mib_us: 1024 * HOUR_US,
  cluster_us: HOUR_US,
};

function hoursOf(line: Line): number | undefined {
  const perHour = PER_PRICED_HOUR[line.unit];
  return perHour ? Number(line.quantity) / perHour : undefined;
}

/** RFC 4180. No text is run as a formula, and amounts stay numbers. */
function csvOf({ tenant, month, currency, lines }: Invoice): string {
  const text = (value: string) => `"${value.replace(/^(?=[=+\-@\t\r])/, "'").replaceAll('"', '""')}"`;
  const rows = lines.map((line: Line) => [
    ...[tenant, month, line.cluster, line.kind, line.text].map(text),
    hoursOf(line)?.toFixed(3),
    line.unit ? line.factor_permille / 1000 : "",
    line.amount,
    currency,
  ]);
  return ["\uFEFFtenant,month,cluster,kind,text,unit_hours,factor,amount,currency", ...rows, ""].join("\r\n");
}

function Charges({ bill, today, prices }: { bill: Invoice; today?: Invoice; prices: Item<"list_price_lists">[] }) {
  // An item has a line for each price list that was in force.
  const pricedSince = (line: Line) => {
    const repeats = bill.lines.some(
      (one) => one.cluster === line.cluster && one.kind === line.kind && one.price_list !== line.price_list,
    );
    const since = prices.find(({ id }) => id === line.price_list)?.effective_at;
    return repeats && (since ? t("at the prices from {time}", { time: time(since) }) : t("without prices"));
  };
  const title = `${bill.tenant} · ${monthName(bill.month)}`;
  const total = (of: Invoice) => money(of.total, of.currency);
  return (
    <Section
      title={title}
      actions={
        <>
          <strong>
            {bill.currency ? t("Total {amount}", { amount: total(bill) }) : t("No price list applies.")}
            <Since then={total(bill)} today={today && total(today)} />
          </strong>
          <button
            onClick={() => save(new Blob([csvOf(bill)], { type: "text/csv" }), `bill-${bill.tenant}-${bill.month}.csv`)}
          >
            {t("Download CSV")}
          </button>
        </>
      }
    >
      {bill.warning && (
        <Notice tone="warn">
          <Said text={bill.warning} />
        </Notice>
      )}
      <Table<Line>
        label={title}
        rows={bill.lines}
        id={(line) => [line.cluster, line.kind, line.price_list, line.factor_permille, line.text, line.booking].join()}
        today={today?.lines}
        partial
        empty={t("Nothing was used in this period.")}
        columns={[
          { label: t("Cluster"), text: (line) => line.cluster },
          {
            label: t("Item"),
            wrap: true,
            view: (line) => (
              <>
                {labelOf(KINDS, line.kind)} <span class="quiet">{line.text || pricedSince(line)}</span>
              </>
            ),
          },
          { label: t("Quantity"), numeric: true, minor: true, text: (line) => number(hoursOf(line), 2) },
          {
            label: t("Unit price"),
            numeric: true,
            minor: true,
            text: (line) => line.unit && money(line.price_nanos / 1e9, bill.currency, 9),
          },
          {
            label: t("Factor"),
            numeric: true,
            minor: true,
            text: (line) => line.unit && `× ${number(line.factor_permille / 1000, 3)}`,
          },
          { label: t("Amount"), numeric: true, text: (line) => money(line.amount, bill.currency) },
        ]}
      />
    </Section>
  );
}

export function Bills() {
  const month = bindParam("month", currentMonth());
  const query = useQuery(
    "list_bills",
    { tenant: param("tenant"), month: month.value, cursor: pageCursor(), limit: 10 },
    { ignoreEvents: true, everyMs: 60_000 },
  );
  const prices = useList("list_price_lists", { limit: 500 }, { ignoreEvents: true }).data ?? [];
  return (
    <>
      <div class="filters">
        <TenantFilter />
        <Select label={t("Month")} options={recentMonths().map((one) => [one, monthName(one)])} {...month} />
        <button class="end" onClick={() => print()}>
          {t("Print or save as PDF")}
        </button>
      </div>
      <Loaded query={query}>
        {({ items = [], next_cursor }, today) => (
          <>
            {items.length === 0 && <Empty title={t("Nothing was used in this period.")} />}
            {items.map((bill) => (
              <Charges prices={prices} bill={bill} today={today?.items?.find(({ tenant }) => tenant === bill.tenant)} />
            ))}
            <Pager next={next_cursor} />
          </>
        )}
      </Loaded>
    </>
  );
}
