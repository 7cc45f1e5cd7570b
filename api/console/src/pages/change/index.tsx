// The tab in which a cluster is changed: one form for each kind of change.
import type { FunctionComponent } from "preact";
import { t } from "../../i18n";
import { currentTab, NotFound, Tabs, type Tab } from "../../ui/layout";
import type { ClusterProps } from "../cluster/model";
import { Kibana, Proxies } from "./companions";
import { Policies, Replicas } from "./data_safety";
import { Delete, Restart } from "./life_cycle";
import { Scale } from "./scale";
import { Settings } from "./settings";
import { Plugins, Upgrade } from "./software";

const FORMS: (Tab & { Form: FunctionComponent<ClusterProps> })[] = [
  { id: "scale", label: "Scale", Form: Scale },
  { id: "settings", label: "Settings", Form: Settings },
  { id: "replicas", label: "Replicas", Form: Replicas },
  { id: "policies", label: "Policies", Form: Policies },
  { id: "plugins", label: "Plugins", Form: Plugins },
  { id: "kibana", label: "Kibana", Form: Kibana },
  { id: "proxies", label: "Proxies", Form: Proxies },
  { id: "upgrade", label: "Upgrade", Form: Upgrade },
  { id: "restart", label: "Restart", Form: Restart },
  { id: "delete", label: "Delete", Form: Delete },
];

export default function Changes({ cluster, part }: ClusterProps & { part?: string }) {
  const current = currentTab(FORMS, part);
  return (
    <div class="with-menu">
      <Tabs
        class="menu"
        label={t("Change")}
        base={`/clusters/${cluster.name}/change`}
        tabs={FORMS}
        current={current?.id}
      />
      <div class="stack">{current ? <current.Form cluster={cluster} /> : <NotFound />}</div>
    </div>
  );
}
