// What several pages derive from a cluster.
import type { Cluster, ClusterNode, NodeGroup } from "../../api/types";
import type { Label } from "../../i18n";
import type { Tone } from "../../ui/status";

export interface ClusterProps {
  cluster: Cluster;
  /** Only in the past: the same cluster now. */
  today?: Cluster;
}

export const NODE_ROLES: Record<NodeGroup["roles"][number], Label> = {
  master: "master",
  data: "data",
  hot: "hot",
  warm: "warm",
  cold: "cold",
  coordinating: "coordinating",
  proxy: "proxy",
  kibana: "Kibana",
  companion: "companion",
};

export const groupsOf = (cluster: Cluster) => cluster.spec?.node_groups ?? [];

export const holdsData = ({ roles }: Pick<NodeGroup, "roles">) =>
  roles.some((role) => ["data", "hot", "warm", "cold"].includes(role));

export const isSecured = (cluster: Cluster) => cluster.spec?.security ?? false;

export const usersOf = (cluster: Cluster) => cluster.users?.items ?? [];

/** As the lists name it. In its own record, a deleted cluster that is still kept is suspended. */
export const phaseOf = ({ phase, deleted }: Cluster) => (deleted && phase === "suspended" ? "deleted" : phase);

/** The controller cannot plan it, so nothing heals or changes it. */
export const setsAside = (rule?: string) => rule === "planning_failed" || rule === "planning_hung";

export const isSetAside = (cluster: Cluster) => cluster.holds.some(({ rule }) => setsAside(rule));

/** Only its proxies are left, as an address of its source. */
export const isReleased = (cluster: Cluster) => cluster.following?.stage === "released";

/** The source of a copy is a cluster outside ESaaS. */
export const isUrl = (source: string) => source.includes("://");

export const isFollower = (cluster: Cluster) => cluster.following !== undefined && !isReleased(cluster);

export const elasticsearchGroups = (cluster: Cluster) =>
  groupsOf(cluster).filter(({ roles }) => !roles.some((role) => ["proxy", "kibana", "companion"].includes(role)));

export function elasticsearchNodes(cluster: Cluster): ClusterNode[] {
  const groups = new Set(elasticsearchGroups(cluster).map(({ name }) => name));
  return cluster.nodes.filter((node) => groups.has(node.group));
}

export const companionCount = (cluster: Cluster, role: "proxy" | "kibana") =>
  groupsOf(cluster).find(({ roles }) => roles.includes(role))?.count ?? 0;

/** Without proxies and Kibana. */
export const companionGroups = (cluster: Cluster) =>
  groupsOf(cluster).filter(({ companion, count }) => companion && count > 0);

export function nodeAddress({ place }: ClusterNode): string | undefined {
  if (!place) return undefined;
  const host = place.address || place.hostname;
  return `${host.includes(":") ? `[${host}]` : host}:${place.http_port}`;
}

/** Where clients connect: to the proxies if there are any, else to some of the nodes. */
export function clientUrls(cluster: Cluster): string[] {
  if (cluster.endpoints.length > 0) return cluster.endpoints.map(({ url }) => url);
  const serving = elasticsearchNodes(cluster).filter((node) => node.task?.joined && !node.removing);
  return serving.slice(0, 3).map((node) => `${isSecured(cluster) ? "https" : "http"}://${nodeAddress(node)}`);
}

export function nodeState({ task, removing, restart, failure, place }: ClusterNode): [Tone, Label] {
  if (removing) return ["busy", "Leaving"];
  if (task?.state === "unreachable") return ["bad", "Unreachable"];
  if (failure && !task?.joined) return ["bad", "Failed"];
  if (restart) return ["busy", "Restarting"];
  if (!place) return ["warn", "Waiting for room"];
  switch (task?.state) {
    case "running":
      return task.joined ? ["good", "Running"] : ["busy", "Starting"];
    case undefined:
    case "intended":
    case "staging":
    case "starting":
      return ["busy", "Starting"];
    case "killing":
      return ["busy", "Stopping"];
    default:
      return ["idle", "Stopped"];
  }
}

export const writableRepositories = ({ repositories }: Cluster) =>
  repositories.filter(({ read_only }) => !read_only).map(({ name }) => name);
