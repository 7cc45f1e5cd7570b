// The versions that clusters run, and which of them their makers no longer fix.
import { may } from "../../api/access";
import { engineTitle, numberOf } from "../../api/engines";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { number, utcDate } from "../../i18n/format";
import { href, param } from "../../router";
import { TenantFilter } from "../../ui/filters";
import { PagedTable } from "../../ui/paged_table";
import { Status } from "../../ui/status";
import type { Column } from "../../ui/table";

type Use = Schema<"version_use">;

function endText({ is_end_of_life, end_of_life }: Use): string {
  if (!end_of_life) return is_end_of_life ? t("Reached") : t("Not announced");
  const date = utcDate(end_of_life);
  return is_end_of_life ? t("Reached on {date}", { date }) : t("Maintained until {date}", { date });
}

const columns = (): Column<Use>[] => [
  {
    label: t("Version"),
    view: ({ version }) => (
      <a class="name" href={href("/clusters", { version, tenant: param("tenant") })}>
        {engineTitle(version)}
      </a>
    ),
  },
  {
    label: t("End of life"),
    text: endText,
    view: (use) => <Status tone={use.is_end_of_life ? "bad" : "good"}>{endText(use)}</Status>,
  },
  { label: t("Clusters"), numeric: true, text: (use) => number(use.clusters) },
  { label: t("Nodes"), numeric: true, minor: true, text: (use) => number(use.nodes) },
  { label: t("Tenants"), numeric: true, minor: true, text: (use) => number(use.tenants) },
];

const upgradeLink = ({ engine, version }: Use) => (
  <a class="button" href={href("/campaigns/new", { engine, version: numberOf(version), tenant: param("tenant") })}>
    {t("Upgrade these clusters")}
  </a>
);

export function Versions() {
  const query = useQuery("list_versions", { tenant: param("tenant") });
  return (
    <>
      <div class="filters">
        <TenantFilter />
      </div>
      <div class="stack tight">
        <PagedTable
          query={query}
          label={t("Versions")}
          columns={columns()}
          id={({ version }) => version}
          actions={may("start_campaign") ? upgradeLink : undefined}
          empty={t("No clusters yet")}
        />
        <p class="quiet">
          {t("After its end of life a version gets no more fixes. A cluster in an upgrade counts for both versions.")}
        </p>
      </div>
    </>
  );
}
