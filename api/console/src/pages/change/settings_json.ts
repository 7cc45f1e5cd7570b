// Settings as JSON text, and the difference between two sets of them.
import type { Schema } from "../../api/types";
import { t } from "../../i18n";

export type SettingValues = Map<string, string>;

export const toJson = (values: SettingValues) => JSON.stringify(Object.fromEntries(values), null, 2);

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** As in Elasticsearch, nested objects are dotted keys, lists are separated by commas, and null is the default. */
function flatten(object: object, prefix: string, into: SettingValues): SettingValues {
  for (const [name, value] of Object.entries(object)) {
    const key = prefix + name;
    if (isObject(value)) flatten(value, `${key}.`, into);
    else if (into.has(key)) throw new Error(t("{key} is given twice.", { key }));
    else if (Array.isArray(value) && value.some((item) => typeof item === "object")) {
      throw new Error(t("The list {key} may only hold plain values.", { key }));
    } else if (value !== null) into.set(key, String(value));
  }
  return into;
}

export function fromJson(text: string): { values?: SettingValues; error?: string } {
  try {
    const parsed: unknown = JSON.parse(text);
    if (!isObject(parsed)) return { error: t("The settings have to be a JSON object.") };
    return { values: flatten(parsed, "", new Map()) };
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
