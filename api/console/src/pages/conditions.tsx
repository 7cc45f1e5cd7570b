// All conditions that the reader may see, page by page.
import { useQuery } from "../api/query";
import { t } from "../i18n";
import { param } from "../router";
import { Conditions } from "../ui/conditions";
import { Empty, Loaded } from "../ui/feedback";
import { TenantFilter } from "../ui/filters";
import { PageHead } from "../ui/layout";
import { pageCursor, Pager } from "../ui/pager";

export default function ConditionsPage() {
  const query = useQuery("list_conditions", {
    severity: "warning",
    tenant: param("tenant"),
    cursor: pageCursor(),
    limit: 50,
  });
  return (
    <>
      <PageHead title={t("Needs attention")}>
        <TenantFilter />
      </PageHead>
      <Loaded query={query}>
        {({ items }) =>
          items.length > 0 ? <Conditions named items={items} /> : <Empty title={t("Nothing needs attention.")} />
        }
      </Loaded>
      <Pager next={query.data?.next_cursor} />
    </>
  );
}
