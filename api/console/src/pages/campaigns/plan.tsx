// What was asked of a campaign, by whom and why.
import type { Campaign } from "../../api/types";
import { t } from "../../i18n";
import { list } from "../../i18n/format";
import { Time } from "../../ui/layout";
import { Facts, type Column } from "../../ui/table";
import { CampaignLink } from "./link";

const NAMES_SHOWN = 5;

function selectionText({ plan }: Campaign): string {
  const { clusters = [], tenants = [], labels = [], engine, version } = plan?.selector ?? {};
  const { agents = [], attributes = [] } = plan?.agents ?? {};
  const names = [...clusters, ...agents];
  const parts = [
    ...names.slice(0, NAMES_SHOWN),
    names.length > NAMES_SHOWN ? t("and {count} more", { count: names.length - NAMES_SHOWN }) : "",
    ...tenants.map((tenant) => t("Tenant {tenant}", { tenant })),
    ...[...labels, ...attributes].map(({ key, value }) => (value ? `${key}=${value}` : key)),
    engine,
    version,
  ];
  return parts.some(Boolean) ? list(parts) : t("All");
}

export function Plan({ campaign, person }: { campaign: Campaign; person?: string }) {
  const undoes = campaign.plan?.undoes;
  const facts: Column<Campaign>[] = [
    undoes
      ? { label: t("Undoes"), view: () => <CampaignLink id={undoes} /> }
      : { label: t("Selection"), text: selectionText },
    { label: t("Person"), text: (one) => person || one.requested_by },
    { label: t("Time"), view: (one) => <Time at={one.requested_at} /> },
    { label: t("Reason"), text: (one) => one.reason },
    {
      label: t("Details"),
      view: ({ plan }) => (
        <details>
          <summary>JSON</summary>
          <pre>{JSON.stringify(plan, null, 2)}</pre>
        </details>
      ),
    },
  ];
  return <Facts of={campaign} facts={facts} />;
}
