// Adds, updates and removes companions of the catalogue's kinds. Proxies and Kibana have forms of their own.
import { useQuery } from "../../api/query";
import type { NodeGroup, Schema } from "../../api/types";
import { t } from "../../i18n";
import { said } from "../../i18n/server";
import { param } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Checkbox, Input, NumberInput, Select, splitList, useFields, type Binding } from "../../ui/fields";
import { bindParam } from "../../ui/filters";
import { Said } from "../../ui/sentences";
import { companionGroups, type ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";
import { adoptInto, sizeFields, SizeInputs, sizeOf } from "./size";

type Kind = Schema<"companion_kind">;

function Parameters({ kind, value, onValue }: { kind: Kind } & Binding<Record<string, string>>) {
  if (kind.parameters.length === 0) return null;
  return (
    <fieldset>
      <legend>{t("Parameters")}</legend>
      {kind.parameters.map(({ name, description, required, pattern }) => {
        const set = (text: string) => onValue({ ...value, [name]: text });
        return pattern === "true|false" ? (
          <Checkbox
            key={name}
            label={`${name}: ${said(description)}`}
            value={value[name] === "true"}
            onValue={(on) => set(String(on))}
          />
        ) : (
          <Input
            key={name}
            label={name}
            name={`parameters.${name}`}
            hint={said(description)}
            required={required}
            value={value[name] ?? ""}
            onValue={set}
          />
        );
      })}
    </fieldset>
  );
}

interface Props extends ClusterProps {
  kind: Kind;
  kafkas: string[];
  /** Absent for a new companion. */
  group?: NodeGroup;
}

function fieldsOf({ kind, kafkas, group }: Props) {
  const { kafka, parameters = [] } = group?.companion ?? {};
  return {
    companion: group?.name ?? kind.name,
    count: String(group?.count ?? 1),
    resources: sizeFields(group?.resources ?? kind.resources),
    preemptible: group?.preemptible ?? false,
    parameters: Object.fromEntries(
      kind.parameters.map((one) => [
        one.name,
        parameters.find(({ key }) => key === one.name)?.value ??
          one.default ??
          (one.pattern === "true|false" ? "false" : ""),
      ]),
    ),
    "kafka.name": kafka?.name ?? kafkas[0] ?? "",
    topics: kafka?.topics.join(", ") ?? "",
    group: kafka?.group ?? "",
  };
}

function Definition(props: Props) {
  const { cluster, kind, kafkas, group } = props;
  const [values, bind] = useFields(fieldsOf(props));
  const name = values.companion.trim();
  const kafka = { name: values["kafka.name"], topics: splitList(values.topics), group: values.group };
  if (kind.consumes_kafka && !kafka.name)
    return <Empty title={t("This kind reads from Kafka, and no Kafka cluster is configured for you.")} />;
  const body = {
    kind: kind.name,
    count: Number(values.count),
    resources: sizeOf(values.resources),
    preemptible: values.preemptible,
    constraints: group?.constraints as Schema<"constraint">[] | undefined, // a stored one has its operator
    parameters: Object.entries(values.parameters).map(([key, value]) => ({ key, value })),
    kafka: kind.consumes_kafka ? kafka : undefined,
  };
  // The same request updates, so a name that is taken would replace that companion.
  const taken = !group && companionGroups(cluster).some((one) => one.name === name);
  const changes = group ? JSON.stringify(values) !== JSON.stringify(fieldsOf(props)) : !taken;
  const complete =
    name &&
    values.count &&
    body.kafka?.topics.length !== 0 &&
    kind.parameters.every((one) => !one.required || values.parameters[one.name]);
  return (
    <ChangeForm
      route="set_companion"
      params={{ cluster: cluster.name, name }}
      cluster={cluster}
      body={complete && changes ? body : undefined}
      adopt={(lacking) => (lacking === name ? adoptInto(bind("count"), bind("resources")) : undefined)}
      action={group ? t("Update {name}", { name }) : t("Add {name}", { name })}
    >
      <Said text={kind.description} />
      <div class="field-row">
        {!group && <Input label={t("Name")} required {...bind("companion")} />}
        <NumberInput label={t("Instances")} min={1} required {...bind("count")} />
      </div>
      {taken && <Notice tone="warn">{t("A companion has this name already. Choose another.")}</Notice>}
      {kind.consumes_kafka && (
        <>
          <Select label={t("Kafka cluster")} options={kafkas} {...bind("kafka.name")} />
          <Input label={t("Topics")} required hint={t("Separate them with commas.")} {...bind("topics")} />
          <Input label={t("Consumer group (optional)")} {...bind("group")} />
        </>
      )}
      <Parameters kind={kind} {...bind("parameters")} />
      <SizeInputs label={t("Each instance")} {...bind("resources")} />
      <Checkbox label={t("Use revocable resources, which Mesos may take back")} {...bind("preemptible")} />
    </ChangeForm>
  );
}

function RemoveButton({ cluster, name }: ClusterProps & { name: string }) {
  const action = t("Remove {name}", { name });
  return (
    <DialogButton label={action}>
      <ChangeForm
        route="remove_companion"
        params={{ cluster: cluster.name, name }}
        cluster={cluster}
        body={{}}
        action={action}
      >
        <p>{t("Its instances stop. The data in the cluster stays.")}</p>
      </ChangeForm>
    </DialogButton>
  );
}

export function Companions({ cluster }: ClusterProps) {
  const query = useQuery("list_companion_kinds", {}, { ignoreEvents: true });
  const kinds = query.data?.items.filter(({ fixed_name }) => !fixed_name) ?? [];
  const groups = companionGroups(cluster);
  const group = groups.find(({ name }) => name === param("group"));
  const kindName = group?.companion?.kind ?? (param("kind") || kinds[0]?.name);
  const kind = kinds.find(({ name }) => name === kindName);
  return (
    <Loaded query={query}>
      {({ kafkas }) => (
        <>
          <div class="filters">
            {groups.length > 0 && (
              <Select
                label={t("Companion")}
                options={[["", t("A new one")], ...groups.map(({ name }) => name)]}
                {...bindParam("group")}
                value={group?.name ?? ""}
              />
            )}
            {group ? (
              <RemoveButton cluster={cluster} name={group.name} />
            ) : (
              <Select label={t("Kind")} options={kinds.map(({ name }) => name)} {...bindParam("kind", kindName)} />
            )}
          </div>
          {kind ? (
            <Definition
              key={[group?.name, kind.name].join()}
              cluster={cluster}
              kind={kind}
              kafkas={kafkas}
              group={group}
            />
          ) : (
            <Empty title={t("The catalogue does not have this kind of companion.")} />
          )}
        </>
      )}
    </Loaded>
  );
}
