// The templates, pipelines, aliases and files that a cluster declares, and whether its engine still has them.
import type { ComponentChildren } from "preact";
import { dryRun, get, send } from "../../api/client";
import { useObservation } from "../../api/query";
import type { Body, Item, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { said } from "../../i18n/server";
import { go, href } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Loaded, Notice } from "../../ui/feedback";
import { Input, optionsOf, Select, TextArea, useFields } from "../../ui/fields";
import { Section } from "../../ui/layout";
import { lazy } from "../../ui/lazy";
import { Status, type Tone } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { useAbilities } from "../change/catalogue";
import { PreviewForm } from "../change/change_form";
import { Consequences, Impact } from "../change/consequences";
import type { ClusterProps } from "../cluster/model";

const JsonEditor = lazy(() => import("../../ui/json_editor"));

type Declared = Item<"get_content">;
type Items = Body<"set_content">["items"];

const KINDS: Record<Schema<"content_kind">, Label> = {
  index_template: "Index template",
  component_template: "Component template",
  template: "Legacy template",
  pipeline: "Pipeline",
  alias: "Alias",
  file: "Synonym or dictionary file",
  query: "Saved query",
};
const HINTS: Partial<Record<Schema<"content_kind">, Label>> = {
  alias: "Either the indices of the alias, or rollover: true for one that takes writes.",
  file: "Analyzers find it as analysis/NAME.",
  query: "It has indices and query, and may have within_s and limit. More matches than the limit raise an alert.",
};
const STATES: Record<Declared["status"], [Tone, Label]> = {
  applied: ["good", "As declared"],
  drifted: ["warn", "Drifted"],
  unknown: ["idle", "Unknown"],
};

const idOf = ({ kind, name }: Pick<Declared, "kind" | "name">) => `${kind}/${name}`;

interface FormProps extends ClusterProps {
  edit?: { drop?: string; add?: Items };
  action: string;
  danger?: boolean;
  children?: ComponentChildren;
}

/** Sends the newest list with one edit, guarded by its revision. A merge patch could not put a null into a body. */
function ContentForm({ edit, ...common }: FormProps) {
  const params = { cluster: common.cluster.name };
  const ask = async ({ emergency }: { emergency: string }, signal: AbortSignal) => {
    // The revision is read first, so that it is never newer than the list.
    const { revision } = await get("get_cluster", params, signal);
    const { content = {} } = await get("get_definition", params, signal);
    const others = Object.entries(content)
      .filter(([id]) => id !== edit?.drop)
      .map(([id, body]) => ({ kind: id.split("/")[0], name: id.slice(id.indexOf("/") + 1), body }));
    const items = [...(others as Items), ...(edit?.add ?? [])];
    return { revision, items, preview: await dryRun("set_content", params, { items }, signal, emergency) };
  };
  return (
    <PreviewForm
      {...common}
      subject={edit}
      ask={ask}
      rehearsal={() => false}
      show={({ preview }) => (
        <>
          <Impact of={preview.impact} />
          <Consequences preview={preview} />
        </>
      )}
      apply={async ({ reason, emergency }, { items, revision }) => {
        const accepted = await send("set_content", params, { items, reason }, emergency, String(revision));
        go(href(`/operations/${accepted.operation_id}`));
      }}
    />
  );
}

function parsed(text: string): Declared["body"] | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined; // The editor marks the place.
  }
}

function ItemForm({ cluster, item }: ClusterProps & { item?: Declared }) {
  const { pipelines, composable_templates } = useAbilities();
  const kinds = optionsOf(KINDS).filter(([kind]) =>
    kind === "pipeline" ? pipelines : composable_templates || !kind.endsWith("_template"),
  );
  const [{ kind, name, text, lines }, bind] = useFields({
    kind: item?.kind ?? (composable_templates ? "index_template" : "template"),
    name: item?.name ?? "",
    text: JSON.stringify(item?.body ?? {}, null, 2),
    lines: String(item?.body.text ?? ""),
  });
  const body = kind === "file" ? { text: lines } : parsed(text);
  return (
    <ContentForm
      cluster={cluster}
      edit={name && body ? { drop: item && idOf(item), add: [{ kind, name, body }] } : undefined}
      action={t("Save")}
    >
      <Select label={t("Kind")} options={kinds} {...bind("kind")} />
      <Input label={t("Name")} required {...bind("name")} />
      {kind === "file" ? (
        <TextArea label={t("Text")} {...bind("lines")} />
      ) : (
        <JsonEditor label={t("Definition as JSON")} {...bind("text")} />
      )}
      <p class="quiet">{t(HINTS[kind] ?? "As the engine's own API takes it.")}</p>
    </ContentForm>
  );
}

const columns = (): Column<Declared>[] => [
  { label: t("Name"), wrap: true, view: ({ name }) => <strong>{name}</strong> },
  { label: t("Kind"), text: ({ kind }) => t(KINDS[kind]) },
  {
    label: t("State"),
    wrap: true,
    view: ({ status, drift, matches }) => (
      <>
        <Status tone={STATES[status][0]}>{t(STATES[status][1])}</Status>
        {drift && <p class="quiet small">{said(drift)}</p>}
        {matches !== undefined && <p class="quiet small">{t("Recent matches: {count}", { count: matches })}</p>}
      </>
    ),
  },
  {
    label: t("Definition"),
    wrap: true,
    minor: true,
    view: ({ body }) => (
      <details>
        <summary>JSON</summary>
        <pre>{JSON.stringify(body, null, 2)}</pre>
      </details>
    ),
  },
];

function Declarations({ cluster, items }: ClusterProps & { items: Declared[] }) {
  return (
    <Section
      title={t("Templates, pipelines, aliases and files")}
      hint={t("These belong to the cluster's definition. Others in the engine are left alone.")}
      actions={
        <DialogButton label={t("Declare one")} needs="set_content">
          <ItemForm cluster={cluster} />
        </DialogButton>
      }
    >
      {items.some(({ status }) => status === "drifted") && (
        <Notice tone="warn">
          <p>{t("The engine differs from what is declared.")}</p>
          <DialogButton label={t("Put back")} needs="set_content">
            <ContentForm cluster={cluster} edit={{}} action={t("Put back")} />
          </DialogButton>
        </Notice>
      )}
      <Table
        label={t("Templates, pipelines, aliases and files")}
        columns={columns()}
        rows={items}
        id={idOf}
        empty={t("Nothing is declared.")}
        actions={(item) => (
          <>
            <DialogButton label={t("Edit")} title={`${t("Edit")} · ${item.name}`} needs="set_content">
              <ItemForm cluster={cluster} item={item} />
            </DialogButton>
            <DialogButton label={t("Remove")} title={`${t("Remove")} · ${item.name}`} needs="set_content">
              <ContentForm cluster={cluster} edit={{ drop: idOf(item) }} action={t("Remove {name}", item)} danger />
            </DialogButton>
          </>
        )}
      />
    </Section>
  );
}

export default function Content({ cluster }: ClusterProps) {
  const query = useObservation("get_content", { cluster: cluster.name });
  return <Loaded query={query}>{({ items }) => <Declarations cluster={cluster} items={items} />}</Loaded>;
}
