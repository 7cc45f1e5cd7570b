import { compareVersions, engineOptions, engineTitle, productOf } from "../../api/engines";
import { t } from "../../i18n";
import { Empty } from "../../ui/feedback";
import { Select, useFields } from "../../ui/fields";
import { writableRepositories, type ClusterProps } from "../cluster/model";
import { useAbilities } from "./catalogue";
import { ChangeForm } from "./change_form";

export function Upgrade({ cluster }: ClusterProps) {
  const current = cluster.spec?.version ?? "";
  const targets = [...useAbilities().upgrades].sort(compareVersions);
  const nearest = targets.find((one) => productOf(one) === productOf(current)) ?? targets[0];
  const repositories = writableRepositories(cluster);
  const [values, bind] = useFields({ version: nearest ?? "", repository: repositories[0] ?? "" });
  const byCopy = t(
    "If there is no upgrade path, create a cluster with the new engine and the same security setting, then use its “Copy or standby” form.",
  );
  const version = engineTitle(current);
  if (!nearest) return <Empty title={t("The catalogue has no upgrade for {version}.", { version })}>{byCopy}</Empty>;
  return (
    <ChangeForm
      route="upgrade_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={values}
      confirm
      rehearsable
      action={t("Upgrade to {version}", { version: engineTitle(values.version) })}
    >
      <p>{t("The cluster runs {version}. An upgrade cannot be undone.", { version })}</p>
      <div class="field-row">
        <Select label={t("Version")} options={engineOptions(targets)} {...bind("version")} />
        <Select
          label={t("Snapshot first")}
          options={[["", t("No snapshot")], ...repositories]}
          {...bind("repository")}
        />
      </div>
      <p class="quiet">{byCopy}</p>
    </ChangeForm>
  );
}
