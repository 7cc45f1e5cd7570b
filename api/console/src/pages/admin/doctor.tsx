import { useObservation } from "../../api/query";
import type { Item } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { Said } from "../../ui/sentences";
import type { Column } from "../../ui/table";

const columns = (): Column<Item<"list_findings">>[] => [
  {
    label: t("Concerns"),
    view: ({ cluster }) =>
      cluster ? (
        <a class="name" href={href(`/clusters/${cluster}`)}>
          {cluster}
        </a>
      ) : (
        t("The installation")
      ),
  },
  {
    label: t("Problem and remedy"),
    wrap: true,
    view: ({ problem, remedy }) => (
      <>
        <Said text={problem} />
        <Said class="quiet small" text={remedy} />
      </>
    ),
  },
];

export function Doctor() {
  const query = useObservation("list_findings", { cursor: pageCursor(), limit: 50 });
  return (
    <Section title={t("Doctor")} hint={t("What is unsafe in this installation, and what to do about it.")}>
      <PagedTable
        query={query}
        label={t("Doctor")}
        columns={columns()}
        id={(finding) => [finding.cluster, finding.problem].join()}
        empty={t("Nothing was found.")}
      />
    </Section>
  );
}
