// Moving a cluster to another platform, and releasing the proxies that a move has left behind.
import type { Cluster } from "../../api/types";
import { t } from "../../i18n";
import { Checkbox, Select, useFields } from "../../ui/fields";
import type { ClusterProps } from "../cluster/model";
import { useAbilities } from "./catalogue";
import { ChangeForm } from "./change_form";

const platformOf = (cluster: Cluster) => (cluster.spec?.outside ? "outside" : (cluster.spec?.platform ?? "mesos"));

export function Move({ cluster }: ClusterProps) {
  const others = useAbilities().moves;
  const [values, bind] = useFields({ platform: others[0] ?? "", release_proxies: false });
  const stay: [string, string][] = cluster.keeps_former_proxies ? [["", t("Stay on this platform")]] : [];
  const body = values.platform ? values : { platform: "", release_proxies: true };
  return (
    <ChangeForm
      route="move_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={body}
      rehearsable={Boolean(body.platform) && body.platform !== "outside"}
      rehearsalLabel={t("Test the networks")}
      action={body.platform ? t("Move to {platform}", { platform: body.platform }) : t("Release the old proxies")}
    >
      <p>{t("The cluster is on {platform}. It serves while its nodes move.", { platform: platformOf(cluster) })}</p>
      <Select label={t("Target platform")} options={[...others, ...stay]} {...bind("platform")} />
      {values.platform && (
        <Checkbox label={t("Stop the old proxies as soon as the new ones serve")} {...bind("release_proxies")} />
      )}
    </ChangeForm>
  );
}
