// Everything that differs between the chosen moment and now, field by field.
import { useQuery } from "../api/query";
import { labelOf, t, type Label } from "../i18n";
import { NONE } from "../i18n/format";
import { moment, param } from "../router";
import { Loaded, Notice } from "../ui/feedback";
import { TenantFilter, TextFilter } from "../ui/filters";
import { PageHead } from "../ui/layout";
import { Table } from "../ui/table";

const OBJECTS: Record<string, Label> = {
  cluster: "Cluster",
  operation: "Operation",
  campaign: "Campaign",
  tenant: "Tenant",
  token: "Token",
  price_list: "Price list",
  sink: "Sink",
  account: "Account",
  person: "Account",
  fleet: "Platform",
};
const CHANGES = { added: "Added", removed: "Removed", changed: "Changed" } as const;

function Value({ of }: { of: unknown }) {
  if (of === undefined || of === null || of === "") return <>{NONE}</>;
  if (typeof of !== "object") return <code>{String(of)}</code>;
  return (
    <details>
      <summary>{t("Details")}</summary>
      <pre>{JSON.stringify(of, null, 2)}</pre>
    </details>
  );
}

export default function DifferencesPage() {
  const query = useQuery(
    "get_diff",
    { from: moment.value, tenant: param("tenant"), cluster: param("cluster") },
    { ignoreEvents: true },
  );
  return (
    <>
      <PageHead title={t("Differences since then")} />
      <div class="filters">
        <TextFilter name="cluster" label={t("Cluster")} />
        <TenantFilter />
      </div>
      <Loaded query={query}>
        {({ items, truncated }) => (
          <>
            {truncated && <Notice>{t("There are more differences. Choose a tenant or cluster to see them.")}</Notice>}
            <Table
              label={t("Differences since then")}
              rows={items}
              id={(item) => [item.object, item.name, item.path].join()}
              empty={t("Nothing has changed since.")}
              columns={[
                { label: t("Object"), text: (item) => `${labelOf(OBJECTS, item.object)} ${item.name ?? ""}` },
                { label: t("Change"), text: (item) => t(CHANGES[item.change]) },
                { label: t("Field"), wrap: true, view: (item) => <Value of={item.path} /> },
                { label: t("Then"), wrap: true, view: (item) => <Value of={item.before} /> },
                { label: t("Now"), wrap: true, view: (item) => <Value of={item.after} /> },
              ]}
            />
          </>
        )}
      </Loaded>
    </>
  );
}
