// The inputs that several sections of the configuration have.
import type { ComponentChildren } from "preact";
import { useId, useState } from "preact/hooks";
import type { Cluster, Schema } from "../../api/types";
import { t } from "../../i18n";
import { Checkbox, Input, NumberInput, optionsOf, Rows, Select } from "../../ui/fields";
import type { Abilities } from "../change/catalogue";
import type { Part } from "./draft";

export interface SectionProps {
  cluster: Cluster;
  can: Abilities;
  root: Part;
}

interface NamedProps {
  of: Part;
  /** Of the input for a new member's name. */
  label: string;
  first?: unknown;
  suggestions?: string[];
  /** The keys in their order, for a collection that has one. */
  order?: Part;
  /** Keys that have inputs elsewhere. */
  except?: string;
  /** Another collection with the same keys, which loses a member together with this one. */
  beside?: Part;
  children: (part: Part, key: string) => ComponentChildren;
}

/** A collection by name. A saved member that is removed stays in sight, so that it can be kept after all. */
export function Named({ of, label, first = {}, suggestions, order, except, beside, children }: NamedProps) {
  const [text, setText] = useState("");
  const id = useId();
  const keys = [...new Set([...(order?.value<string[]>() ?? []), ...of.keys])].filter(
    (key) => key !== except && of.keys.includes(key),
  );
  const name = text.trim();
  const isTaken = keys.includes(name);
  const add = () => {
    if (!name || isTaken) return;
    of.at(name).set(first);
    order?.set([...keys, name]);
    setText("");
  };
  return (
    <>
      {keys.map((key, at) => {
        const part = of.at(key);
        return (
          <div key={key} class="member" role="group" aria-label={key}>
            {!part.exists ? <del>{key}</del> : typeof first === "object" && <h3>{key}</h3>}
            {part.exists && children(part, key)}
            {part.exists && order && at > 0 && (
              <div>
                <button
                  type="button"
                  onClick={() => order.set([...keys.slice(0, at - 1), key, keys[at - 1], ...keys.slice(at + 1)])}
                >
                  {t("Move up")}
                </button>
              </div>
            )}
            <button
              type="button"
              class="plain"
              aria-label={t(part.exists ? "Remove {name}" : "Keep {name}", { name: key })}
              onClick={() => [part, beside?.at(key)].forEach((one) => (part.exists ? one?.set(null) : one?.revert()))}
            >
              {part.exists ? t("Remove") : t("Keep")}
            </button>
          </div>
        );
      })}
      <div class="field-row adding">
        <Input
          label={label}
          list={id}
          value={text}
          onValue={setText}
          onKeyDown={({ key, isComposing }) => key === "Enter" && !isComposing && add()}
        />
        <datalist id={id}>
          {suggestions?.map((value) => (
            <option value={value} />
          ))}
        </datalist>
        <button type="button" disabled={!name || isTaken} onClick={add}>
          {t("Add")}
        </button>
      </div>
      {isTaken && <p class="invalid">{t("This name is taken.")}</p>}
    </>
  );
}

/** Texts by key. An emptied input must not remove its row under the cursor. */
export const Texts = (props: Omit<NamedProps, "children">) => (
  <Named {...props} first="">
    {(part, key) => <Input label={key} {...part.text()} onValue={(text) => part.set(text)} />}
  </Named>
);

export function Optional(props: { of: Part; label: string; first?: object; children: ComponentChildren }) {
  return (
    <>
      <Checkbox label={props.label} {...props.of.presence(props.first)} />
      {props.of.exists && <div class="nested stack">{props.children}</div>}
    </>
  );
}

/** What few people change. It begins open where something is set. */
export function More({ label, isSet, children }: { label: string; isSet: boolean; children: ComponentChildren }) {
  const [open] = useState(isSet);
  return (
    <details open={open}>
      <summary>{label}</summary>
      <div class="nested stack">{children}</div>
    </details>
  );
}

export function Size({ of, count }: { of: Part; count: string }) {
  const amount = (label: string, key: string, factor: number) => (
    <NumberInput
      label={label}
      step="any"
      placeholder={of.saved ? "" : t("default")}
      {...of.at("resources", key).number(factor)}
    />
  );
  return (
    <div class="field-row">
      <NumberInput label={count} {...of.at("count").number()} />
      {amount(t("CPU (cores)"), "cpus_milli", 1000)}
      {amount(t("Memory (GiB)"), "mem_mib", 1024)}
      {amount(t("Disk (GiB)"), "disk_mib", 1024)}
    </div>
  );
}

const OPERATORS = {
  like: "matches",
  unlike: "does not match",
  unique: "differs for each node",
  cluster: "is the same for all nodes",
  group_by: "is spread evenly",
  max_per: "has at most so many nodes",
} as const;

export const Constraints = ({ of }: { of: Part }) => (
  <Rows<Schema<"constraint">>
    label={t("Constraints")}
    add={t("Add constraint")}
    blank={{ attribute: "", operator: "like" }}
    {...of.at("constraints").rows()}
  >
    {(bind) => (
      <>
        <Input label={t("Attribute of the machine")} placeholder="@zone" {...bind("attribute")} />
        <Select label={t("Rule")} options={optionsOf(OPERATORS)} {...bind("operator")} />
        <Input label={t("Value")} {...bind("value")} value={bind("value").value ?? ""} />
      </>
    )}
  </Rows>
);

export function Autoscaling({ of, targets }: { of: Part; targets: "data" | "requests" | "lag" }) {
  const number = (label: string, key: string, factor?: number) => (
    <NumberInput label={label} step="any" {...of.at(key).number(factor)} />
  );
  const quietHours = of.at("quiet_hours").rows<Schema<"model.QuietHours">>();
  return (
    <Optional of={of} label={t("Autoscaling")}>
      <Checkbox
        label={t("Scale automatically, instead of giving advice")}
        {...of.at("mode").bind<string, boolean>(
          (mode) => mode === "act",
          (acts) => (acts ? "act" : "advise"),
        )}
      />
      <div class="field-row">
        {number(t("Fewest nodes"), "count_min")}
        {number(t("Most nodes"), "count_max")}
        {number(t("Grow after (minutes)"), "out_after_s", 60)}
        {number(t("Shrink after (minutes)"), "in_after_s", 60)}
      </div>
      <fieldset>
        <legend>{t("Targets")}</legend>
        <p class="quiet small">{t("Set at least one. The group grows when any of them is exceeded.")}</p>
        <div class="field-row">
          {targets === "lag" ? number(t("Kafka lag (messages)"), "lag") : number(t("CPU (%)"), "cpu_percent")}
          {targets === "data" && number(t("Disk (%)"), "disk_percent")}
          {targets !== "lag" && number(t("Rejections a minute"), "rejections_per_minute")}
        </div>
      </fieldset>
      <Input
        label={t("Monthly budget")}
        hint={t("The group does not grow if the cluster would then cost more. Leave empty for no limit.")}
        {...of.at("budget").text()}
      />
      <Rows
        label={t("Quiet hours, without scaling")}
        add={t("Add quiet hours")}
        blank={{ from: "22:00", until: "06:00" }}
        {...quietHours}
      >
        {(bind) => (
          <>
            <Input type="time" label={t("Start")} {...bind("from")} />
            <Input type="time" label={t("End")} {...bind("until")} />
          </>
        )}
      </Rows>
      {quietHours.value.length > 0 && <Input label={t("Time zone")} placeholder="UTC" {...of.at("time_zone").text()} />}
    </Optional>
  );
}
