import { may } from "../../api/access";
import { engineTitle } from "../../api/engines";
import { useObservation, useQuery } from "../../api/query";
import type { Cluster, Schema } from "../../api/types";
import { t } from "../../i18n";
import { bytes, duration, list, time } from "../../i18n/format";
import { href } from "../../router";
import { Notice } from "../../ui/feedback";
import { Section, Time } from "../../ui/layout";
import { Said } from "../../ui/sentences";
import { Facts, type Column } from "../../ui/table";
import { KeptData } from "../kept/table";
import Alerts, { Silences } from "../monitoring/alerts";
import { Decision, isOpen } from "../monitoring/decision";
import { Holds } from "../operations/holds";
import { OperationLine } from "../operations/progress";
import { Bill } from "./bill";
import { Companions } from "./companions";
import { Connection } from "./connection";
import { Following } from "./following";
import {
  elasticsearchGroups,
  elasticsearchNodes,
  groupsOf,
  isReleased,
  isSetAside,
  phaseOf,
  type ClusterProps,
} from "./model";
import { Nodes } from "./nodes";

function healthSentence(cluster: Cluster): string {
  const { health, bootstrapped, following, deleted } = cluster;
  const phase = phaseOf(cluster);
  if (isSetAside(cluster)) return t("The cluster is set aside: its nodes stay as they are, and nothing heals them.");
  if (phase === "suspended") return t("The cluster is closed. Its data and resources are kept.");
  if (phase === "deleted")
    return t("The cluster is deleted. It can be undeleted until {time}.", { time: time(deleted?.until_at) });
  if (phase === "deleting") return t("The cluster is being deleted.");
  if (following?.stage === "released")
    return t("The cluster is released: it has no data and is only an address of {source}.", following);
  if (!bootstrapped) return t("The cluster is starting for the first time.");
  switch (health?.status) {
    case "green":
      return t("The cluster is healthy: every shard has all its copies.");
    case "yellow":
      return t("All data is available, but {count} {replica is|replicas are} missing.", {
        count: health.unassigned_shards + health.initializing_shards,
      });
    case "red":
      return t("Some data is unavailable: a primary shard is missing.");
    default:
      return t("The cluster does not respond.");
  }
}

function nodeCount(cluster: Cluster): string {
  const wanted = elasticsearchGroups(cluster).reduce((sum, group) => sum + group.count, 0);
  return `${elasticsearchNodes(cluster).filter((node) => node.task?.joined).length} / ${wanted}`;
}

function policyText(policies?: Schema<"model.Policies">): string {
  const { replicas_min, shards_per_node_max, snapshots, correct } = policies ?? {};
  return list([
    replicas_min ? t("at least {count} {replica|replicas}", { count: replicas_min }) : "",
    shards_per_node_max ? t("at most {count} shards per node", { count: shards_per_node_max }) : "",
    snapshots && t("a snapshot every {interval}", { interval: duration(snapshots.every_s * 1000) }),
    correct ? t("corrected automatically") : "",
  ]);
}

/** What is not as it should be stands out, and leads to how it came about. */
function Health({ cluster }: ClusterProps) {
  const status = cluster.health?.status;
  const serves = cluster.phase === "running" && cluster.bootstrapped && !isReleased(cluster);
  return (
    <div role="status">
      {serves && status !== "green" ? (
        <Notice tone={status === "yellow" ? "warn" : "bad"}>
          <div class="row spread">
            <p class="lead">{healthSentence(cluster)}</p>
            <a href={href(`/clusters/${cluster.name}/timeline`)}>{t("See what happened")}</a>
          </div>
        </Notice>
      ) : (
        <p class="lead">{healthSentence(cluster)}</p>
      )}
    </div>
  );
}

