// The tab in which a cluster is changed: one form for each kind of change.
import type { FunctionComponent } from "preact";
import type { Cluster } from "../../api/types";
import { t } from "../../i18n";
import { currentTab, NotFound, Tabs, type Tab } from "../../ui/layout";
import { companionCount, companionGroups, isFollower, isReleased, type ClusterProps } from "../cluster/model";
import { Companions } from "./companions";
import { Copy, LimitCopy, Release, Switch } from "./copies";
import { Policies, Replicas } from "./data_safety";
import { Delete, Protection, Undelete } from "./deletion";
import { Keystore } from "./keystore";
import { Labels } from "./labels";
import { Restart } from "./life_cycle";
import { Move } from "./move";
import { Kibana, Proxies } from "./proxies";
import { Scale } from "./scale";
import { Settings } from "./settings";
import { Plugins, Upgrade } from "./software";

const canHaveKibana = (cluster: Cluster) => companionCount(cluster, "kibana") > 0 || !cluster.following;

/** Without `fits`, a form is for every cluster that is not released. */
const FORMS: (Tab & { Form: FunctionComponent<ClusterProps>; fits?: (cluster: Cluster) => boolean })[] = [
  { id: "scale", label: "Scale", group: "Nodes", Form: Scale },
  { id: "restart", label: "Restart", group: "Nodes", Form: Restart },
  { id: "upgrade", label: "Upgrade", group: "Nodes", Form: Upgrade },
  { id: "plugins", label: "Plugins", group: "Nodes", Form: Plugins },
  { id: "move", label: "Move", group: "Nodes", Form: Move },
  { id: "settings", label: "Settings", group: "Configuration", Form: Settings },
  { id: "keystore", label: "Keystore", group: "Configuration", Form: Keystore },
  { id: "replicas", label: "Replicas", group: "Configuration", Form: Replicas },
  { id: "policies", label: "Policies", group: "Configuration", Form: Policies },
  { id: "labels", label: "Labels", group: "Configuration", Form: Labels },
  { id: "proxies", label: "Proxies", group: "Beside the cluster", Form: Proxies, fits: () => true },
  { id: "kibana", label: "Kibana", group: "Beside the cluster", Form: Kibana, fits: canHaveKibana },
  {
    id: "companions",
    label: "Companions",
    group: "Beside the cluster",
    Form: Companions,
    fits: (cluster) => !isReleased(cluster) || companionGroups(cluster).length > 0,
  },
  { id: "copy", label: "Copy or standby", group: "Life cycle", Form: Copy, fits: ({ following }) => !following },
  { id: "limit-copy", label: "Rate limit", group: "Life cycle", Form: LimitCopy, fits: isFollower },
  { id: "switch", label: "Switch", group: "Life cycle", Form: Switch, fits: isFollower },
  { id: "release", label: "Release", group: "Life cycle", Form: Release, fits: isFollower },
  { id: "protection", label: "Protection", group: "Life cycle", Form: Protection, fits: () => true },
  {
    id: "undelete",
    label: "Undelete",
    group: "Life cycle",
    Form: Undelete,
    fits: ({ deleted }) => deleted !== undefined,
  },
  { id: "delete", label: "Delete", group: "Life cycle", Form: Delete, fits: () => true },
];

export default function Changes({ cluster, part }: ClusterProps & { part?: string }) {
  const possible = cluster.deleted ? FORMS.filter(({ id }) => id === "undelete" || id === "delete") : FORMS;
  const forms = possible.filter(({ fits }) => fits?.(cluster) ?? !isReleased(cluster));
  const current = currentTab(forms, part);
  return (
    <div class="with-menu">
      <Tabs
        class="menu"
        label={t("Change")}
        base={`/clusters/${cluster.name}/change`}
        tabs={forms}
        current={current?.id}
      />
      <div class="stack">{current ? <current.Form cluster={cluster} /> : <NotFound />}</div>
    </div>
  );
}
