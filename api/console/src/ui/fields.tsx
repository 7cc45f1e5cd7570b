// Labelled inputs. Each shows the form's error if the server names it as the field at fault.
import { createContext, type ComponentChildren, type InputHTMLAttributes } from "preact";
import { useContext, useId, useState } from "preact/hooks";
import type { ApiError } from "../api/client";
import { t, type Label } from "../i18n";
import { said } from "../i18n/server";

export const FormError = createContext<ApiError | undefined>(undefined);

/** The server names a path, such as spec.node_groups[0].count; an input is named by the end of it. */
export const isAbout = (error: ApiError | undefined, name = "") =>
  name !== "" && `.${error?.field}`.endsWith(`.${name}`);

export interface Binding<Value = string> {
  name?: string;
  value: Value;
  onValue: (value: Value) => void;
}

/** The values of a form. Those that were not edited follow `defaults`, which may load later or change. */
export function useFields<Values extends object>(defaults: Values) {
  const [edits, setEdits] = useState<Partial<Values>>({});
  const values: Values = { ...defaults, ...edits };
  const bind = <Name extends keyof Values & string>(name: Name): Binding<Values[Name]> => ({
    name,
    value: values[name],
    onValue: (value) => setEdits((before) => ({ ...before, [name]: value })),
  });
  return [values, bind] as const;
}

interface Labelled {
  label: string;
  hint?: string;
  name?: string;
}

function Field({ label, hint, name, children }: Labelled & { children: (attributes: object) => ComponentChildren }) {
  const id = useId();
  const error = useContext(FormError);
  const invalid = isAbout(error, name);
  const note = invalid ? said(error?.message).replace(`${error?.field}: `, "") : hint;
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({ id, name, "aria-invalid": invalid, "aria-describedby": note && `${id}-note` })}
      {note && (
        <p id={`${id}-note`} class={invalid ? "invalid" : "quiet"} role={invalid ? "alert" : undefined}>
          {note}
        </p>
      )}
    </div>
  );
}

// Preact has a set of attributes for each type of input, and Omit by itself would merge them.
type Native<Attributes = InputHTMLAttributes> = Attributes extends unknown
  ? Omit<Attributes, keyof (Labelled & Binding)>
  : never;
type InputProps = Labelled & Binding & Native;

export function Input({ label, hint, name, onValue, ...rest }: InputProps) {
  return (
    <Field label={label} hint={hint} name={name}>
      {(attributes) => (
        <input
          autocomplete="off"
          spellcheck={false}
          {...attributes}
          {...rest}
          onInput={(event) => onValue(event.currentTarget.value)}
        />
      )}
    </Field>
  );
}

export const NumberInput = (props: Omit<InputProps, "type" | "role">) => <Input type="number" min={0} {...props} />;

export function TextArea({ value, onValue, ...labelled }: Labelled & Binding) {
  return (
    <Field {...labelled}>
      {(attributes) => (
        <textarea {...attributes} rows={3} value={value} onInput={(event) => onValue(event.currentTarget.value)} />
      )}
    </Field>
  );
}

/** A value, or a value and its text. */
export type Option<Value = string> = Value | readonly [Value, string];

export function optionsOf<Value extends string>(labels: Record<Value, Label>): [Value, string][] {
  return Object.entries<Label>(labels).map(([value, label]) => [value as Value, t(label)]);
}

export function Select<Value extends string>(
  props: Labelled & Binding<Value> & { options: readonly Option<NoInfer<Value>>[] },
) {
  const options = props.options.map((option) => (typeof option === "string" ? [option, option] : option));
  // A value from an address or from the server has to be seen, even if it is not on offer.
  if (!options.some(([value]) => value === props.value)) options.push([props.value, props.value]);
  return (
    <Field {...props}>
      {(attributes) => (
        <select
          {...attributes}
          value={props.value}
          onChange={(event) => props.onValue(event.currentTarget.value as Value)}
        >
          {options.map(([value, text]) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

export function Checkbox({
  label,
  disabled,
  value,
  onValue,
}: { label: string; disabled?: boolean } & Binding<boolean>) {
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={value}
        disabled={disabled}
        onChange={(event) => onValue(event.currentTarget.checked)}
      />
      {label}
    </label>
  );
}

export function Segments<Value extends string>(props: { label: string; options: [Value, string][] } & Binding<Value>) {
  return (
    <div class="segments" role="group" aria-label={props.label}>
      {props.options.map(([value, text]) => (
        <button type="button" aria-pressed={value === props.value} onClick={() => props.onValue(value)}>
          {text}
        </button>
      ))}
    </div>
  );
}

interface RowsProps<Row> extends Binding<Row[]> {
  label: string;
  add: string;
  blank: Row;
  children: (bind: <Name extends keyof Row>(name: Name) => Binding<Row[Name]>) => ComponentChildren;
}

/** A list of any length, with the same inputs in each row. */
export function Rows<Row>({ label, add, blank, value: rows, onValue, children }: RowsProps<Row>) {
  return (
    <fieldset>
      <legend>{label}</legend>
      {rows.map((row, index) => (
        <div class="field-row">
          {children((name) => ({
            value: row[name],
            onValue: (value) => onValue(rows.map((one, at) => (at === index ? { ...one, [name]: value } : one))),
          }))}
          <button type="button" onClick={() => onValue(rows.filter((_, at) => at !== index))}>
            {t("Remove")}
          </button>
        </div>
      ))}
      <div>
        <button type="button" onClick={() => onValue([...rows, blank])}>
          {add}
        </button>
      </div>
    </fieldset>
  );
}

export function ReasonInput({ required, ...binding }: Binding & { required?: boolean }) {
  return (
    <Input
      {...binding}
      name="reason"
      required={required}
      maxLength={500}
      label={required ? t("Reason") : t("Reason (optional)")}
    />
  );
}

export function NameCheck({ expected, ...binding }: Binding & { expected: string }) {
  return <Input {...binding} label={t("Type {name} to confirm", { name: expected })} />;
}

export const splitList = (text: string) => text.split(/[\s,，]+/).filter(Boolean);

/** A number in the API's unit, of which `factor` make one of the input's; undefined for an empty input. */
export const scaled = (text: string, factor = 1) => (text === "" ? undefined : Math.round(Number(text) * factor));

export function unscaled(value: number | undefined, factor = 1): string {
  return value === undefined ? "" : (value / factor).toFixed(10).replace(/\.?0+$/, "");
}
