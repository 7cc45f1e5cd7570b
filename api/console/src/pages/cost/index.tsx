import type { FunctionComponent } from "preact";
import { t } from "../../i18n";
import { currentTab, NotFound, PageHead, Tabs, type Tab } from "../../ui/layout";
import { Bills } from "./bills";
import { Budgets } from "./budgets";
import { ExportsPage } from "./exports";
import { Invoices } from "./invoices";
import { Terms } from "./terms";
import { Usage } from "./usage";

const TABS: (Tab & { View: FunctionComponent })[] = [
  { id: "usage", label: "Usage", View: () => <Usage /> },
  { id: "budgets", label: "Budgets", View: Budgets },
  { id: "bills", label: "Monthly charges", View: Bills },
  { id: "invoices", label: "Invoices", View: Invoices },
  { id: "terms", label: "Billing terms", View: Terms },
  { id: "exports", label: "Exports", View: ExportsPage },
];

export default function CostPage({ tab }: { tab?: string }) {
  const current = currentTab(TABS, tab);
  return (
    <>
      <PageHead title={t("Use and cost")} />
      <Tabs label={t("Cost")} base="/cost" tabs={TABS} current={current?.id} />
      {current ? <current.View /> : <NotFound />}
    </>
  );
}
