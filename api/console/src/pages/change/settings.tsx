// Settings of the cluster or of a group's nodes: a form for common ones, and JSON for all.
import { useState } from "preact/hooks";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { param, setParams } from "../../router";
import { Loaded, Notice } from "../../ui/feedback";
import { Input, optionsOf, Segments, Select, type Binding, type Option } from "../../ui/fields";
import { lazy } from "../../ui/lazy";
import { elasticsearchGroups, type ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";
import { changesBetween, fromJson, toJson, type SettingValues } from "./settings_json";

const JsonEditor = lazy(() => import("../../ui/json_editor"));

/** Only settings that every supported version knows. */
type Common = [key: string, label: Label, example: string][];
const OF_CLUSTER: Common = [
  ["indices.recovery.max_bytes_per_sec", "Recovery speed per second", "40mb"],
  ["cluster.routing.allocation.node_concurrent_recoveries", "Concurrent recoveries per node", "2"],
  ["cluster.routing.allocation.disk.watermark.low", "Disk use that stops new shards", "85%"],
  ["cluster.routing.allocation.disk.watermark.high", "Disk use that moves shards away", "90%"],
];
const OF_NODES: Common = [
  ["indices.memory.index_buffer_size", "Indexing buffer", "10%"],
  ["indices.queries.cache.size", "Query cache", "10%"],
  ["indices.fielddata.cache.size", "Field data cache", "20%"],
  ["http.max_content_length", "Largest request", "100mb"],
];

function CommonInputs({ common, value: values, onValue }: { common: Common } & Binding<SettingValues>) {
  const set = (key: string, value: string) => {
    const next = new Map(values).set(key, value);
    if (value === "") next.delete(key);
    onValue(next);
  };
  return (
    <>
      {common.map(([key, label, example]) => (
        <Input
          label={t(label)}
          hint={key}
          placeholder={t("for example {example}", { example })}
          value={values.get(key) ?? ""}
          onValue={(value) => set(key, value)}
        />
      ))}
    </>
  );
}

function Diff({ before, changes }: { before: SettingValues; changes: Schema<"setting">[] }) {
  return (
    <pre class="diff">
      {changes.map(({ key, value, unset }) => (
        <>
          {before.has(key) && <del>{`− ${key}: ${before.get(key)}`}</del>}
          {!unset && <ins>{`+ ${key}: ${value}`}</ins>}
        </>
      ))}
    </pre>
  );
}

type Scope = "persistent" | "transient" | { group: string };

function Editor({ cluster, scope, settings }: ClusterProps & { scope: Scope; settings: Schema<"known_setting">[] }) {
  const current: SettingValues = new Map(settings.map(({ key, value }) => [key, value]));
  // Only what was edited here is sent, so that a colleague's change in the meantime is not taken back.
  const [opened] = useState(current);
  const [text, setText] = useState(() => toJson(opened));
  const [mode, setMode] = useState("form");
  const { values, error } = fromJson(text, typeof scope === "string" ? scope : "", opened);
  const changes = values ? changesBetween(opened, values) : [];
  const changed = changes.length > 0 || undefined;

  const form = {
    cluster,
    params: { cluster: cluster.name },
    action: t("Apply settings"),
    summary: changed && <Diff before={current} changes={changes} />,
    children: (
      <>
        <Segments
          label={t("Editor")}
          options={optionsOf({ form: "Common settings", json: "All, as JSON" })}
          value={mode}
          onValue={(next) => values && setMode(next)}
        />
        {values && mode === "form" ? (
          <CommonInputs
            common={typeof scope === "string" ? OF_CLUSTER : OF_NODES}
            value={values}
            onValue={(next) => setText(toJson(next))}
          />
        ) : (
          <JsonEditor label={t("Settings as JSON")} value={text} onValue={setText} />
        )}
        {error && <Notice tone="bad">{error}</Notice>}
      </>
    ),
  };
  return typeof scope === "string" ? (
    <ChangeForm route="put_settings" body={changed && { [scope]: changes }} {...form} />
  ) : (
    <ChangeForm route="configure_group" body={changed && { ...scope, settings: changes }} rehearsable {...form} />
  );
}

export function Settings({ cluster }: ClusterProps) {
  const groups = elasticsearchGroups(cluster);
  const group = groups.find(({ name }) => name === param("group"));
  const scope = param("scope") === "transient" ? "transient" : "persistent";
  const query = useQuery("get_settings", { cluster: cluster.name }, { skip: group !== undefined });
  const options: Option[] = [
    ["scope=persistent", t("The cluster, permanently (no restart)")],
    ["scope=transient", t("The cluster, until its next full restart")],
    ...groups.map(({ name }): Option => [`group=${name}`, t("The nodes of group {name} (restarts them)", { name })]),
  ];
  const choose = (choice: string) =>
    setParams({ scope: "", group: "", ...Object.fromEntries(new URLSearchParams(choice)) });
  return (
    <>
      <div class="filters scope">
        <Select<string>
          label={t("Applies to")}
          options={options}
          value={group ? `group=${group.name}` : `scope=${scope}`}
          onValue={choose}
        />
      </div>
      {group ? (
        <Editor key={group.name} cluster={cluster} scope={{ group: group.name }} settings={group.settings} />
      ) : (
        <Loaded query={query}>
          {(all) => <Editor key={scope} cluster={cluster} scope={scope} settings={all[scope]} />}
        </Loaded>
      )}
    </>
  );
}
