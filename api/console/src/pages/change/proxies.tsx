// Proxies, and Kibana behind them.
import { t } from "../../i18n";
import { href } from "../../router";
import { Copyable } from "../../ui/copy";
import { Empty, Loaded } from "../../ui/feedback";
import { Input, NumberInput, Rows, Select, splitList, useFields } from "../../ui/fields";
import { companionCount, groupsOf, isSecured, type ClusterProps } from "../cluster/model";
import { kibanas, useCatalogue } from "./catalogue";
import { ChangeForm } from "./change_form";

export function Kibana({ cluster }: ClusterProps) {
  const catalogue = useCatalogue();
  const offered = kibanas(catalogue.data);
  const fitting = offered.find(({ default_for }) => default_for === cluster.spec?.version) ?? offered[0];
  const [values, bind] = useFields({ version: fitting?.version ?? "" });
  const target = { cluster, params: { cluster: cluster.name } };
  if (companionCount(cluster, "kibana") > 0) {
    return (
      <ChangeForm
        key="remove"
        route="remove_kibana"
        {...target}
        body={{}}
        action={t("Remove {name}", { name: "Kibana" })}
      >
        <p>{t("Kibana is installed. Its dashboards stay in the cluster if you remove it.")}</p>
      </ChangeForm>
    );
  }
  if (!fitting)
    return (
      <Loaded query={catalogue}>
        {() => (
          <Empty title={t("The catalogue has no Kibana.")}>
            <p>{t("An administrator adds one under [[kibana]] in the server's configuration. In the demo:")}</p>
            <Copyable block text=".ci/demo --with-kibana" />
          </Empty>
        )}
      </Loaded>
    );
  if (companionCount(cluster, "proxy") === 0) {
    return (
      <Empty title={t("Kibana is reached through the cluster's proxies.")}>
        <a href={href(`/clusters/${cluster.name}/change/proxies`)}>{t("Add proxies first")}</a>
      </Empty>
    );
  }
  return (
    <ChangeForm route="install_kibana" {...target} body={values} action={t("Install {name}", { name: "Kibana" })}>
      <p>{t("Kibana is reached through the cluster's proxies.")}</p>
      <Select label={t("Version")} options={offered.map(({ version }) => version)} {...bind("version")} />
    </ChangeForm>
  );
}

export function Proxies({ cluster }: ClusterProps) {
  const { users = [], allowed = [] } = cluster.spec?.access ?? {};
  const group = groupsOf(cluster).find(({ roles }) => roles.includes("proxy"));
  const current = {
    count: String(group?.count ?? 0),
    allowed: allowed.join(", "),
    users: users.map(({ name }) => ({ name, password: "" })),
  };
  const [values, bind] = useFields(current);
  const complete = values.count !== "" && values.users.every(({ name }) => name);
  const access = {
    allowed: splitList(values.allowed),
    users: values.users.map(({ name, password }) => ({ name, password: password || undefined })),
  };
  const body = { count: Number(values.count), access, constraints: group?.constraints };
  return (
    <ChangeForm
      route="put_proxies"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={complete && JSON.stringify(values) !== JSON.stringify(current) ? body : undefined}
      action={t("Set proxies")}
    >
      <p>
        {isSecured(cluster)
          ? t("Proxies give the cluster stable addresses. The nodes check the passwords.")
          : t("Proxies give the cluster stable addresses and can ask for a password.")}
      </p>
      <NumberInput label={t("Number of proxies")} required {...bind("count")} />
      <Input
        label={t("Allowed networks")}
        hint={t("Such as 10.0.0.0/8. Leave empty to allow all.")}
        {...bind("allowed")}
      />
      {!isSecured(cluster) && (
        <Rows label={t("Proxy users")} add={t("Add user")} blank={{ name: "", password: "" }} {...bind("users")}>
          {(bind) => (
            <>
              <Input label={t("User name")} required {...bind("name")} />
              <Input label={t("New password")} type="password" autocomplete="new-password" {...bind("password")} />
            </>
          )}
        </Rows>
      )}
    </ChangeForm>
  );
}
