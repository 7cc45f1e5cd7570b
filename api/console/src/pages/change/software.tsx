// Versions and plugins, from the installation's catalogue.
import { useState } from "preact/hooks";
import { compareVersions, engineOptions, engineTitle, productOf } from "../../api/engines";
import { t } from "../../i18n";
import { Empty, Loaded } from "../../ui/feedback";
import { Select, useFields } from "../../ui/fields";
import { writableRepositories, type ClusterProps } from "../cluster/model";
import { engineNames, findEngine, useCatalogue } from "./catalogue";
import { ChangeForm } from "./change_form";

export function Upgrade({ cluster }: ClusterProps) {
  const catalogue = useCatalogue();
  const current = cluster.spec?.version ?? "";
  // Which paths are allowed is for the dry run to say.
  const names = engineNames(catalogue.data).sort(compareVersions);
  const targets = [
    ...names.filter((name) => productOf(name) === productOf(current) && compareVersions(name, current) > 0),
    ...names.filter((name) => productOf(name) !== productOf(current)),
  ];
  const repositories = writableRepositories(cluster);
  const [values, bind] = useFields({ version: targets[0] ?? "", repository: repositories[0] ?? "" });
  return (
    <Loaded query={catalogue}>
      {() =>
        targets.length === 0 ? (
          <Empty title={t("{version} is the newest version in the catalogue.", { version: engineTitle(current) })} />
        ) : (
          <ChangeForm
            route="upgrade_cluster"
            params={{ cluster: cluster.name }}
            cluster={cluster}
            body={values}
            confirm
            rehearsable
            action={t("Upgrade to {version}", { version: engineTitle(values.version) })}
          >
            <p>{t("The cluster runs {version}. An upgrade cannot be undone.", { version: engineTitle(current) })}</p>
            <div class="field-row">
              <Select label={t("Version")} options={engineOptions(targets)} {...bind("version")} />
              <Select
                label={t("Snapshot first")}
                options={[["", t("No snapshot")], ...repositories]}
                {...bind("repository")}
              />
            </div>
            <p class="quiet">
              {t(
                "If there is no upgrade path, create a cluster with the new engine and the same security setting, then use its “Copy or standby” form.",
              )}
            </p>
          </ChangeForm>
        )
      }
    </Loaded>
  );
}

export function Plugins({ cluster }: ClusterProps) {
  const catalogue = useCatalogue();
  const [{ name, remove }, choose] = useState({ name: "", remove: false });
  const installed = cluster.spec?.plugins.map((plugin) => plugin.name) ?? [];
  const offered = findEngine(catalogue.data, cluster.spec?.version);
  const names = [...new Set([...installed, ...(offered?.plugins ?? [])])].sort();
  const choices = (
    <fieldset>
      <legend>{t("Choose a plugin to install or remove")}</legend>
      <div class="choices">
        {names.map((one) => (
          <label key={one}>
            <input
              type="radio"
              name="choice"
              checked={one === name}
              onChange={() => choose({ name: one, remove: installed.includes(one) })}
            />
            <strong>{one}</strong>
            <small>{installed.includes(one) ? t("Installed") : t("Not installed")}</small>
          </label>
        ))}
      </div>
    </fieldset>
  );
  const form = remove ? (
    <ChangeForm
      route="remove_plugin"
      params={{ cluster: cluster.name, plugin: name }}
      cluster={cluster}
      body={{}}
      action={t("Remove {name}", { name })}
    >
      {choices}
    </ChangeForm>
  ) : (
    <ChangeForm
      route="install_plugin"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={name ? { plugin: { name } } : undefined}
      rehearsable
      action={t("Install {name}", { name })}
    >
      {choices}
    </ChangeForm>
  );
  return (
    <Loaded query={catalogue}>
      {() => (names.length > 0 ? form : <Empty title={t("The catalogue has no plugins for this version.")} />)}
    </Loaded>
  );
}
