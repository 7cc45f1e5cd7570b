// The nodes of a cluster as tiles, by group.
import type { ClusterNode, NodeGroup } from "../../api/types";
import { t } from "../../i18n";
import { list, resources } from "../../i18n/format";
import { href } from "../../router";
import { Status } from "../../ui/status";
import { Since } from "../../ui/table";
import { groupsOf, NODE_ROLES, nodeAddress, nodeState, type ClusterProps } from "./model";

function Tile({ cluster, today, node }: ClusterProps & { node: ClusterNode }) {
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
      {today && <Since then={t(label)} today={t(later ? nodeState(later)[1] : "Removed")} />}
    </li>
  );
}

const sizeOf = (group?: NodeGroup) => group && `${group.count} × ${resources(group.resources)}`;

export function Nodes(props: ClusterProps) {
  const { cluster, today } = props;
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
            <Tile key={node.name} node={node} {...props} />
          ))}
        </ul>
      </div>
    );
  });
  return <div class="stack">{groups}</div>;
}
