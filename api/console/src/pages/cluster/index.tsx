// One cluster: its heading, the open/close switch, and its tabs.
import type { FunctionComponent } from "preact";
import { may } from "../../api/access";
import { useQuery } from "../../api/query";
import type { Route } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { Loaded } from "../../ui/feedback";
import { currentTab, NotFound, PageHead, Tabs, type Tab } from "../../ui/layout";
import { lazy } from "../../ui/lazy";
import { clusterState, Protected, State, stateText, Status } from "../../ui/status";
import { Since } from "../../ui/table";
import { OpenSwitch } from "../change/life_cycle";
import { Usage } from "../cost/usage";
import { Log } from "../log";
import { Bill } from "./bill";
import { isReleased, isSetAside, phaseOf, type ClusterProps } from "./model";
import { NodeLogs } from "./node_logs";
import { Overview } from "./overview";
import { Shards } from "./shards";
import { Timeline } from "./timeline";

const Cost = ({ name }: { name: string }) => (
  <>
    <Bill name={name} />
    <Usage cluster={name} />
  </>
);

const TABS: (Tab & { needs: Route; View: FunctionComponent<ClusterProps & { part?: string }> })[] = [
  { id: "overview", label: "Overview", group: "Watch", needs: "get_cluster", View: Overview },
  { id: "timeline", label: "Timeline", group: "Watch", needs: "get_timeline", View: Timeline },
  {
    id: "metrics",
    label: "Metrics",
    group: "Watch",
    needs: "get_signals",
    View: lazy(() => import("../monitoring/metrics")),
  },
  {
    id: "advice",
    label: "Advice",
    group: "Watch",
    needs: "get_advice",
    View: lazy(() => import("../monitoring/advice")),
  },
  {
    id: "queries",
    label: "Queries",
    group: "Watch",
    needs: "list_queries",
    View: lazy(() => import("../monitoring/queries")),
  },
  { id: "nodes", label: "Node logs", group: "Watch", needs: "node_log", View: NodeLogs },
  { id: "search", label: "Search", group: "Contents", needs: "list_shards", View: lazy(() => import("../search")) },
  {
    id: "indices",
    label: "Indices",
    group: "Contents",
    needs: "list_shards",
    View: lazy(() => import("../data/indices")),
  },
  { id: "shards", label: "Shards", group: "Contents", needs: "list_shards", View: Shards },
  {
    id: "lifecycle",
    label: "Lifecycle",
    group: "Contents",
    needs: "get_lifecycle",
    View: lazy(() => import("../data/lifecycle")),
  },
  {
    id: "templates",
    label: "Templates",
    group: "Contents",
    needs: "get_content",
    View: lazy(() => import("../data/content")),
  },
  {
    id: "snapshots",
    label: "Snapshots",
    group: "Contents",
    needs: "list_snapshots",
    View: lazy(() => import("../data/snapshots")),
  },
  { id: "change", label: "Change", group: "Manage", needs: "scale_cluster", View: lazy(() => import("../change")) },
  {
    id: "autoscaling",
    label: "Autoscaling",
    group: "Manage",
    needs: "get_autoscaling",
    View: lazy(() => import("../monitoring/autoscaling")),
  },
  {
    id: "calendar",
    label: "Calendar",
    group: "Manage",
    needs: "list_calendars",
    View: lazy(() => import("../calendar/of_cluster")),
  },
  { id: "security", label: "Security", group: "Manage", needs: "get_security", View: lazy(() => import("./security")) },
  {
    id: "cost",
    label: "Cost",
    group: "Records",
    needs: "get_costs",
    View: ({ cluster }) => <Cost name={cluster.name} />,
  },
  {
    id: "log",
    label: "Audit",
    group: "Records",
    needs: "list_audit",
    View: ({ cluster }) => <Log cluster={cluster.name} />,
  },
];

export default function ClusterPage({ name, tab, part }: { name: string; tab?: string; part?: string }) {
  const query = useQuery("get_cluster", { cluster: name });
  const { data: cluster, today } = query;
  const hidden =
    cluster && (isReleased(cluster) || cluster.deleted)
      ? [
          "advice",
          "queries",
          "search",
          "indices",
          "shards",
          "lifecycle",
          "templates",
          "snapshots",
          "security",
          "autoscaling",
        ]
      : [];
  const tabs = TABS.filter(({ id, needs }) => may(needs) && !hidden.includes(id));
  // Whoever may not change the cluster, or has just gone to the past, sees its overview.
  const current = currentTab(tabs, tab === "change" && !may("scale_cluster") ? undefined : tab);
  const [state, stateToday] = [cluster, today].map((one) => one && clusterState(phaseOf(one), one.health?.status));
  return (
    <>
      <PageHead
        title={name}
        above={
          <>
            <a href={href("/clusters")}>{t("Clusters")}</a>
            {cluster && <a href={href("/clusters", { tenant: cluster.tenant })}>{t("Tenant {tenant}", cluster)}</a>}
          </>
        }
        status={
          state && (
            <>
              {/* Its health is no longer asked for. */}
              {cluster && isSetAside(cluster) ? <Status tone="bad">{t("Set aside")}</Status> : <State of={state} />}
              <Since then={stateText(state)} today={stateToday && stateText(stateToday)} />
              {cluster?.is_protected && <Protected />}
            </>
          )
        }
      >
        {cluster && <OpenSwitch cluster={cluster} />}
        {cluster && phaseOf(cluster) === "deleted" && may("undelete_cluster") && tab !== "change" && (
          <a class="button primary" href={href(`/clusters/${name}/change/undelete`)}>
            {t("Undelete")}
          </a>
        )}
      </PageHead>
      {may("get_cluster") ? (
        <>
          <Tabs label={t("Cluster")} base={`/clusters/${name}`} tabs={tabs} current={current?.id} />
          <Loaded query={query}>
            {(cluster) => (current ? <current.View cluster={cluster} today={today} part={part} /> : <NotFound />)}
          </Loaded>
        </>
      ) : (
        <Cost name={name} />
      )}
    </>
  );
}
