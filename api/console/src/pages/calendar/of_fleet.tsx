// The windows of a tenant, and the freezes of clusters, tenants and the fleet.
import { may } from "../../api/access";
import { send, session } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { href, param } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Loaded } from "../../ui/feedback";
import { TenantFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { FreezeButton, freezeColumns, liftButton } from "./freezes";
import { WindowList, WindowsForm } from "./windows";

function TenantWindows({ tenant }: { tenant: string }) {
  const query = useQuery("get_tenant_windows", { tenant }, { skip: !tenant });
  return (
    <Section
      title={t("Maintenance windows")}
      hint={t(
        "When campaigns and automatic restarts may change the tenant's clusters that have no windows of their own.",
      )}
      actions={
        tenant &&
        query.data && (
          <DialogButton label={t("Edit windows")} title={`${t("Edit windows")} · ${tenant}`} needs="set_tenant_windows">
            <WindowsForm
              windows={query.data}
              hint={t("Without windows, any time will do.")}
              save={(body) => send("set_tenant_windows", { tenant }, body)}
            />
          </DialogButton>
        )
      }
    >
      {tenant ? (
        <Loaded query={query}>{(windows) => <WindowList windows={windows} />}</Loaded>
      ) : (
        <p class="panel padded quiet">{t("Choose a tenant to see its windows.")}</p>
      )}
    </Section>
  );
}

function scopeOf({ tenant, cluster }: Schema<"freeze">) {
  if (cluster)
    return (
      <a class="name" href={href(`/clusters/${cluster}/calendar`)}>
        {cluster}
      </a>
    );
  return <strong>{tenant ? t("Tenant {tenant}", { tenant }) : t("All clusters")}</strong>;
}

export function FleetCalendar() {
  const tenant = session.value?.tenant || param("tenant");
  const freezes = useQuery("list_freezes", { tenant, cursor: pageCursor(), limit: 50 });
  return (
    <>
      <div class="filters">
        <TenantFilter />
      </div>
      <TenantWindows key={tenant} tenant={tenant} />
      <Section title={t("Freezes")} actions={<FreezeButton tenant={tenant} />}>
        <PagedTable<Schema<"freeze">>
          query={freezes}
          label={t("Freezes")}
          columns={[{ label: t("Applies to"), view: scopeOf }, ...freezeColumns()]}
          id={({ freeze }) => freeze.id}
          actions={may("lift_freeze") ? liftButton : undefined}
          empty={t("No freezes.")}
        />
      </Section>
    </>
  );
}
