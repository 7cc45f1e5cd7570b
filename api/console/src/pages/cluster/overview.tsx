import { engineTitle } from "../../api/engines";
import { useObservation, useQuery } from "../../api/query";
import type { Cluster, Schema } from "../../api/types";
import { t } from "../../i18n";
import { bytes, duration, list } from "../../i18n/format";
import { href } from "../../router";
import { Section, Time } from "../../ui/layout";
import { Said } from "../../ui/sentences";
import { Facts, type Column } from "../../ui/table";
import { EditLink } from "../configuration/link";
import { KeptData } from "../kept/table";
import Alerts, { Silences } from "../monitoring/alerts";
import { ClusterConditions } from "../monitoring/conditions";
import { Decision } from "../monitoring/decision";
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
import { OldNodes } from "./old_nodes";

/** What is wrong is for the conditions to say. */
function stateSentence(cluster: Cluster): string | undefined {
  const phase = phaseOf(cluster);
  if (phase === "suspended") return t("The cluster is closed. Its data and resources are kept.");
  if (phase === "deleting") return t("The cluster is being deleted.");
  if (cluster.following?.stage === "released")
    return t("The cluster is released: it has no data and is only an address of {source}.", cluster.following);
  if (phase === "running" && cluster.health?.status === "green" && !isSetAside(cluster))
    return t("Every shard has all its copies.");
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

function Summary({ cluster, today, dataBytes }: ClusterProps & { dataBytes?: number }) {
  const facts: Column<Cluster>[] = [
    { label: t("Version"), text: ({ spec }) => engineTitle(spec?.version) },
    { label: t("Runs on"), text: ({ spec }) => (spec?.outside ? "outside" : (spec?.platform ?? "mesos")) },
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
    <Section
      title={t("Summary")}
      actions={!cluster.deleted && <a href={href(`/clusters/${cluster.name}/snapshots`)}>{t("Snapshots")}</a>}
    >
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
              <EditLink {...props} section="nodes" label={t("Scale")} />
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
  const state = stateSentence(props.cluster);
  const alerts = useQuery("list_alerts", { cluster: name });
  const scalers = useQuery("get_autoscaling", { cluster: name });
  const operations = [active_operation, ...side_operations, ...queued_operations].filter(Boolean);
  return (
    <>
      <div class="stack">
        {state && (
          <p class="lead" role="status">
            {state}
          </p>
        )}
        <ClusterConditions {...props} />
        {operations.map((id) => (
          <OperationLine key={id} id={id} />
        ))}
        {operations.length === 0 && props.cluster.doing?.map((text) => <Said text={text} />)}
        {scalers.data?.items
          .filter(({ can_accept }) => can_accept)
          .map((scaler) => (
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
      <OldNodes {...props} />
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
