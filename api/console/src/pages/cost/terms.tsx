// What a tenant is billed beyond list prices: its terms and bookings, and who bills.
import { session } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { labelOf, t } from "../../i18n";
import { list, money, number, time } from "../../i18n/format";
import { DialogButton } from "../../ui/dialog";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Select } from "../../ui/fields";
import { bindParam, useTenantNames } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { Said } from "../../ui/sentences";
import { Facts, type Column } from "../../ui/table";
import { KINDS } from "./bills";
import { BookingForm, SellerForm, TermsForm } from "./terms_forms";

type Shown = Schema<"shown_terms">;

const partyText = (party?: Schema<"party">) => list([party?.name, ...(party?.address ?? []), party?.tax_number]);

const termFacts = (): Column<Shown>[] => [
  { label: t("Customer"), text: ({ customer }) => partyText(customer) },
  {
    label: t("Free use"),
    text: ({ free_use }) => list(free_use?.map(({ kind, hours }) => `${labelOf(KINDS, kind)}: ${number(hours)}`)),
  },
  {
    label: t("Discount"),
    text: ({ discount_percent }) => (Number(discount_percent) ? `${Number(discount_percent)} %` : undefined),
  },
  {
    label: t("Minimum charge"),
    text: ({ minimum, currency }) => (Number(minimum) ? money(minimum, currency) : undefined),
  },
  { label: t("Taxes"), text: ({ taxes }) => list(taxes?.map(({ name, percent }) => `${name} ${Number(percent)} %`)) },
  { label: t("Time zone"), text: ({ time_zone }) => time_zone },
];

function OfTenant({ tenant }: { tenant: string }) {
  const query = useQuery("get_billing_terms", { tenant });
  const bookings = useQuery("list_bookings", { tenant, cursor: pageCursor(), limit: 20 });
  const month = useQuery("list_bills", { tenant }, { ignoreEvents: true, everyMs: 600_000 });
  const currency = month.data?.items[0]?.currency ?? "";
  return (
    <>
      <Section
        title={t("Billing terms")}
        hint={t("They apply from the current month on.")}
        actions={
          query.data && (
            <DialogButton label={t("Edit terms")} title={`${t("Edit terms")} · ${tenant}`} needs="set_billing_terms">
              <TermsForm tenant={tenant} terms={query.data.terms ?? {}} currency={currency} />
            </DialogButton>
          )
        }
      >
        <Loaded query={query}>
          {({ terms = {}, warning }, today) => (
            <>
              {warning && (
                <Notice tone="warn">
                  <Said text={warning} />
                </Notice>
              )}
              <Facts
                of={terms}
                today={today && (today.terms ?? {})}
                facts={termFacts()}
                none={t("None: list prices apply, without taxes.")}
              />
            </>
          )}
        </Loaded>
      </Section>
      <Section
        title={t("Credits and charges")}
        actions={
          <DialogButton label={t("Book credit or charge")} needs="make_booking">
            <BookingForm tenant={tenant} currency={currency} />
          </DialogButton>
        }
      >
        <PagedTable
          query={bookings}
          label={t("Credits and charges")}
          id={({ id }) => id}
          columns={[
            { label: t("Time"), minor: true, text: ({ at }) => time(at) },
            {
              label: t("Item"),
              wrap: true,
              view: ({ text, reason }) => (
                <>
                  {text} <q class="quiet">{reason}</q>
                </>
              ),
            },
            { label: t("Person"), minor: true, text: ({ by }) => by },
            { label: t("Amount"), numeric: true, text: ({ amount, currency }) => money(amount, currency) },
          ]}
        />
      </Section>
    </>
  );
}

function Seller() {
  const query = useQuery("get_seller", {});
  return (
    <Section
      title={t("Seller")}
      hint={t("On the invoices of all tenants.")}
      actions={
        query.data && (
          <DialogButton label={t("Set seller")} needs="name_seller">
            <SellerForm seller={query.data} />
          </DialogButton>
        )
      }
    >
      <Loaded query={query}>
        {(seller) => <p class="panel padded">{seller.name ? partyText(seller) : t("Not named yet.")}</p>}
      </Loaded>
    </Section>
  );
}

export function Terms() {
  const tenants = useTenantNames();
  const tenant = bindParam("tenant", session.value?.tenant || tenants[0]);
  if (!tenant.value) return <Empty title={t("Nothing here yet.")} />;
  return (
    <>
      {tenants.length > 1 && (
        <div class="filters">
          <Select label={t("Tenant")} options={tenants} {...tenant} />
        </div>
      )}
      <OfTenant key={tenant.value} tenant={tenant.value} />
      <Seller />
    </>
  );
}
