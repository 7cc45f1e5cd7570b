// The nodes of a cluster as tiles, by group.
import { useObservation } from "../../api/query";
import type { ClusterNode, NodeGroup, Schema } from "../../api/types";
import { t } from "../../i18n";
import { list, NONE, percent, resources } from "../../i18n/format";
import { href } from "../../router";
import { optionsOf } from "../../ui/fields";
import { Status } from "../../ui/status";
import { Since } from "../../ui/table";
import { groupsOf, NODE_ROLES, nodeAddress, nodeState, type ClusterProps } from "./model";

type Usage = Schema<"node">["usage"];

const LOADS = { heap_ratio: "Heap", disk_ratio: "Disk", cpu_ratio: "CPU" } as const;
const HIGH = 0.85;

function Load({ usage }: { usage: Usage }) {
  if (!usage) return null;
  return (
    <dl class="load">
      {optionsOf(LOADS).map(([key, label]) => (
        <div>
          <dt>{label}</dt>
          <dd class={(usage[key] ?? 0) >= HIGH ? "invalid" : undefined}>
            {usage[key] === undefined ? NONE : percent(Math.round(usage[key] * 100) / 100)}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Tile({
  cluster,
  today,
  node,
  usage,
  isElected,
}: ClusterProps & { node: ClusterNode; usage: Usage; isElected: boolean }) {
  const [tone, label] = nodeState(node);
  const later = today?.nodes.find(({ name }) => name === node.name);
  return (
    <li class="panel">
      <div class="row spread">
        <a class="name" href={href(`/clusters/${cluster.name}/nodes`, { node: node.name })}>
          {node.name}
        </a>
        <Status tone={tone}>{t(label)}</Status>
      </div>
      <code class="quiet">{list([nodeAddress(node), node.place?.zone])}</code>
      <Load usage={usage} />
      <div class="row small">
        {isElected && <span class="tag">{t("Elected master")}</span>}
        {node.attempt > 1 && (
          <a href={href(`/clusters/${cluster.name}/timeline`, { node: node.name })}>
            {t("{count} {restart|restarts}", { count: node.attempt - 1 })}
          </a>
        )}
      </div>
      {today && <Since then={t(label)} today={t(later ? nodeState(later)[1] : "Removed")} />}
    </li>
  );
}

const sizeOf = (group?: NodeGroup) => group && `${group.count} × ${resources(group.resources)}`;

export function Nodes({ master, ...props }: ClusterProps & { master?: string }) {
  const { cluster, today } = props;
  const measured = useObservation("list_cluster_nodes", { cluster: cluster.name }, { everyMs: 10_000 }).data?.items;
  const usages = new Map(measured?.map(({ name, usage }) => [name, usage]));
  const groups = groupsOf(cluster).map((group) => {
    const nodes = cluster.nodes.filter((node) => node.group === group.name);
    if (group.count === 0 && nodes.length === 0) return null;
    return (
      <div key={group.name} class="stack tight">
        <div class="row">
          <h3>{group.name}</h3>
          {group.roles.map((role) => (
            <span class="tag">{t(NODE_ROLES[role])}</span>
          ))}
          <span class="quiet">{sizeOf(group)}</span>
          <Since
            then={sizeOf(group)}
            today={today && sizeOf(groupsOf(today).find(({ name }) => name === group.name))}
          />
        </div>
        <ul class="tiles">
          {nodes.map((node) => (
            <Tile
              key={node.name}
              node={node}
              usage={usages.get(node.name)}
              isElected={node.name === master}
              {...props}
            />
          ))}
        </ul>
      </div>
    );
  });
  return <div class="stack">{groups}</div>;
}
