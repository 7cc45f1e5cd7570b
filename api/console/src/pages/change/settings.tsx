// The settings that the engine keeps for the whole cluster: a form for common ones, and JSON for all.
import { useState } from "preact/hooks";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { choiceParam } from "../../router";
import { Loaded, Notice } from "../../ui/feedback";
import { Input, optionsOf, Segments, Select, type Binding } from "../../ui/fields";
import { bindParam } from "../../ui/filters";
import { lazy } from "../../ui/lazy";
import { type ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";
import { changesBetween, fromJson, toJson, type SettingValues } from "./settings_json";

const JsonEditor = lazy(() => import("../../ui/json_editor"));

/** Only settings that every supported version knows. */
const COMMON: [key: string, label: Label, example: string][] = [
  ["indices.recovery.max_bytes_per_sec", "Recovery speed per second", "40mb"],
  ["cluster.routing.allocation.node_concurrent_recoveries", "Concurrent recoveries per node", "2"],
  ["cluster.routing.allocation.disk.watermark.low", "Disk use that stops new shards", "85%"],
  ["cluster.routing.allocation.disk.watermark.high", "Disk use that moves shards away", "90%"],
];

function CommonInputs({ value: values, onValue }: Binding<SettingValues>) {
  const set = (key: string, value: string) => {
    const next = new Map(values).set(key, value);
    if (value === "") next.delete(key);
    onValue(next);
  };
  return (
    <>
      {COMMON.map(([key, label, example]) => (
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

type Scope = "persistent" | "transient";

function Editor({ cluster, scope, settings }: ClusterProps & { scope: Scope; settings: Schema<"known_setting">[] }) {
  const current: SettingValues = new Map(settings.map(({ key, value }) => [key, value]));
  // Only what was edited here is sent, so that a colleague's change in the meantime is not taken back.
  const [opened] = useState(current);
  const [text, setText] = useState(() => toJson(opened));
  const [mode, setMode] = useState("form");
  const { values, error } = fromJson(text, scope, opened);
  const changes = values ? changesBetween(opened, values) : [];
  const changed = changes.length > 0 || undefined;

  return (
    <ChangeForm
      route="put_settings"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={changed && { [scope]: changes }}
      action={t("Apply settings")}
      summary={changed && <Diff before={current} changes={changes} />}
    >
      <Segments
        label={t("Editor")}
        options={optionsOf({ form: "Common settings", json: "All, as JSON" })}
        value={mode}
        onValue={(next) => values && setMode(next)}
      />
      {values && mode === "form" ? (
        <CommonInputs value={values} onValue={(next) => setText(toJson(next))} />
      ) : (
        <JsonEditor label={t("Settings as JSON")} value={text} onValue={setText} />
      )}
      {error && <Notice tone="bad">{error}</Notice>}
    </ChangeForm>
  );
}

const SCOPES = {
  persistent: "The cluster, permanently (no restart)",
  transient: "The cluster, until its next full restart",
} as const;

export function Settings({ cluster }: ClusterProps) {
  const scope = choiceParam("scope", SCOPES) ?? "persistent";
  return (
    <>
      <div class="filters scope">
        <Select label={t("Applies to")} options={optionsOf(SCOPES)} {...bindParam("scope", scope)} />
      </div>
      <Loaded query={useQuery("get_settings", { cluster: cluster.name })}>
        {(all) => <Editor key={scope} cluster={cluster} scope={scope} settings={all[scope]} />}
      </Loaded>
    </>
  );
}
