// Opening, closing and restarting a cluster.
import { useState } from "preact/hooks";
import { may } from "../../api/access";
import { t } from "../../i18n";
import { Dialog } from "../../ui/dialog";
import { Notice } from "../../ui/feedback";
import { Checkbox, Select, useFields } from "../../ui/fields";
import { elasticsearchGroups, isReleased, type ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";

export function OpenSwitch({ cluster }: ClusterProps) {
  // Fixed by the click: the dialog must not turn into its opposite when a colleague is faster.
  const [route, setRoute] = useState<"suspend_cluster" | "resume_cluster">();
  if (!may("suspend_cluster") || cluster.phase === "deleting" || cluster.deleted || isReleased(cluster)) return null;
  const open = cluster.phase === "running";
  const closing = route === "suspend_cluster";
  const action = closing ? t("Close cluster") : t("Open cluster");
  return (
    <>
      <button
        class="switch"
        role="switch"
        aria-checked={open}
        onClick={() => setRoute(open ? "suspend_cluster" : "resume_cluster")}
      >
        {open ? t("Cluster open") : t("Cluster closed")}
      </button>
      {route && (
        <Dialog title={`${action} · ${cluster.name}`} onClose={() => setRoute(undefined)}>
          <ChangeForm route={route} params={{ cluster: cluster.name }} cluster={cluster} body={{}} action={action}>
            <p>
              {closing
                ? t("All nodes stop. Data and resources are kept until you open the cluster again.")
                : t("All nodes start again with their data.")}
            </p>
          </ChangeForm>
        </Dialog>
      )}
    </>
  );
}

export function Restart({ cluster }: ClusterProps) {
  const [{ group, node, full }, bind] = useFields({ group: "", node: "", full: false });
  const groups = elasticsearchGroups(cluster).map(({ name }) => name);
  const nodes = cluster.nodes.filter((one) => !one.removing && groups.includes(one.group)).map(({ name }) => name);
  return (
    <ChangeForm
      route="restart_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={full ? { full } : node ? { node } : { group }}
      confirm={full}
      action={full ? t("Restart all nodes at once") : node ? t("Restart this node") : t("Restart one node at a time")}
    >
      <Checkbox label={t("Full restart")} {...bind("full")} />
      {full ? (
        <Notice tone="warn">{t("The cluster answers no requests during a full restart.")}</Notice>
      ) : (
        <div class="field-row">
          <Select label={t("Only this node")} options={[["", t("All")], ...nodes]} {...bind("node")} />
          {!node && <Select label={t("Node group")} options={[["", t("All")], ...groups]} {...bind("group")} />}
        </div>
      )}
    </ChangeForm>
  );
}
