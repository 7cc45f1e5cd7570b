import type { FunctionComponent } from "preact";
import { may } from "../../api/access";
import type { Route } from "../../api/types";
import { t } from "../../i18n";
import { currentTab, NotFound, PageHead, Tabs, type Tab } from "../../ui/layout";
import { Agents } from "./agents";
import { Backups } from "./backups";
import { Doctor } from "./doctor";
import { People } from "./people";
import { PriceLists } from "./price_lists";
import { Quotas } from "./quotas";
import { Reservations } from "./reservations";
import { Retention } from "./retention";
import { Sinks } from "./sinks";
import { Tenants } from "./tenants";
import { Tokens } from "./tokens";

const TABS: (Tab & { needs: Route; View: FunctionComponent })[] = [
  { id: "tenants", label: "Tenants", needs: "list_tenants", View: Tenants },
  { id: "quotas", label: "Quotas", needs: "get_quota", View: Quotas },
  { id: "retention", label: "Retention", needs: "get_retention", View: Retention },
  { id: "prices", label: "Price lists", needs: "list_price_lists", View: PriceLists },
  { id: "people", label: "People", needs: "list_people", View: People },
  { id: "tokens", label: "Tokens", needs: "list_tokens", View: () => <Tokens /> },
  { id: "agents", label: "Agents", needs: "list_agents", View: Agents },
  { id: "reservations", label: "Reservations", needs: "get_ledger", View: Reservations },
  { id: "sinks", label: "Sinks", needs: "list_sinks", View: Sinks },
  { id: "backups", label: "Backups", needs: "list_backups", View: Backups },
  { id: "doctor", label: "Doctor", needs: "list_findings", View: Doctor },
];

export default function AdminPage({ tab }: { tab?: string }) {
  const tabs = TABS.filter(({ needs }) => may(needs));
  const current = currentTab(tabs, tab);
  return (
    <>
      <PageHead title={t("Administration")} />
      <Tabs label={t("Administration")} base="/admin" tabs={tabs} current={current?.id} />
      {current ? <current.View /> : <NotFound />}
    </>
  );
}
