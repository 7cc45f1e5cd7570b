// Copying another cluster into this one, switching to the copy, and releasing a follower.
import { engineTitle } from "../../api/engines";
import { useList, useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { DurationInput, secondsOf, type DurationFields } from "../../ui/duration_input";
import { Loaded, Notice } from "../../ui/feedback";
import { Checkbox, Input, Rows, Select, useFields, type Binding } from "../../ui/fields";
import { blocksSwitch, Sentences } from "../../ui/sentences";
import { companionCount, isUrl, type ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";
import { IsProtected } from "./deletion";

type Queries = Schema<"model.SearchQuery">[];

/** No cluster has this name. */
const OUTSIDE = "://";
const COMPARISON = { queries: [] as Queries, accept_differences: false };
const NO_LIMIT: DurationFields = { amount: "", unit: "second" };
const STANDBY = {
  standby: false,
  failover: false,
  lag_max_s: { amount: "", unit: "second" } as DurationFields,
  accept_gaps: false,
};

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
      <Checkbox label={t("Accept the differences and switch anyway")} {...accept} />
    </>
  );
}

function RateInput(rate: Binding<string>) {
  return (
    <Input
      label={t("Rate limit (MiB a second)")}
      hint={t("How fast the source is read. Leave empty for no limit.")}
      inputMode="numeric"
      pattern="[0-9]*"
      {...rate}
    />
  );
}

function BlockLimitInput(limit: Binding<DurationFields>) {
  return (
    <DurationInput
      label={t("Longest write block")}
      hint={t("After this time the block is lifted and the copy keeps following. Leave empty for no limit.")}
      {...limit}
    />
  );
}

function MissingProxies({ source }: { source: string }) {
  const { data } = useQuery("get_cluster", { cluster: source });
  if (!data || companionCount(data, "proxy") > 0) return null;
  return (
    <Notice tone="warn">
      <p>{t("{source} has no proxies, so a switch cannot move its clients.", { source })}</p>
      <a href={href(`/clusters/${source}/configuration/proxies`)}>{t("Add proxies first")}</a>
    </Notice>
  );
}

function CopyForm({ cluster, sources }: ClusterProps & { sources: Schema<"fleet_line">[] }) {
  const [{ block, ...values }, bind] = useFields({
    choice: "",
    url: "",
    rate: "",
    block: NO_LIMIT,
    ...STANDBY,
    ...COMPARISON,
  });
  const { choice, url, rate, standby, failover: wantsFailover, lag_max_s: lag, accept_gaps, ...comparison } = values;
  const isOutside = choice === OUTSIDE;
  const source = isOutside ? url.trim() : choice;
  const failover = wantsFailover && !isOutside;
  const following = {
    standby,
    failover,
    lag_max_s: failover ? secondsOf(lag) : undefined,
    accept_differences: accept_gaps,
  };
  const switching = { ...comparison, max_block_s: isOutside ? undefined : secondsOf(block) };
  const options = sources.map(({ name, version }) => [name, `${name} · ${engineTitle(version)}`] as const);
  return (
    <ChangeForm
      route="copy_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={
        source
          ? { source, rate_max_mib: rate ? Number(rate) : undefined, ...(standby ? following : switching) }
          : undefined
      }
      action={standby ? t("Start standby") : t("Copy and switch")}
    >
      <p>{t("Copy the indices of another cluster into this one, which must be empty. The engines may differ.")}</p>
      <Select
        label={t("Source cluster")}
        options={[["", t("Choose a cluster")], ...options, [OUTSIDE, t("A cluster outside ESaaS")]]}
        {...bind("choice")}
      />
      {isOutside && (
        <Input
          label={t("URL of the source")}
          hint={t("An administrator has to allow it in the configuration.")}
          required
          {...bind("url")}
        />
      )}
      {source && !isOutside && <MissingProxies key={source} source={source} />}
      <RateInput {...bind("rate")} />
      <Checkbox label={t("Keep following as a standby, without switching")} {...bind("standby")} />
      {standby ? (
        <>
          <Checkbox label={t("Go on even if some indices cannot be copied")} {...bind("accept_gaps")} />
          {!isOutside && (
            <Checkbox
              label={t("Take over automatically if the source loses all its data nodes")}
              {...bind("failover")}
            />
          )}
          {failover && (
            <DurationInput
              label={t("Lag limit")}
              hint={t("With more lag it waits for a person. Leave empty for the installation's default.")}
              {...bind("lag_max_s")}
            />
          )}
        </>
      ) : (
        <Comparison queries={bind("queries")} accept={bind("accept_differences")} />
      )}
      {!standby && !isOutside && <BlockLimitInput {...bind("block")} />}
    </ChangeForm>
  );
}

