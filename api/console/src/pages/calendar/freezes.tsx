// Freezes: their table, and the form that declares one.
import { send, session } from "../../api/client";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { Input, optionsOf, ReasonInput, Segments, Select, useFields } from "../../ui/fields";
import { useTenantNames } from "../../ui/filters";
import { Form } from "../../ui/form";
import { Time } from "../../ui/layout";
import type { Column } from "../../ui/table";

type Line = Pick<Schema<"freeze">, "freeze">;

const SCOPES = { cluster: "Cluster", tenant: "Tenant", fleet: "All clusters" } as const;

export const freezeColumns = (): Column<Line>[] => [
  { label: t("Reason"), wrap: true, text: ({ freeze }) => freeze.reason },
  { label: t("Begins"), view: ({ freeze }) => <Time at={freeze.begins_at} /> },
  { label: t("Ends"), view: ({ freeze }) => <Time at={freeze.expires_at} /> },
  {
    label: t("Person"),
    minor: true,
    view: ({ freeze }) => (
      <>
        {freeze.by} {freeze.by_platform && <span class="tag">{t("Platform")}</span>}
      </>
    ),
  },
];

/** A tenant cannot lift a freeze of the platform. */
export const liftButton = ({ freeze }: Line) =>
  !(freeze.by_platform && session.value?.tenant) && (
    <ConfirmButton
      label={t("Lift freeze")}
      subject={freeze.reason}
      route="lift_freeze"
      params={{ freeze: freeze.id }}
      body={(reason) => ({ reason })}
      consequence={t("The freeze ends now for all clusters that it covers, and campaigns that wait for it go on.")}
    />
  );

const instant = (local: string) => (local ? new Date(local).toISOString() : undefined);

function FreezeForm(given: { cluster?: string; tenant?: string }) {
  const tenants = useTenantNames();
  const [{ scope, cluster, tenant, begins_at, expires_at, reason }, bind] = useFields({
    scope: (given.cluster ? "cluster" : "tenant") as keyof typeof SCOPES,
    cluster: given.cluster ?? "",
    tenant: given.tenant || tenants[0] || "",
    begins_at: "",
    expires_at: "",
    reason: "",
  });
  const owner = { cluster: { cluster }, tenant: { tenant }, fleet: { fleet: true } }[scope];
  const declare = () =>
    send("declare_freeze", {}, { ...owner, begins_at: instant(begins_at), expires_at: instant(expires_at), reason });
  const scopes = optionsOf(SCOPES).filter(([one]) => one !== "fleet" || !session.value?.tenant);
  return (
    <Form action={t("Declare freeze")} onSubmit={declare}>
      <p>{t("In a freeze, campaigns wait and most changes are refused. Healing goes on.")}</p>
      <Segments label={t("Applies to")} options={scopes} {...bind("scope")} />
      {scope === "cluster" && <Input label={t("Cluster name")} required {...bind("cluster")} />}
      {scope === "tenant" && <Select label={t("Tenant")} options={tenants} {...bind("tenant")} />}
      <div class="field-row">
        <Input type="datetime-local" label={t("Begins")} hint={t("Leave empty to begin at once.")} {...bind("begins_at")} />
        <Input type="datetime-local" label={t("Ends")} hint={t("At most 90 days.")} required {...bind("expires_at")} />
      </div>
      <ReasonInput required {...bind("reason")} />
    </Form>
  );
}

export const FreezeButton = (props: { cluster?: string; tenant?: string }) => (
  <DialogButton label={t("Declare freeze")} needs="declare_freeze">
    <FreezeForm {...props} />
  </DialogButton>
);