function Summary({ cluster, today, dataBytes }: ClusterProps & { dataBytes?: number }) {
  const facts: Column<Cluster>[] = [
    { label: t("Version"), text: ({ spec }) => engineTitle(spec?.version) },
    { label: t("Runs on"), text: ({ spec }) => spec?.platform ?? "mesos" },
    { label: t("Nodes"), text: nodeCount },
    {
      label: t("Shards"),
      text: ({ health, deleted }) =>
        !health || deleted
          ? undefined
          : t("{active} active, {missing} missing", {
              active: health.active_shards,
              missing: health.unassigned_shards,
            }),
    },
    { label: t("Data"), view: () => bytes(dataBytes) },
    { label: t("Created"), view: ({ created_at }) => <Time at={created_at} /> },
    { label: t("Labels"), text: ({ labels }) => list(labels.map(({ key, value }) => `${key}=${value}`)) },
  ];
  return (
    <Section title={t("Summary")}>
      <Facts of={cluster} today={today} facts={facts} />
    </Section>
  );
}

function Configuration({ cluster, today }: ClusterProps) {
  const inherited = useQuery("get_tenant_policies", { tenant: cluster.tenant }, { ignoreEvents: true });
  const facts: Column<Cluster>[] = [
    { label: t("Plugins"), text: ({ spec }) => list(spec?.plugins.map(({ name }) => name)) },
    {
      label: t("Policies"),
      text: (one) => policyText(one.spec?.policies ?? (one === today ? inherited.today : inherited.data)?.policies),
    },
    {
      label: t("Node settings"),
      text: (one) =>
        list(
          groupsOf(one).flatMap(({ name, settings }) => settings.map(({ key, value }) => `${name}: ${key}=${value}`)),
        ),
    },
  ];
  return (
    <Section title={t("Configuration")}>
      <Facts of={cluster} today={today} facts={facts} none={t("No plugins, policies or node settings.")} />
    </Section>
  );
}

/** What a deleted cluster does not have. */
function Parts(props: ClusterProps) {
  const { name, phase, health } = props.cluster;
  const released = isReleased(props.cluster);
  const silent = phase !== "running" || (health?.status ?? "unknown") === "unknown";
  const seen = useObservation(
    "list_shards",
    { cluster: name, limit: 1 },
    { skip: silent || released, ignoreEvents: true },
  );
  const shards = silent ? undefined : seen.data;
  return (
    <>
      <div class="columns">
        {released ? <Companions {...props} /> : <Summary {...props} dataBytes={shards?.data_bytes} />}
        <Connection {...props} />
      </div>
      <Section
        title={t("Nodes")}
        actions={
          !released && (
            <>
              <a href={href(`/clusters/${name}/metrics`)}>{t("Dashboard")}</a>
              {may("scale_cluster") && (
                <a class="button" href={href(`/clusters/${name}/change/scale`)}>
                  {t("Scale")}
                </a>
              )}
            </>
          )
        }
      >
        <Nodes {...props} master={shards?.master} />
      </Section>
      {!released && (
        <div class="columns">
          <Companions {...props} />
          <Configuration {...props} />
        </div>
      )}
    </>
  );
}

export function Overview(props: ClusterProps) {
  const { name, active_operation, side_operations, queued_operations } = props.cluster;
  const why = useQuery("why_cluster", { cluster: name }, { everyMs: 5000 });
  const alerts = useQuery("list_alerts", { cluster: name });
  const scalers = useQuery("get_autoscaling", { cluster: name });
  const operations = [active_operation, ...side_operations, ...queued_operations].filter(Boolean);
  return (
    <>
      <div class="stack">
        <Health {...props} />
        {operations.map((id) => (
          <OperationLine key={id} id={id} />
        ))}
        {operations.length === 0 && props.cluster.doing?.map((text) => <Said text={text} />)}
        <Holds why={why.data} cluster={name} operation={active_operation} />
        {scalers.data?.items.filter(isOpen).map((scaler) => (
          <Decision key={scaler.decision_seq} cluster={props.cluster} scaler={scaler} />
        ))}
      </div>
      {alerts.data && (
        <>
          <Alerts ofOneCluster alerts={alerts.data} today={alerts.today} />
          <Silences ofOneCluster alerts={alerts.data} today={alerts.today} />
        </>
      )}
      <Following {...props} />
      <KeptData {...props} />
      {props.cluster.deleted ? (
        <div class="columns">
          <Summary {...props} />
          <Configuration {...props} />
        </div>
      ) : (
        <Parts {...props} />
      )}
      <Bill name={name} />
    </>
  );
}
