// One cluster: its heading, the open/close switch, and its tabs.
import { may } from "../../api/access";
import { useQuery } from "../../api/query";
import { t } from "../../i18n";
import { href } from "../../router";
import { Loaded } from "../../ui/feedback";
import { NotFound, PageHead, Tabs } from "../../ui/layout";
import { clusterState, Protected, State, stateText, Status } from "../../ui/status";
import { Since } from "../../ui/table";
import { abilitiesOf, ClusterAbilities, useCatalogue, usePlatforms, type Abilities } from "../change/catalogue";
import { OpenSwitch } from "../change/restart";
import { isSetAside, phaseOf, type ClusterProps } from "./model";
import { Cost, pagesOf, resolve, tabOf } from "./pages";

function Pages({ can, tab, part, ...props }: ClusterProps & { can: Abilities; tab?: string; part?: string }) {
  const base = `/clusters/${props.cluster.name}`;
  const pages = pagesOf(props.cluster, can);
  const [id, section] = resolve(props.cluster, tab, part);
  // A link to a page that this cluster is not offered leads to its tab, or else to the overview.
  const home = tabOf(id);
  const current = home
    ? (pages.find((page) => page.id === id) ?? pages.find((page) => page.tab === home) ?? pages[0])
    : undefined;
  const siblings = pages.filter((page) => page.tab === current?.tab);
  const tabs = pages.filter((page, at) => page.tab !== pages[at - 1]?.tab).map(({ id, tab }) => ({ id, label: tab }));
  return (
    <ClusterAbilities.Provider value={can}>
      <Tabs label={t("Cluster")} base={base} tabs={tabs} current={siblings[0]?.id} />
      {current && siblings.length > 1 && (
        <Tabs class="menu" label={t(current.tab)} base={base} tabs={siblings} current={current.id} />
      )}
      {current ? <current.View {...props} part={section} /> : <NotFound />}
    </ClusterAbilities.Provider>
  );
}

export default function ClusterPage({ name, tab, part }: { name: string; tab?: string; part?: string }) {
  const query = useQuery("get_cluster", { cluster: name });
  const { data: cluster, today } = query;
  const [catalogue, platforms] = [useCatalogue(), usePlatforms()];
  const can = abilitiesOf(cluster, catalogue.data, platforms.data?.items);
  const isKnown = [catalogue, platforms].every(({ data, loading }) => data || !loading);
  const [state, stateToday] = [cluster, today].map((one) => one && clusterState(one.status, one.health?.status));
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
        {cluster && phaseOf(cluster) === "deleted" && may("undelete_cluster") && part !== "undelete" && (
          <a class="button primary" href={href(`/clusters/${name}/change/undelete`)}>
            {t("Undelete")}
          </a>
        )}
      </PageHead>
      {may("get_cluster") ? (
        <Loaded query={isKnown ? query : { loading: true }}>
          {(cluster) => <Pages cluster={cluster} today={today} can={can} tab={tab} part={part} />}
        </Loaded>
      ) : (
        <Cost cluster={{ name }} />
      )}
    </>
  );
}
