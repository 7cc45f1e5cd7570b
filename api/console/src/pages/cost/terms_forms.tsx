// The forms behind the billing terms. Amounts go to the server as they are typed, so that nothing is rounded.
import { send } from "../../api/client";
import type { Schema } from "../../api/types";
import { labelOf, t } from "../../i18n";
import {
  Input,
  NumberInput,
  optionsOf,
  ReasonInput,
  Rows,
  Segments,
  Select,
  TextArea,
  useFields,
  type Binding,
} from "../../ui/fields";
import { Form } from "../../ui/form";
import { KINDS } from "./bills";

type Party = Schema<"party">;
type PartyFields = Record<"name" | "address" | "tax_number", string>;
type FreeKind = NonNullable<NonNullable<Schema<"billing_terms">["free_use"]>[number]["kind"]>;

const FREE_KINDS: FreeKind[] = ["cpu", "memory", "storage", "ssd", "cluster"];

const partyFields = ({ name = "", address = [], tax_number = "" }: Party = {}): PartyFields => ({
  name,
  address: address.join("\n"),
  tax_number,
});
const partyOf = ({ name, address, tax_number }: PartyFields): Party => ({
  name,
  address: address.split("\n").filter((line) => line.trim()),
  tax_number,
});

function PartyInputs({ label, value, onValue }: { label: string } & Binding<PartyFields>) {
  const bind = (name: keyof PartyFields) => ({
    name,
    value: value[name],
    onValue: (text: string) => onValue({ ...value, [name]: text }),
  });
  return (
    <>
      <div class="field-row">
        <Input label={label} {...bind("name")} />
        <Input label={t("Tax number")} {...bind("tax_number")} />
      </div>
      <TextArea label={t("Postal address")} {...bind("address")} />
    </>
  );
}

export function TermsForm({
  tenant,
  terms,
  currency,
}: {
  tenant: string;
  terms: Schema<"shown_terms">;
  currency: string;
}) {
  const unlessZero = (amount = "") => (Number(amount) ? amount : "");
  const [values, bind] = useFields({
    customer: partyFields(terms.customer),
    discount_percent: unlessZero(terms.discount_percent),
    minimum: unlessZero(terms.minimum),
    currency: terms.currency || currency,
    free_use: (terms.free_use ?? []).map(({ kind, hours }) => ({ kind: kind as FreeKind, hours: String(hours) })),
    taxes: (terms.taxes ?? []).map(({ name = "", percent = "" }) => ({ name, percent })),
    time_zone: terms.time_zone ?? "",
    reason: "",
  });
  const body: Schema<"billing_terms"> = {
    ...values,
    customer: Object.values(values.customer).some(Boolean) ? partyOf(values.customer) : undefined,
    discount_percent: values.discount_percent || undefined,
    minimum: values.minimum || undefined,
    currency: values.minimum ? values.currency : undefined,
    free_use: values.free_use.map(({ kind, hours }) => ({ kind, hours: Number(hours) })),
    time_zone: values.time_zone || undefined,
  };
  return (
    <Form action={t("Set billing terms")} onSubmit={() => send("set_billing_terms", { tenant }, body)}>
      <PartyInputs label={t("Customer")} {...bind("customer")} />
      <div class="field-row">
        <NumberInput label={t("Discount (%)")} step="any" {...bind("discount_percent")} />
        <NumberInput label={t("Minimum charge")} step="any" {...bind("minimum")} />
        <Input label={t("Currency")} {...bind("currency")} />
      </div>
      <Rows
        label={t("Free use")}
        add={t("Add free use")}
        blank={{ kind: "cpu" as FreeKind, hours: "" }}
        {...bind("free_use")}
      >
        {(bind) => (
          <>
            <Select
              label={t("Item")}
              options={FREE_KINDS.map((kind) => [kind, labelOf(KINDS, kind)] as const)}
              {...bind("kind")}
            />
            <NumberInput label={t("Hours a month")} required {...bind("hours")} />
          </>
        )}
      </Rows>
      <Rows label={t("Taxes")} add={t("Add tax")} blank={{ name: "", percent: "" }} {...bind("taxes")}>
        {(bind) => (
          <>
            <Input label={t("Name")} required {...bind("name")} />
            <NumberInput label={t("Percent")} step="any" required {...bind("percent")} />
          </>
        )}
      </Rows>
      <Input
        label={t("Time zone")}
        hint={t("By which its months begin, such as Asia/Shanghai. Leave empty for UTC.")}
        {...bind("time_zone")}
      />
      <ReasonInput required {...bind("reason")} />
    </Form>
  );
}

export function BookingForm({ tenant, currency }: { tenant: string; currency: string }) {
  const [{ kind, ...values }, bind] = useFields({ kind: "credit", amount: "", currency, text: "", reason: "" });
  const amount = kind === "credit" ? `-${values.amount}` : values.amount;
  return (
    <Form action={t("Book")} onSubmit={() => send("make_booking", {}, { ...values, tenant, amount })}>
      <Segments label={t("Kind")} options={optionsOf({ credit: "Credit", charge: "Charge" })} {...bind("kind")} />
      <div class="field-row">
        <NumberInput label={t("Amount")} step="any" required {...bind("amount")} />
        <Input label={t("Currency")} required {...bind("currency")} />
      </div>
      <Input label={t("Text on the invoice")} required {...bind("text")} />
      <ReasonInput required {...bind("reason")} />
    </Form>
  );
}

export function SellerForm({ seller }: { seller: Party }) {
  const [values, bind] = useFields({ seller: partyFields(seller), reason: "" });
  return (
    <Form
      action={t("Set seller")}
      onSubmit={() => send("name_seller", {}, { ...partyOf(values.seller), reason: values.reason })}
    >
      <PartyInputs label={t("Name")} {...bind("seller")} />
      <ReasonInput required {...bind("reason")} />
    </Form>
  );
}
