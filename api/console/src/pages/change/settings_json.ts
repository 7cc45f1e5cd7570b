// Settings as JSON text, and the difference between two sets of them.
import type { Schema } from "../../api/types";
import { t } from "../../i18n";

export type SettingValues = Map<string, string>;
type Edits = Map<string, string | undefined>;

export const toJson = (values: SettingValues) => JSON.stringify(Object.fromEntries(values), null, 2);

const SCOPES = ["persistent", "transient"];

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** As in Elasticsearch, nested objects are dotted keys, lists are separated by commas, and null is the default. */
function flatten(object: object, prefix: string, into: Edits): Edits {
  for (const [name, value] of Object.entries(object)) {
    const key = prefix + name;
    if (isObject(value)) flatten(value, `${key}.`, into);
    else if (into.has(key)) throw new Error(t("{key} is given twice.", { key }));
    else if (Array.isArray(value) && value.some((item) => typeof item === "object")) {
      throw new Error(t("The list {key} may only hold plain values.", { key }));
    } else into.set(key, value === null ? undefined : String(value));
  }
  return into;
}

/** A body of `PUT /_cluster/settings` names only what changes. Any other object is all settings of the scope. */
function editsIn(object: object, scope: string, opened: SettingValues): Edits {
  const sections = Object.entries(object);
  const isBody = sections.length > 0 && sections.every(([name, value]) => SCOPES.includes(name) && isObject(value));
  if (!isBody) return flatten(object, "", new Map());
  const edits: Edits = new Map(opened);
  for (const [name, section] of sections) {
    const own = flatten(section, "", new Map());
    if (name !== scope && own.size > 0) throw new Error(t("This editor does not change {name} settings.", { name }));
    own.forEach((value, key) => edits.set(key, value));
  }
  return edits;
}

/** `edits` also has the settings that the text sets to null. */
export function fromJson(
  text: string,
  scope: string,
  opened: SettingValues,
): { values?: SettingValues; edits?: Edits; error?: string } {
  try {
    const parsed: unknown = JSON.parse(text);
    if (!isObject(parsed)) return { error: t("The settings have to be a JSON object.") };
    const edits = editsIn(parsed, scope, opened);
    return {
      edits,
      values: new Map([...edits].flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const]))),
    };
  } catch (error) {
    const { message } = error as Error;
    return { error: error instanceof SyntaxError ? `${t("This is not valid JSON.")} ${message}` : message };
  }
}

export function changesBetween(before: SettingValues, after: SettingValues): Schema<"setting">[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .sort()
    .filter((key) => before.get(key) !== after.get(key))
    .map((key) => (after.has(key) ? { key, value: after.get(key) } : { key, unset: true }));
}
