// What is kept for all clusters.
import { useQuery } from "../../api/query";
import { t } from "../../i18n";
import { href, param } from "../../router";
import { TenantFilter, TextFilter } from "../../ui/filters";
import { PageHead } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { keptHint, keptTable } from "./table";

export default function KeptPage() {
  const query = useQuery("list_fleet_kept", {
    tenant: param("tenant"),
    text: param("text"),
    cursor: pageCursor(),
    limit: 50,
  });
  return (
    <>
      <PageHead title={t("Kept data")} above={<a href={href("/clusters")}>{t("Clusters")}</a>} />
      <div class="kept stack">
        <p class="quiet">{keptHint()}</p>
        <div class="filters">
          <TextFilter name="text" label={t("Search")} placeholder={t("Cluster name")} />
          <TenantFilter />
        </div>
        <PagedTable query={query} {...keptTable(false)} />
      </div>
    </>
  );
}
