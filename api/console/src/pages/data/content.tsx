// The templates, pipelines, aliases and files that a cluster declares, and whether its engine still has them.
import { useObservation } from "../../api/query";
import type { Item, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { said } from "../../i18n/server";
import { DialogButton } from "../../ui/dialog";
import { Loaded, Notice } from "../../ui/feedback";
import { Input, optionsOf, Select, TextArea, useFields } from "../../ui/fields";
import { Section } from "../../ui/layout";
import { lazy } from "../../ui/lazy";
import { Status, type Tone } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { ChangeForm } from "../change/change_form";
import type { ClusterProps } from "../cluster/model";

const JsonEditor = lazy(() => import("../../ui/json_editor"));

type Declared = Item<"get_content">;
type Props = ClusterProps & { items: Declared[] };

const KINDS: Record<Schema<"content_kind">, Label> = {
  index_template: "Index template",
  component_template: "Component template",
  template: "Legacy template",
  pipeline: "Pipeline",
  alias: "Alias",
  file: "Synonym or dictionary file",
};
const HINTS: Partial<Record<Schema<"content_kind">, Label>> = {
  alias: "Either the indices of the alias, or rollover: true for one that takes writes.",
  file: "Analyzers find it as analysis/NAME.",
};
const STATES: Record<Declared["status"], [Tone, Label]> = {
  applied: ["good", "As declared"],
  drifted: ["warn", "Drifted"],
  unknown: ["idle", "Unknown"],
};

const idOf = ({ kind, name }: Pick<Declared, "kind" | "name">) => `${kind} ${name}`;
const without = (items: Declared[], item?: Declared) =>
  items.filter((one) => !item || idOf(one) !== idOf(item)).map(({ kind, name, body }) => ({ kind, name, body }));
const target = ({ cluster }: ClusterProps) =>
  ({ route: "set_content", params: { cluster: cluster.name }, cluster }) as const;

function parsed(text: string): Declared["body"] | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined; // The editor marks the place.
  }
}

function ItemForm({ items, item, ...props }: Props & { item?: Declared }) {
  const [{ kind, name, text, lines }, bind] = useFields({
    kind: item?.kind ?? "index_template",
    name: item?.name ?? "",
    text: JSON.stringify(item?.body ?? {}, null, 2),
    lines: String(item?.body.text ?? ""),
  });
  const body = kind === "file" ? { text: lines } : parsed(text);
  return (
    <ChangeForm
      {...target(props)}
      body={name && body ? { items: [...without(items, item), { kind, name, body }] } : undefined}
      action={t("Save")}
    >
      <Select label={t("Kind")} options={optionsOf(KINDS)} {...bind("kind")} />
      <Input label={t("Name")} required {...bind("name")} />
      {kind === "file" ? (
        <TextArea label={t("Text")} {...bind("lines")} />
      ) : (
        <JsonEditor label={t("Definition as JSON")} {...bind("text")} />
      )}
      <p class="quiet">{t(HINTS[kind] ?? "As the engine's own API takes it.")}</p>
    </ChangeForm>
  );
}

const columns = (): Column<Declared>[] => [
  { label: t("Name"), wrap: true, view: ({ name }) => <strong>{name}</strong> },
  { label: t("Kind"), text: ({ kind }) => t(KINDS[kind]) },
  {
    label: t("State"),
    wrap: true,
    view: ({ status, drift }) => (
      <>
        <Status tone={STATES[status][0]}>{t(STATES[status][1])}</Status>
        {drift && <p class="quiet small">{said(drift)}</p>}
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

function Items(props: Props) {
  const { items } = props;
  return (
    <Section
      title={t("Templates, pipelines, aliases and files")}
      hint={t("These belong to the cluster's definition. Others in the engine are left alone.")}
      actions={
        <DialogButton label={t("Declare one")} needs="set_content">
          <ItemForm {...props} />
        </DialogButton>
      }
    >
      {items.some(({ status }) => status === "drifted") && (
        <Notice tone="warn">
          <p>{t("The engine differs from what is declared.")}</p>
          <DialogButton label={t("Put back")} needs="set_content">
            <ChangeForm {...target(props)} body={{ items: without(items) }} action={t("Put back")} />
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
              <ItemForm {...props} item={item} />
            </DialogButton>
            <DialogButton label={t("Remove")} title={`${t("Remove")} · ${item.name}`} needs="set_content">
              <ChangeForm
                {...target(props)}
                body={{ items: without(items, item) }}
                action={t("Remove {name}", item)}
                danger
              />
            </DialogButton>
          </>
        )}
      />
    </Section>
  );
}

export default function Content({ cluster }: ClusterProps) {
  const query = useObservation("get_content", { cluster: cluster.name });
  return <Loaded query={query}>{({ items }) => <Items cluster={cluster} items={items} />}</Loaded>;
}
