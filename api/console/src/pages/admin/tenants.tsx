import { may } from "../../api/access";
import { send } from "../../api/client";
import { useQuery } from "../../api/query";
import { t } from "../../i18n";
import { href } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { Input, useFields } from "../../ui/fields";
import { Form } from "../../ui/form";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";

function TenantForm() {
  const [values, bind] = useFields({ name: "" });
  return (
    <Form action={t("Create tenant")} onSubmit={() => send("create_tenant", {}, values)}>
      <Input label={t("Name")} hint={t("Lower-case letters, digits and hyphens.")} required {...bind("name")} />
    </Form>
  );
}

function Links({ tenant }: { tenant: string }) {
  return (
    <div class="row">
      <a href={href("/clusters", { tenant })}>{t("Clusters")}</a>
      {may("get_quota") && <a href={href("/admin/quotas", { tenant })}>{t("Quota")}</a>}
      {may("get_retention") && <a href={href("/admin/retention", { tenant })}>{t("Retention")}</a>}
      {may("list_freezes") && <a href={href("/campaigns/calendar", { tenant })}>{t("Calendar")}</a>}
      <a href={href("/cost", { tenant })}>{t("Cost")}</a>
      <a href={href("/log", { tenant })}>{t("Audit")}</a>
    </div>
  );
}

export function Tenants() {
  const query = useQuery("list_tenants", { cursor: pageCursor() });
  return (
    <Section
      title={t("Tenants")}
      hint={t("A tenant is a team or business line with its own clusters and bill.")}
      actions={
        <DialogButton class="primary" label={t("Create tenant")} needs="create_tenant">
          <TenantForm />
        </DialogButton>
      }
    >
      <PagedTable
        query={query}
        label={t("Tenants")}
        id={({ name }) => name}
        columns={[
          { label: t("Name"), view: ({ name }) => <strong>{name}</strong> },
          { label: t("Details"), view: ({ name }) => <Links tenant={name} /> },
        ]}
        actions={({ name }) => (
          <ConfirmButton
            label={t("Delete")}
            subject={name}
            irreversible
            route="delete_tenant"
            params={{ tenant: name }}
            body={(reason) => ({ reason })}
            consequence={t("Its tokens stop working at once. It must have no clusters and no quota.")}
          />
        )}
      />
    </Section>
  );
}
