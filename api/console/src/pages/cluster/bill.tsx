// What a cluster is billed for, and its rates.
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { cores, duration, mebibytes, money, NONE, number } from "../../i18n/format";
import { Loaded } from "../../ui/feedback";
import { Section } from "../../ui/layout";
import { Facts, type Column } from "../../ui/table";
import { currentMonth } from "../cost/period";

type Quote = Schema<"quote">;

function share(label: string, kind: string, text: (quote: Quote) => string): Column<Quote> {
  const view = (quote: Quote) => (
    <>
      {text(quote)}
      {quote.currency && (
        <small>{t("{amount} a month", { amount: money(quote.monthly_by_kind?.[kind] ?? 0, quote.currency) })}</small>
      )}
    </>
  );
  return { label, text, view };
}

export function Bill({ name }: { name: string }) {
  const query = useQuery("get_cluster_cost", { cluster: name });
  const month = useQuery(
    "get_costs",
    { cluster: name, from: `${currentMonth()}-01` },
    { ignoreEvents: true, everyMs: 60_000 },
  );
  const hours = month.data?.totals.reduce((sum, line) => sum + (line.hours.cluster ?? 0), 0);
  const facts: Column<Quote>[] = [
    { label: t("Time this month"), text: () => (hours === undefined ? NONE : duration(hours * 3_600_000)) },
    share(t("CPU"), "cpu", (quote) => cores(quote.cpus_milli)),
    share(t("Memory"), "memory", (quote) => mebibytes(quote.mem_mib)),
    share(t("Storage"), "storage", (quote) => mebibytes(quote.storage_mib)),
    share(t("SSD"), "ssd", (quote) => mebibytes(quote.ssd_mib)),
    { label: t("Cluster fee a month"), text: (quote) => money(quote.monthly_by_kind?.cluster ?? 0, quote.currency) },
    { label: t("High availability"), text: (quote) => `× ${number(quote.high_availability_permille / 1000, 3)}` },
    { label: t("Per hour"), text: (quote) => money(quote.hourly, quote.currency, 4) },
    { label: t("Per month"), text: (quote) => money(quote.monthly, quote.currency) },
  ];
  return (
    <Section
      title={t("Bill")}
      hint={
        query.data && !query.data.currency
          ? t("No price list applies.")
          : t("At list prices, before discounts and taxes.")
      }
    >
      <Loaded query={query}>{(quote, today) => <Facts figures of={quote} today={today} facts={facts} />}</Loaded>
    </Section>
  );
}
