import type { NodeGroup } from "../../api/types";
import { t } from "../../i18n";
import { param } from "../../router";
import { NumberInput, Select, useFields } from "../../ui/fields";
import { bindParam } from "../../ui/filters";
import { companionGroups, elasticsearchGroups, holdsData, type ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";
import { Companions } from "./companions";
import { adoptInto, isSize, sizeFields, SizeInputs, sizeOf } from "./size";

function ScaleGroup({ cluster, group }: ClusterProps & { group: NodeGroup }) {
  const [values, bind] = useFields({ count: String(group.count), resources: sizeFields(group.resources) });
  const count = Number(values.count);
  const resized = !isSize(values.resources, group.resources);
  const body = { group: group.name, count, resources: resized ? sizeOf(values.resources) : undefined };
  return (
    <ChangeForm
      route={resized ? "resize_cluster" : "scale_cluster"}
      params={{ cluster: cluster.name }}
      cluster={cluster}
      adopt={(name) => (name === group.name ? adoptInto(bind("count"), bind("resources")) : undefined)}
      body={values.count && (resized || count !== group.count) ? body : undefined}
      action={resized ? t("Resize {count} {node|nodes}", { count }) : t("Scale to {count} {node|nodes}", { count })}
    >
      <p>{t("Change the number of nodes or their size. Data moves off a node before it is removed.")}</p>

      <NumberInput
        label={t("Number of nodes")}
        min={group.roles.some((role) => role === "warm" || role === "cold") ? 0 : 1}
        required
        hint={t("Currently {count}.", { count: group.count })}
        {...bind("count")}
      />

      <SizeInputs label={t("Each node")} {...bind("resources")} />
    </ChangeForm>
  );
}

export function Scale({ cluster }: ClusterProps) {
  const groups = elasticsearchGroups(cluster);
  // "Correct" leads here from every scale operation, also from the autoscaler's for an indexer.
  if (companionGroups(cluster).some(({ name }) => name === param("group"))) return <Companions cluster={cluster} />;
  const group = groups.find(({ name }) => name === param("group")) ?? groups.find(holdsData);
  if (!group) return null;
  return (
    <>
      {groups.length > 1 && (
        <div class="filters scope">
          <Select
            label={t("Node group")}
            options={groups.map(({ name }) => name)}
            {...bindParam("group")}
            value={group.name}
          />
        </div>
      )}
      <ScaleGroup key={group.name} cluster={cluster} group={group} />
    </>
  );
}
