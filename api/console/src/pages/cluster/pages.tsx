// The pages of a cluster, by tab. A page's address does not name its tab, so links outlive a rearrangement.
import type { FunctionComponent } from "preact";
import { may } from "../../api/access";
import type { Cluster, Route } from "../../api/types";
import type { Label } from "../../i18n";
import { param } from "../../router";
import { lazy } from "../../ui/lazy";
import type { Abilities } from "../change/catalogue";
import { Copy, LimitCopy, Release, Switch } from "../change/copies";
import { Delete, Undelete } from "../change/deletion";
import { Keystore } from "../change/keystore";
import { Move } from "../change/move";
import { Replicas } from "../change/replicas";
import { Restart } from "../change/restart";
import { Settings } from "../change/settings";
import { Upgrade } from "../change/upgrade";
import { Usage } from "../cost/usage";
import { Log } from "../log";
import { Bill } from "./bill";
import { companionGroups, isFollower, isReleased, type ClusterProps } from "./model";
import { NodeLogs } from "./node_logs";
import { Overview } from "./overview";
import { Shards } from "./shards";
import { Timeline } from "./timeline";

type View = FunctionComponent<ClusterProps & { part?: string }>;
type Fits = (cluster: Cluster, can: Abilities) => unknown;
type Page = [id: string, label: Label, needs: Route, View: View, ...conditions: Fits[]];

export const Cost = ({ cluster: { name } }: { cluster: { name: string } }) => (
  <>
    <Bill name={name} />
    <Usage cluster={name} />
  </>
);

const exists: Fits = ({ deleted }) => !deleted;
const hasNodes: Fits = (cluster) => !cluster.deleted && !isReleased(cluster);
const canMove: Fits = (cluster, can) => can.moves.length > 0 || cluster.keeps_former_proxies;

const TABS = {
  Overview: [["overview", "Overview", "get_cluster", Overview]],
  Monitoring: [
    ["metrics", "Metrics", "get_signals", lazy(() => import("../monitoring/metrics"))],
    ["advice", "Advice", "get_advice", lazy(() => import("../monitoring/advice")), hasNodes],
    ["queries", "Queries", "list_queries", lazy(() => import("../monitoring/queries")), hasNodes],
    ["nodes", "Node logs", "node_log", NodeLogs],
  ],
  Contents: [
    ["indices", "Indices", "list_shards", lazy(() => import("../data/indices")), hasNodes],
    ["shards", "Shards", "list_shards", Shards, hasNodes],
    ["change/replicas", "Replicas", "set_replicas", Replicas, hasNodes],
    ["search", "Search", "list_shards", lazy(() => import("../search")), hasNodes],
    ["indexers", "Indexers", "list_indexers", lazy(() => import("../data/indexers")), exists],
    ["lifecycle", "Lifecycle", "get_lifecycle", lazy(() => import("../data/lifecycle")), hasNodes],
    ["templates", "Templates", "get_content", lazy(() => import("../data/content")), hasNodes],
    ["snapshots", "Snapshots", "list_snapshots", lazy(() => import("../data/snapshots")), hasNodes],
  ],
  Configuration: [["configuration", "Configuration", "get_definition", lazy(() => import("../configuration")), exists]],
  Maintenance: [
    ["calendar", "Calendar", "list_calendars", lazy(() => import("../calendar/of_cluster"))],
    ["change/restart", "Restart", "restart_cluster", Restart, hasNodes],
    ["change/upgrade", "Upgrade", "upgrade_cluster", Upgrade, hasNodes],
    ["change/settings", "Cluster settings", "put_settings", Settings, hasNodes],
    ["change/keystore", "Keystore", "change_keystore", Keystore, hasNodes, (_, can) => can.keystore],
    ["change/move", "Move", "move_cluster", Move, hasNodes, canMove],
    ["change/copy", "Copy or standby", "copy_cluster", Copy, exists, ({ following }) => !following],
    ["change/limit-copy", "Rate limit", "limit_copy", LimitCopy, exists, isFollower],
    ["change/switch", "Switch", "switch_cluster", Switch, exists, isFollower],
    ["change/release", "Release", "release_cluster", Release, exists, isFollower],
    ["change/undelete", "Undelete", "undelete_cluster", Undelete, ({ deleted }) => deleted],
    ["change/delete", "Delete", "delete_cluster", Delete],
  ],
  History: [
    ["timeline", "Timeline", "get_timeline", Timeline],
    ["log", "Audit", "list_audit", ({ cluster }) => <Log cluster={cluster.name} />],
  ],
  Cost: [["cost", "Cost", "get_costs", Cost]],
} satisfies Partial<Record<Label, Page[]>>;

export const pagesOf = (cluster: Cluster, can: Abilities) =>
  Object.entries<Page[]>(TABS).flatMap(([tab, pages]) =>
    pages
      .filter(([, , needs, , ...conditions]) => may(needs) && conditions.every((fits) => fits(cluster, can)))
      .map(([id, label, , View]) => ({ tab: tab as Label, id, label, View })),
  );

export const tabOf = (id: string) =>
  Object.entries<Page[]>(TABS).find(([, pages]) => pages.some(([one]) => one === id))?.[0];

const SECTIONS = ["plugins", "policies", "labels", "proxies", "kibana", "companions", "protection"];

/** The page and the section that an address means. Some sections of the configuration were pages once. */
export function resolve(cluster: Cluster, first = "overview", second?: string): [id: string, part?: string] {
  if (first === "security") return ["configuration", first];
  if (first === "autoscaling") return ["configuration"];
  if (first !== "change") return [first, second];
  if (!second || SECTIONS.includes(second)) return cluster.deleted ? ["overview"] : ["configuration", second];
  if (second === "scale" || (second === "settings" && param("group")))
    return [
      "configuration",
      companionGroups(cluster).some(({ name }) => name === param("group")) ? "companions" : "nodes",
    ];
  // Whoever may not change the cluster, or has just gone to the past, sees its overview.
  return [may("patch_definition") ? `change/${second}` : "overview"];
}
