// What each tenant has spent this month, beside its budget.
import { send } from "../../api/client";
import { useList, useQuery } from "../../api/query";
import type { Answer, Schema } from "../../api/types";
import { t } from "../../i18n";
import { money } from "../../i18n/format";
import { param } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { Loaded, Problem } from "../../ui/feedback";
import { Input, NumberInput, ReasonInput, splitList, useFields } from "../../ui/fields";
import { TenantFilter } from "../../ui/filters";
import { Form } from "../../ui/form";
import { pageCursor, Pager } from "../../ui/pager";
import { Status } from "../../ui/status";
import { Since, Table, type Column } from "../../ui/table";

type Rate = Schema<"rate">;
type Budget = NonNullable<Answer<"get_budget">["budget"]>;

function BudgetForm({ tenant, currency, budget }: { tenant: string; currency: string; budget?: Budget }) {
  const [values, bind] = useFields({
    monthly: budget?.monthly ?? "",
    currency: budget?.currency ?? currency,
    alert_percents: (budget?.alert_percents ?? [80, 100]).join(", "),
    reason: "",
  });
  return (
    <Form
      action={t("Set budget")}
      onSubmit={() =>
        send("set_budget", { tenant }, { ...values, alert_percents: splitList(values.alert_percents).map(Number) })
      }
    >
      <p class="quiet">{t("A budget raises alerts. It never stops a cluster.")}</p>
      <div class="field-row">
        <NumberInput label={t("Monthly budget")} step="any" required {...bind("monthly")} />
        <Input label={t("Currency")} required {...bind("currency")} />
      </div>
      <Input label={t("Alert at (percent)")} required {...bind("alert_percents")} />
      <ReasonInput {...bind("reason")} />
    </Form>
  );
}

function Outlook({ rate, budget }: { rate: Rate; budget: Budget }) {
  const { month_to_date_minor: spent = 0, month_projected_minor: projected = 0 } = rate;
  if (spent > budget.monthly_minor) return <Status tone="bad">{t("Over budget")}</Status>;
  if (projected > budget.monthly_minor) return <Status tone="warn">{t("Heading over budget")}</Status>;
  return <Status tone="good">{t("Within budget")}</Status>;
}

function TenantBudget({ rate }: { rate: Rate }) {
  const { tenant = "", currency } = rate;
  const { data, today, error } = useQuery("get_budget", { tenant }, { ignoreEvents: true, everyMs: 60_000 });
  if (!data) return <Problem error={error} />;
  const { budget } = data;
  const amount = (of?: Budget) => money(of?.monthly, of?.currency);
  return (
    <div class="budget">
      <span>
        {amount(budget)}
        <Since then={amount(budget)} today={today && amount(today.budget)} />
      </span>
      {budget?.currency === currency && (
        <>
          <progress aria-label={t("This month so far")} max={budget.monthly_minor} value={rate.month_to_date_minor} />
          <Outlook rate={rate} budget={budget} />
        </>
      )}
      <div class="actions">
        {budget && (
          <ConfirmButton
            label={t("Remove")}
            subject={tenant}
            route="remove_budget"
            params={{ tenant }}
            consequence={t("The tenant gets no more budget alerts.")}
          />
        )}
        <DialogButton label={t("Set budget")} title={`${t("Set budget")} · ${tenant}`} needs="set_budget">
          <BudgetForm tenant={tenant} currency={currency} budget={budget} />
        </DialogButton>
      </div>
    </div>
  );
}

const columns = (): Column<Rate>[] => [
  { label: t("Tenant"), view: ({ tenant }) => <strong>{tenant}</strong> },
  { label: t("Per hour"), numeric: true, minor: true, text: (rate) => money(rate.hour, rate.currency) },
  { label: t("This month so far"), numeric: true, text: (rate) => money(rate.month_to_date, rate.currency) },
  { label: t("Projected"), numeric: true, text: (rate) => money(rate.month_projected, rate.currency) },
  { label: t("Monthly budget"), view: (rate) => <TenantBudget rate={rate} /> },
];

export function Budgets() {
  const only = param("tenant");
  const tenants = useQuery("list_tenants", { cursor: pageCursor(), limit: 20 }, { ignoreEvents: true });
  const rates = useList("get_rates", { tenant: only, limit: 500 }, { ignoreEvents: true, everyMs: 60_000 });
  const names = only ? [only] : (tenants.data?.items ?? []).map(({ name }) => name);
  // A tenant that has used nothing has no rate, and can have a budget all the same.
  const rowsOf = (all: Rate[]) =>
    names.map((tenant) => all.find((rate) => rate.tenant === tenant) ?? { tenant, currency: "" });
  return (
    <>
      <div class="filters">
        <TenantFilter />
      </div>
      <Loaded query={tenants}>
        {({ next_cursor }) => (
          <>
            <Loaded query={rates}>
              {(all, today) => (
                <Table
                  label={t("Budgets")}
                  columns={columns()}
                  rows={rowsOf(all)}
                  id={(rate) => rate.tenant}
                  today={today && rowsOf(today)}
                />
              )}
            </Loaded>
            {!only && <Pager next={next_cursor} />}
          </>
        )}
      </Loaded>
    </>
  );
}
