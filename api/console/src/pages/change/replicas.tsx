import { useObservation } from "../../api/query";
import { t } from "../../i18n";
import { Notice } from "../../ui/feedback";
import { Input, NumberInput, scaled, splitList, useFields } from "../../ui/fields";
import type { ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";

export function Replicas({ cluster, index = "" }: ClusterProps & { index?: string }) {
  const [values, bind] = useFields({ replicas: "", indices: index });
  const replicas = scaled(values.replicas);
  const indices = useObservation(
    "list_shards",
    { cluster: cluster.name, text: index, limit: 1000 },
    { ignoreEvents: true },
  ).data?.items;
  const present = [...new Set(indices?.flatMap((one) => (!index || one.index === index ? one.replicas : [])))].sort(
    (one, other) => one - other,
  );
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
