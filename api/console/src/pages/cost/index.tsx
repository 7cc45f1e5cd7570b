import type { FunctionComponent } from "preact";
import { t } from "../../i18n";
import { currentTab, NotFound, PageHead, Tabs, type Tab } from "../../ui/layout";
import { Bills } from "./bills";
import { Budgets } from "./budgets";
import { Invoices } from "./invoices";
import { Usage } from "./usage";

const TABS: (Tab & { View: FunctionComponent })[] = [
  { id: "usage", label: "Usage", View: () => <Usage /> },
  { id: "budgets", label: "Budgets", View: Budgets },
  { id: "bills", label: "Monthly charges", View: Bills },
  { id: "invoices", label: "Invoices", View: Invoices },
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
