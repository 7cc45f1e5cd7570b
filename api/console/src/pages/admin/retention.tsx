// How long a tenant's deleted clusters are kept, and what that costs.
import { send } from "../../api/client";
import { momentTime } from "../../api/moment";
import { useList, useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { exactDuration, money } from "../../i18n/format";
import { href } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { durationFields, DurationInput, secondsOf } from "../../ui/duration_input";
import { Loaded, Notice } from "../../ui/feedback";
import { Checkbox, ReasonInput, Select, useFields } from "../../ui/fields";
import { bindParam, useTenantNames } from "../../ui/filters";
import { Form } from "../../ui/form";
import { Section } from "../../ui/layout";
import { Facts } from "../../ui/table";
import { PROPOSED_KEEP_S } from "../change/deletion";

type PriceList = Schema<"model.PriceList">;

const NANOS = 1e9;
const EXAMPLE_GIB = 100;

function inForce(lists: PriceList[], tenant: string): PriceList | undefined {
  const now = Date.parse(momentTime.value) || Date.now();
  const startOf = (list: PriceList) => Date.parse(list.effective_at ?? "");
  const begun = lists.filter((list) => startOf(list) <= now).sort((one, other) => startOf(one) - startOf(other));
  const newestOf = (whose: string) => begun.filter((list) => list.tenant === whose).at(-1);
  const own = newestOf(tenant);
  return own && !own.general ? own : newestOf("");
}

/** Of `seconds` on disk, or else of a day. */
function Price({ tenant, seconds }: { tenant: string; seconds?: number }) {
  const lists = useList("list_price_lists", { limit: 500 }).data;
  if (!lists) return null;
  const { prices, currency } = inForce(lists, tenant) ?? {};
  if (!prices) return <p>{t("No price list applies.")}</p>;
  const period = seconds || 86_400;
  const cost = (hourly: number) => money(((hourly / NANOS) * EXAMPLE_GIB * period) / 3600, currency);
  return (
    <>
      <p>
        {t("Keeping {size} GiB for {time} costs {price}, or {ssd} on SSD.", {
          size: EXAMPLE_GIB,
          time: exactDuration(period),
          price: cost(prices.storage_gib_hour_nanos),
          ssd: cost(prices.ssd_gib_hour_nanos),
        })}
      </p>
      <p class="quiet small">{t("At list prices, before discounts and taxes.")}</p>
    </>
  );
}

const billed = () => t("The whole disk of a kept cluster is billed. Its CPU, memory and cluster fee are not.");

function RetentionForm({ tenant, keep_s: before }: { tenant: string; keep_s: number }) {
  const [{ keeps, keep_s: fields, reason }, bind] = useFields({
    keeps: true,
    keep_s: durationFields(before || PROPOSED_KEEP_S),
    reason: "",
  });
  const keep_s = keeps ? (secondsOf(fields) ?? 0) : 0;
  return (
    <Form
      action={t("Set retention")}
      disabled={keep_s === before || (keeps && keep_s <= 0)}
      onSubmit={() => send("set_retention", { tenant }, { keep_s, reason })}
    >
      <Checkbox label={t("Keep deleted clusters")} {...bind("keeps")} />
      {keeps ? (
        <>
          <DurationInput label={t("Keep for")} hint={t("At most 90 days.")} required {...bind("keep_s")} />
          <Notice>
            <p>{billed()}</p>
            <Price tenant={tenant} seconds={Math.max(keep_s, 0)} />
          </Notice>
        </>
      ) : (
        <Notice tone="warn">{t("A delete destroys the data at once, unless it asks to keep it.")}</Notice>
      )}
      <p class="quiet">{t("Clusters that are already deleted keep their time.")}</p>
      <ReasonInput {...bind("reason")} />
    </Form>
  );
}

const retentionText = ({ keep_s }: { keep_s: number }) =>
  keep_s > 0
    ? t("Kept for {time}. Only an administrator can shorten that.", { time: exactDuration(keep_s) })
    : t("A delete destroys the data at once, unless it asks to keep it.");

export function Retention() {
  const tenants = useTenantNames();
  const choice = bindParam("tenant", tenants[0]);
  const tenant = choice.value;
  const query = useQuery("get_retention", { tenant }, { skip: !tenant });
  const title = `${t("Set retention")} · ${tenant}`;
  return (
    <Section
      title={t("Retention")}
      hint={t("How long a tenant's deleted clusters can be undeleted.")}
      actions={
        query.data &&
        !query.loading && (
          <DialogButton class="primary" label={t("Set retention")} title={title} needs="set_retention">
            <RetentionForm {...query.data} />
          </DialogButton>
        )
      }
    >
      <div class="filters">
        <Select label={t("Tenant")} options={tenants} {...choice} />
      </div>
      <Loaded query={query}>
        {(retention, today) => (
          <>
            <Facts
              of={retention}
              today={today}
              facts={[
                { label: t("Deleted clusters"), text: retentionText },
                { label: t("What is billed"), view: billed },
                { label: t("Price"), view: ({ keep_s }) => <Price tenant={tenant} seconds={keep_s} /> },
              ]}
            />
            <p>
              <a href={href("/clusters", { tenant, phase: "deleted" })}>{t("Show the deleted clusters")}</a>
            </p>
          </>
        )}
      </Loaded>
    </Section>
  );
}
