// The charges of a month line by line, also while it is still running.
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { labelOf, t, type Label } from "../../i18n";
import { money, monthName, number } from "../../i18n/format";
import { param } from "../../router";
import { Empty, Loaded } from "../../ui/feedback";
import { Select } from "../../ui/fields";
import { bindParam, TenantFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { pageCursor, Pager } from "../../ui/pager";
import { Since, Table } from "../../ui/table";
import { currentMonth, recentMonths } from "./period";

type Invoice = Schema<"invoice">;
type Line = Schema<"model.InvoiceLine"> & { amount?: string };

const KINDS: Record<string, Label> = {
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

function quantity(line: Line): string | undefined {
  const perHour = PER_PRICED_HOUR[line.unit];
  return perHour ? number(Number(line.quantity) / perHour, 2) : undefined;
}

function Charges({ bill, today }: { bill: Invoice; today?: Invoice }) {
  const title = `${bill.tenant} · ${monthName(bill.month)}`;
  const total = (of: Invoice) => money(of.total, of.currency);
  return (
    <Section
      title={title}
      actions={
        <strong>
          {bill.currency ? t("Total {amount}", { amount: total(bill) }) : t("No price list applies.")}
          <Since then={total(bill)} today={today && total(today)} />
        </strong>
      }
    >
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
            view: (line) => (
              <>
                {labelOf(KINDS, line.kind)} <span class="quiet">{line.text}</span>
              </>
            ),
          },
          { label: t("Quantity"), numeric: true, minor: true, text: quantity },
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
              <Charges bill={bill} today={today?.items?.find(({ tenant }) => tenant === bill.tenant)} />
            ))}
            <Pager next={next_cursor} />
          </>
        )}
      </Loaded>
    </>
  );
}