export function Copy({ cluster }: ClusterProps) {
  const query = useList("get_fleet", { tenant: cluster.tenant, phase: "running", limit: 500 }, { ignoreEvents: true });
  const sources = query.data?.filter(({ name }) => name !== cluster.name) ?? [];
  return <Loaded query={query}>{() => <CopyForm cluster={cluster} sources={sources} />}</Loaded>;
}

export function LimitCopy({ cluster }: ClusterProps) {
  const [{ rate }, bind] = useFields({ rate: String(cluster.following?.rate_max_mib ?? "") });
  return (
    <ChangeForm
      route="limit_copy"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={{ rate_max_mib: Number(rate) }}
      action={t("Set the rate limit")}
    >
      <RateInput {...bind("rate")} />
    </ChangeForm>
  );
}

export function Switch({ cluster }: ClusterProps) {
  const [{ force, block, ...comparison }, bind] = useFields({ force: false, block: NO_LIMIT, ...COMPARISON });
  const { source = "", findings = [] } = cluster.following ?? {};
  return (
    <ChangeForm
      route="switch_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={force ? { force } : { ...comparison, max_block_s: secondsOf(block) }}
      confirm={force}
      action={force ? t("Force the switch") : t("Switch to this cluster")}
    >
      <p>
        {isUrl(source)
          ? t("The copy of {source} ends when that cluster refuses writes.", { source })
          : t("The address of {source} moves to this cluster. {source} then follows it, so you can switch back.", {
              source,
            })}
      </p>
      {companionCount(cluster, "proxy") === 0 && !isUrl(source) && <MissingProxies source={source} />}
      {findings.length > 0 && (
        <Notice tone={findings.some(blocksSwitch) ? "warn" : "info"}>
          <strong>{t("Findings")}</strong>
          <Sentences of={findings} />
        </Notice>
      )}
      <Checkbox label={t("Force: do not wait for the source")} {...bind("force")} />
      {force ? (
        <Notice tone="warn">{t("Writes that have not been copied yet are lost.")}</Notice>
      ) : (
        <Comparison queries={bind("queries")} accept={bind("accept_differences")} />
      )}
      {!force && !isUrl(source) && <BlockLimitInput {...bind("block")} />}
    </ChangeForm>
  );
}

export function Release({ cluster }: ClusterProps) {
  const source = cluster.following?.source ?? "";
  const [{ detach }, bind] = useFields({ detach: isUrl(source) });
  const refused = cluster.is_protected && !detach;
  const differences = cluster.following?.left_behind?.items.length ?? 0;
  return (
    <ChangeForm
      route="release_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={refused ? undefined : { detach, confirm: cluster.name }}
      confirm
      action={detach ? t("Detach cluster") : t("Release cluster")}
    >
      {!isUrl(source) && <Checkbox label={t("Detach: keep the data as an independent cluster")} {...bind("detach")} />}
      {refused && <IsProtected cluster={cluster} />}
      <Notice tone="warn">
        <p>
          {isUrl(source)
            ? t("Writes that have not been copied yet are lost.")
            : detach
              ? t("Clients of this cluster's proxies will reach its own nodes instead of {source}.", { source })
              : t(
                  "This deletes the nodes of this cluster and their data. Its proxies stay as an address of {source}.",
                  {
                    source,
                  },
                )}
        </p>
        {!detach && differences > 0 && (
          <strong>
            {t(
              "{source} differed from this cluster at the switch. Read the differences under “What will happen” first.",
              { source },
            )}
          </strong>
        )}
      </Notice>
    </ChangeForm>
  );
}
