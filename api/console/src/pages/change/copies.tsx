// Copying another cluster into this one, switching to the copy, and releasing a follower.
import { engineTitle } from "../../api/engines";
import { useList, useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Checkbox, Input, Rows, Select, useFields, type Binding } from "../../ui/fields";
import { Findings } from "../cluster/following";
import { companionCount, type ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";

type Queries = Schema<"model.SearchQuery">[];

const COMPARISON = { queries: [] as Queries, accept_differences: false };

function Comparison({ queries, accept }: { queries: Binding<Queries>; accept: Binding<boolean> }) {
  return (
    <>
      <Rows
        label={t("Queries to compare, besides those that the proxies recorded")}
        add={t("Add query")}
        blank={{ path: "/_search", body: "" }}
        {...queries}
      >
        {(bind) => (
          <>
            <Input label={t("Path")} required {...bind("path")} />
            <Input label={t("JSON body (optional)")} {...bind("body")} />
          </>
        )}
      </Rows>
      <Checkbox label={t("Switch even if the answers differ")} {...accept} />
    </>
  );
}

function MissingProxies({ source }: { source: string }) {
  const { data } = useQuery("get_cluster", { cluster: source });
  if (!data || companionCount(data, "proxy") > 0) return null;
  return (
    <Notice tone="warn">
      <p>{t("{source} has no proxies, so a switch cannot move its clients.", { source })}</p>
      <a href={href(`/clusters/${source}/change/proxies`)}>{t("Add proxies first")}</a>
    </Notice>
  );
}

function CopyForm({ cluster, sources }: ClusterProps & { sources: Schema<"fleet_line">[] }) {
  const [values, bind] = useFields({ source: "", standby: false, failover: false, ...COMPARISON });
  const { source, standby, failover, ...comparison } = values;
  const options = sources.map(({ name, version }) => [name, `${name} · ${engineTitle(version)}`] as const);
  return (
    <ChangeForm
      route="copy_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={source ? { source, ...(standby ? { standby, failover } : comparison) } : undefined}
      action={standby ? t("Start standby") : t("Copy and switch")}
    >
      <p>{t("Copy the indices of another cluster into this one, which must be empty. The engines may differ.")}</p>
      <Select label={t("Source cluster")} options={[["", t("Choose a cluster")], ...options]} {...bind("source")} />
      {source && <MissingProxies key={source} source={source} />}
      <Checkbox label={t("Keep following as a standby, without switching")} {...bind("standby")} />
      {standby ? (
        <Checkbox label={t("Take over automatically if the source loses all its data nodes")} {...bind("failover")} />
      ) : (
        <Comparison queries={bind("queries")} accept={bind("accept_differences")} />
      )}
    </ChangeForm>
  );
}

export function Copy({ cluster }: ClusterProps) {
  const query = useList("get_fleet", { tenant: cluster.tenant, phase: "running", limit: 500 }, { ignoreEvents: true });
  const sources = query.data?.filter(({ name }) => name !== cluster.name) ?? [];
  return (
    <Loaded query={query}>
      {() =>
        sources.length > 0 ? (
          <CopyForm cluster={cluster} sources={sources} />
        ) : (
          <Empty title={t("The tenant has no other open cluster to copy.")} />
        )
      }
    </Loaded>
  );
}

export function Switch({ cluster }: ClusterProps) {
  const [{ force, ...comparison }, bind] = useFields({ force: false, ...COMPARISON });
  const { source = "", findings = [] } = cluster.following ?? {};
  return (
    <ChangeForm
      route="switch_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={force ? { force } : comparison}
      confirm={force}
      action={force ? t("Force the switch") : t("Switch to this cluster")}
    >
      <p>
        {t("The address of {source} moves to this cluster. {source} then follows it, so you can switch back.", {
          source,
        })}
      </p>
      {companionCount(cluster, "proxy") === 0 && <MissingProxies source={source} />}
      {findings.length > 0 && (
        <Notice tone="warn">
          <strong>{t("Findings")}</strong>
          <Findings findings={findings} />
        </Notice>
      )}
      <Checkbox label={t("Force: do not wait for the source")} {...bind("force")} />
      {force ? (
        <Notice tone="warn">{t("Writes that have not been copied yet are lost.")}</Notice>
      ) : (
        <Comparison queries={bind("queries")} accept={bind("accept_differences")} />
      )}
    </ChangeForm>
  );
}

export function Release({ cluster }: ClusterProps) {
  const [{ detach }, bind] = useFields({ detach: false });
  const source = cluster.following?.source ?? "";
  return (
    <ChangeForm
      route="release_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={{ detach, confirm: cluster.name }}
      confirm
      action={detach ? t("Detach cluster") : t("Release cluster")}
    >
      <Checkbox label={t("Detach: keep the data as an independent cluster")} {...bind("detach")} />
      <Notice tone="warn">
        {detach
          ? t("Clients of this cluster's proxies will reach its own nodes instead of {source}.", { source })
          : t("This deletes the nodes of this cluster and their data. Its proxies stay as an address of {source}.", {
              source,
            })}
      </Notice>
    </ChangeForm>
  );
}
