import { send } from "../../api/client";
import { useList } from "../../api/query";
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { list, money, number } from "../../i18n/format";
import { DialogButton } from "../../ui/dialog";
import { Loaded } from "../../ui/feedback";
import { Input, NumberInput, Rows, scaled, splitList, unscaled, useFields } from "../../ui/fields";
import { TenantScope } from "../../ui/filters";
import { Form } from "../../ui/form";
import { Section, Time } from "../../ui/layout";
import { Table, type Column } from "../../ui/table";

type PriceList = Schema<"model.PriceList">;
type Price = keyof Schema<"model.Prices">;

const NANOS = 1e9;
const PRICES: [Price, Label][] = [
  ["cpu_hour_nanos", "CPU"],
  ["memory_gib_hour_nanos", "Memory"],
  ["storage_gib_hour_nanos", "Storage"],
  ["ssd_gib_hour_nanos", "SSD"],
  ["cluster_hour_nanos", "Cluster"],
];

function eachPrice<Value>(valueOf: (price: Price) => Value) {
  return Object.fromEntries(PRICES.map(([price]) => [price, valueOf(price)])) as Record<Price, Value>;
}

/** Begins with the values of `last`, since a new list mostly differs in one price. */
function PriceListForm({ last }: { last?: PriceList }) {
  const [prices, bindPrice] = useFields(eachPrice((price) => unscaled(last?.prices?.[price], NANOS)));
  const [values, bind] = useFields({
    tenant: "",
    currency: last?.currency ?? "",
    effective_at: "",
    note: "",
    ssd_disk_types: last?.ssd_disk_types.join(", ") ?? "",
    revocable_permille: unscaled(last?.revocable_permille, 10),
    high_availability: (last?.high_availability ?? []).map((tier) => ({
      zones: String(tier.zones),
      masters: String(tier.dedicated_masters),
      factor: unscaled(tier.factor_permille, 1000),
    })),
  });
  const publish = () =>
    send(
      "publish_price_list",
      {},
      {
        ...values,
        effective_at: values.effective_at ? new Date(values.effective_at).toISOString() : undefined,
        prices: eachPrice((price) => scaled(prices[price], NANOS)),
        ssd_disk_types: splitList(values.ssd_disk_types).sort(),
        revocable_permille: scaled(values.revocable_permille, 10),
        high_availability: values.high_availability.map(({ zones, masters, factor }) => ({
          zones: scaled(zones),
          dedicated_masters: scaled(masters),
          factor_permille: scaled(factor, 1000),
        })),
      },
    );
  return (
    <Form action={t("Publish price list")} onSubmit={publish}>
      <div class="field-row">
        <TenantScope {...bind("tenant")} />
        <Input label={t("Currency")} placeholder="EUR" required {...bind("currency")} />
      </div>
      <fieldset>
        <legend>{t("Price of one core, GiB or cluster for an hour")}</legend>
        <div class="field-row">
          {PRICES.map(([price, label]) => (
            <NumberInput label={t(label)} step="any" {...bindPrice(price)} />
          ))}
        </div>
      </fieldset>
      <div class="field-row">
        <Input label={t("Disk types that count as SSD")} {...bind("ssd_disk_types")} />
        <NumberInput
          label={t("Preemptible resources (% of price)")}
          max={100}
          step="any"
          {...bind("revocable_permille")}
        />
      </div>
      <Rows
        label={t("High availability")}
        add={t("Add surcharge")}
        blank={{ zones: "2", masters: "0", factor: "" }}
        {...bind("high_availability")}
      >
        {(bind) => (
          <>
            <NumberInput label={t("Zones")} {...bind("zones")} />
            <NumberInput label={t("Dedicated masters")} {...bind("masters")} />
            <NumberInput label={t("Factor")} step="any" required {...bind("factor")} />
          </>
        )}
      </Rows>
      <Input
        label={t("Effective from")}
        hint={t("Leave empty to begin at once.")}
        type="datetime-local"
        {...bind("effective_at")}
      />
      <Input label={t("Description")} {...bind("note")} />
    </Form>
  );
}

const columns = (): Column<PriceList>[] => [
  { label: t("Effective from"), view: (one) => <Time at={one.effective_at} /> },
  { label: t("Tenant"), text: (one) => one.tenant || t("All tenants") },
  ...PRICES.map(([price, label]) => ({
    label: t(label),
    numeric: true,
    text: ({ prices, currency, general }: PriceList) =>
      general ? undefined : money((prices?.[price] ?? 0) / NANOS, currency, 9),
  })),
  {
    label: t("High availability"),
    numeric: true,
    text: (one) => list(one.high_availability.map((tier) => `× ${number(tier.factor_permille / 1000, 3)}`)),
  },
  { label: t("Description"), wrap: true, text: (one) => (one.general ? t("Back to the general prices") : one.note) },
];

export function PriceLists() {
  const query = useList("list_price_lists", { limit: 500 });
  const newestFirst = [...(query.data ?? [])].sort((one, other) =>
    (other.effective_at ?? "").localeCompare(one.effective_at ?? ""),
  );
  return (
    <Section
      title={t("Price lists")}
      hint={t("Prices are per hour. A new list never changes past charges.")}
      actions={
        <DialogButton class="primary" label={t("Publish price list")} needs="publish_price_list">
          <PriceListForm last={newestFirst.find(({ tenant }) => !tenant)} />
        </DialogButton>
      }
    >
      <Loaded query={query}>
        {(_, today) => (
          <Table
            label={t("Price lists")}
            columns={columns()}
            rows={newestFirst}
            id={({ id }) => id}
            today={today}
            empty={t("Everything is free until a price list is published.")}
          />
        )}
      </Loaded>
    </Section>
  );
}
