import { send } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Resources, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { cores, mebibytes, NONE } from "../../i18n/format";
import { DialogButton } from "../../ui/dialog";
import { Loaded, Notice } from "../../ui/feedback";
import { ReasonInput, Select, useFields } from "../../ui/fields";
import { bindParam, useTenantNames } from "../../ui/filters";
import { Form } from "../../ui/form";
import { Section } from "../../ui/layout";
import { Table, type Column } from "../../ui/table";
import { sizeFields, SizeInputs, sizeOf } from "../change/size";

type Quota = Schema<"tenant_quota">;

const RESOURCES: [keyof Resources, Label, (amount: number) => string][] = [
  ["cpus_milli", "CPU", cores],
  ["mem_mib", "Memory", mebibytes],
  ["disk_mib", "Storage", mebibytes],
];

const rowsOf = ({ quota, wanted, reserved, used }: Quota) =>
  RESOURCES.map(([key, label, format]) => ({
    label,
    format,
    guarantee: quota.guarantee?.[key],
    limit: quota.limit?.[key],
    wanted: wanted[key],
    reserved: reserved[key],
    used: used[key],
  }));
type Row = ReturnType<typeof rowsOf>[number];

function amount(label: string, key: Exclude<keyof Row, "label" | "format">, otherwise = NONE): Column<Row> {
  return {
    label,
    numeric: true,
    text: ({ format, [key]: value }) => (value === undefined ? otherwise : format(value)),
  };
}

const columns = (): Column<Row>[] => [
  { label: t("Resource"), view: ({ label }) => <strong>{t(label)}</strong> },
  amount(t("Requested"), "wanted"),
  { ...amount(t("Reserved"), "reserved"), minor: true },
  { ...amount(t("In use"), "used"), minor: true },
  amount(t("Guarantee"), "guarantee"),
  amount(t("Limit"), "limit", t("Unlimited")),
  {
    label: t("Share"),
    minor: true,
    view: ({ label, limit, wanted }) =>
      limit ? <progress aria-label={t(label)} max={limit} value={wanted ?? 0} /> : NONE,
  },
];

function QuotaForm({ tenant, quota, intended = quota }: Quota) {
  const [{ guarantee, limit, reason }, bind] = useFields({
    guarantee: sizeFields(intended.guarantee),
    limit: sizeFields(intended.limit),
    reason: "",
  });
  return (
    <Form
      action={t("Set quota")}
      onSubmit={() => send("set_quota", { tenant }, { guarantee: sizeOf(guarantee), limit: sizeOf(limit), reason })}
    >
      <p class="quiet">{t("Leave a field empty for no guarantee or no limit.")}</p>
      <SizeInputs label={t("Guarantee")} {...bind("guarantee")} />
      <SizeInputs label={t("Limit")} {...bind("limit")} />
      <ReasonInput {...bind("reason")} />
    </Form>
  );
}

export function Quotas() {
  const tenants = useTenantNames();
  const tenant = bindParam("tenant", tenants[0]);
  const query = useQuery("get_quota", { tenant: tenant.value }, { skip: !tenant.value });
  return (
    <Section
      title={t("Quotas")}
      hint={t("What Mesos keeps free for a tenant, and the most that it may take.")}
      actions={
        query.data &&
        !query.loading && (
          <DialogButton
            class="primary"
            label={t("Set quota")}
            title={`${t("Set quota")} · ${tenant.value}`}
            needs="set_quota"
          >
            <QuotaForm {...query.data} />
          </DialogButton>
        )
      }
    >
      <div class="filters">
        <Select label={t("Tenant")} options={tenants} {...tenant} />
      </div>
      <Loaded query={query}>
        {(quota, today) => (
          <>
            <Table
              label={t("Quotas")}
              columns={columns()}
              rows={rowsOf(quota)}
              id={({ label }) => label}
              today={today && rowsOf(today)}
            />
            {quota.intended && <Notice>{t("A new quota is waiting for Mesos to accept it.")}</Notice>}
            {quota.refused && (
              <Notice tone="bad">{t("Mesos refused the last quota: {why}", { why: quota.refused })}</Notice>
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}
