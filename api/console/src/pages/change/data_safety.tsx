// Replicas, and the policies that watch over them.
import { useObservation, useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { Loaded, Notice } from "../../ui/feedback";
import { Checkbox, Input, NumberInput, scaled, splitList, unscaled, useFields } from "../../ui/fields";
import type { ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";

export function Replicas({ cluster }: ClusterProps) {
  const [values, bind] = useFields({ replicas: "", indices: "" });
  const replicas = scaled(values.replicas);
  const indices = useObservation("list_shards", { cluster: cluster.name, limit: 1000 }, { ignoreEvents: true }).data
    ?.items;
  const present = [...new Set(indices?.map((index) => index.replicas))].sort((one, other) => one - other);
  const currently = present.length > 0 ? t("Currently {count}.", { count: present.join(", ") }) : "";
  return (
    <ChangeForm
      route="set_replicas"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={replicas === undefined ? undefined : { replicas, indices: splitList(values.indices) }}
      confirm={replicas === 0}
      action={t("Set replicas")}
    >
      <NumberInput
        label={t("Replicas")}
        hint={`${t("Copies of each shard besides the primary.")} ${currently}`}
        required
        {...bind("replicas")}
      />
      {replicas === 0 && (
        <Notice tone="warn">
          <p role="alert">{t("Without a replica, losing one node loses data.")}</p>
        </Notice>
      )}
      <Input
        label={t("Indices")}
        hint={t("Names or patterns such as logs-*. Leave empty for all.")}
        {...bind("indices")}
      />
    </ChangeForm>
  );
}

export function Policies({ cluster }: ClusterProps) {
  const inherited = useQuery("get_tenant_policies", { tenant: cluster.tenant }, { ignoreEvents: true });
  // A cluster's first own policies replace all of its tenant's, so they start from those.
  return (
    <Loaded query={inherited}>
      {({ policies }) => <PoliciesForm cluster={cluster} before={cluster.spec?.policies ?? policies} />}
    </Loaded>
  );
}

function PoliciesForm({ cluster, before }: ClusterProps & { before?: Schema<"model.Policies"> }) {
  const current = {
    replicas_min: unscaled(before?.replicas_min),
    shards_per_node_max: unscaled(before?.shards_per_node_max),
    node_start_s: unscaled(before?.node_start_s),
    node_stop_s: unscaled(before?.node_stop_s),
    correct: before?.correct ?? false,
  };
  const [values, bind] = useFields(current);
  const policies = {
    ...before,
    replicas_min: scaled(values.replicas_min),
    shards_per_node_max: scaled(values.shards_per_node_max),
    node_start_s: scaled(values.node_start_s),
    node_stop_s: scaled(values.node_stop_s),
    correct: values.correct,
  };
  return (
    <ChangeForm
      route="set_policies"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={JSON.stringify(values) === JSON.stringify(current) ? undefined : { policies }}
      action={t("Set policies")}
    >
      <p>{t("A cluster's own policies replace those of its tenant.")}</p>
      <div class="field-row">
        <NumberInput label={t("Minimum replicas")} {...bind("replicas_min")} />
        <NumberInput label={t("Maximum shards per node")} {...bind("shards_per_node_max")} />
      </div>
      <Checkbox label={t("Correct violations automatically")} {...bind("correct")} />
      <div class="field-row">
        <NumberInput label={t("Seconds for a node to start")} placeholder="600" {...bind("node_start_s")} />
        <NumberInput label={t("Seconds for a node to stop")} placeholder="60" {...bind("node_stop_s")} />
      </div>
    </ChangeForm>
  );
}
