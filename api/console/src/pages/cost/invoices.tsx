// Closed months. An invoice never changes; a correction is an invoice of its own.
import { send, urlOf } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { money, monthName } from "../../i18n/format";
import { param } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { Notice } from "../../ui/feedback";
import { Select, useFields } from "../../ui/fields";
import { ChoiceFilter, TenantFilter, useTenantNames } from "../../ui/filters";
import { Form } from "../../ui/form";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { addDays, recentMonths } from "./period";

const pastMonths = () =>
  recentMonths()
    .slice(1)
    .map((month) => [month, monthName(month)] as const);

function IssueForm() {
  const tenants = useTenantNames();
  const [{ tenant }, bindTenant] = useFields({ tenant: param("tenant") || (tenants[0] ?? "") });
  const creation = useQuery(
    "list_audit",
    { tenant, action: "create_tenant", limit: 1 },
    { ignoreEvents: true, skip: !tenant },
  );
  // A day earlier, since its months may be those of a time zone behind UTC.
  const since = addDays(creation.data?.items[0]?.at.slice(0, 10) ?? "2000-01-01", -1).slice(0, 7);
  const months = pastMonths().filter(([month]) => month >= since);
  const [chosen, bind] = useFields({ month: "" });
  const month = months.find(([one]) => one === chosen.month)?.[0] ?? months[0]?.[0];
  return (
    <Form
      action={t("Issue invoice")}
      disabled={!month || creation.loading}
      onSubmit={() => send("close_invoice", {}, { tenant, month })}
    >
      <p class="quiet">{t("This closes the month for good. Months are closed in order.")}</p>
      <div class="field-row">
        <Select label={t("Tenant")} options={tenants} {...bindTenant("tenant")} />
        {month && <Select<string> label={t("Month")} options={months} {...bind("month")} value={month} />}
      </div>
      {!month && <Notice>{t("This tenant's first month is not over yet.")}</Notice>}
    </Form>
  );
}

function actions({ id, corrects }: Schema<"invoice">) {
  const page = urlOf("get_invoice", { invoice: id, format: "html" });
  return (
    <>
      <a class="button" href={page} target="_blank">
        {t("Open to print")}
      </a>
      <a class="button" href={page} download={`${id}.html`}>
        {t("Download")}
      </a>
      {!corrects && (
        <ConfirmButton
          label={t("Correct")}
          subject={id}
          route="close_invoice"
          params={{}}
          reasonRequired
          body={(reason) => ({ corrects: id, reason })}
          consequence={t("The month is calculated again, and any difference becomes an invoice of its own.")}
        />
      )}
    </>
  );
}

export function Invoices() {
  const query = useQuery(
    "list_invoices",
    { tenant: param("tenant"), month: param("month"), cursor: pageCursor(), limit: 20 },
    { ignoreEvents: true },
  );
  return (
    <>
      <div class="filters">
        <TenantFilter />
        <ChoiceFilter name="month" label={t("Month")} options={pastMonths()} />
        <DialogButton class="primary end" label={t("Issue invoice")} needs="close_invoice">
          <IssueForm />
        </DialogButton>
      </div>
      <PagedTable
        query={query}
        label={t("Invoices")}
        id={({ id }) => id}
        actions={actions}
        empty={t("No invoices. One can be issued when a month is over.")}
        columns={[
          {
            label: t("Number"),
            view: ({ id, corrects }) => (
              <>
                <strong>{id}</strong>{" "}
                {corrects && <span class="tag">{t("corrects {invoice}", { invoice: corrects })}</span>}
              </>
            ),
          },
          { label: t("Tenant"), text: ({ tenant }) => tenant },
          { label: t("Month"), text: ({ month }) => monthName(month) },
          { label: t("Amount"), numeric: true, text: ({ total, currency }) => money(total, currency) },
        ]}
      />
    </>
  );
}
