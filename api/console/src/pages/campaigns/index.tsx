// The area for changes of many clusters: which of its pages an address shows.
import type { FunctionComponent } from "preact";
import { may } from "../../api/access";
import { t } from "../../i18n";
import { href } from "../../router";
import { currentTab, NotFound, PageHead, Tabs, type Tab } from "../../ui/layout";
import { FleetCalendar } from "../calendar/of_fleet";
import { CampaignPage } from "./campaign";
import { isCampaign } from "./link";
import { CampaignList } from "./list";
import { StartForAgents } from "./start_agents";
import { StartForClusters } from "./start_clusters";
import { UndoPage } from "./undo";
import { Versions } from "./versions";

const TABS: (Tab & { View: FunctionComponent })[] = [
  { id: "all", label: "Campaigns", View: CampaignList },
  { id: "versions", label: "Versions", View: Versions },
  { id: "calendar", label: "Calendar", View: FleetCalendar },
];

export default function CampaignsPage({ name, part }: { name?: string; part?: string }) {
  if (isCampaign(name))
    return part === "undo" && may("undo_campaign") ? <UndoPage id={name} /> : <CampaignPage id={name} />;
  if (name === "new" && may("start_campaign")) return <StartForClusters />;
  if (name === "agents" && may("reboot_agent")) return <StartForAgents />;
  const current = currentTab(TABS, name);
  if (!current) return <NotFound />;
  return (
    <>
      <PageHead
        title={t("Campaigns")}
        hint={t("One change for many clusters, in waves that stop when something gets worse.")}
      >
        {may("reboot_agent") && (
          <a class="button" href={href("/campaigns/agents")}>
            {t("Maintain agents")}
          </a>
        )}
        {may("start_campaign") && (
          <a class="button primary" href={href("/campaigns/new")}>
            {t("Start campaign")}
          </a>
        )}
      </PageHead>
      <Tabs label={t("Campaigns")} base="/campaigns" tabs={TABS} current={current.id} />
      <current.View />
    </>
  );
}
