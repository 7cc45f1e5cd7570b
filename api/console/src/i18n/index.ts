// Messages are written in English where they are used; one that is missing from zh.json does not compile.
// {name} is a value, and {node|nodes} follows the value `count`.
import { batch, signal } from "@preact/signals";

type Chinese = typeof import("./chinese");
export type Message = keyof Chinese["messages"];
export type Language = "en" | "zh";

type Names<M> = M extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends `${string}|${string}` ? "count" : Name) | Names<Rest>
  : never;
type Values<M> = [Names<M>] extends [never] ? [] : [Record<Names<M>, string | number>];

/** A message without values. */
export type Label = Exclude<Message, `${string}{${string}`>;

const STORED = "esaas.language";
const chinese = signal<Chinese | undefined>(undefined);
export const language = signal<Language>("en");

/** The browser's variant of the language decides how dates and numbers look. */
export const locale = () =>
  navigator.languages.find((tag) => /^\w+(-\w+)*$/.test(tag) && tag.startsWith(language.value)) ?? language.value;

export function t<M extends Message>(message: M, ...[given]: Values<M>): string {
  const values: Record<string, string | number> = given ?? {};
  const text = chinese.value?.messages[message] ?? message;
  return text.replace(/\{([\w ]+)(?:\|([\w ]+))?\}/g, (_, name: string, plural?: string) => {
    if (plural) return values.count === 1 ? name : plural;
    return values[name]?.toLocaleString(locale()) ?? "";
  });
}

/** The label of a value of the API. One that the console does not know is shown as it is. */
export function labelOf(labels: Record<string, Label>, value = ""): string {
  const label = Object.hasOwn(labels, value) && labels[value];
  return label ? t(label) : value.replaceAll("_", " ");
}

/** One of the server's messages, by its id. */
export const serverMessage = (id: string): string | undefined => chinese.value?.ofServer[id];

async function load(wanted: Language): Promise<void> {
  const catalogue = wanted === "zh" ? await import("./chinese") : undefined;
  document.documentElement.lang = wanted === "zh" ? "zh-CN" : "en";
  batch(() => {
    chinese.value = catalogue;
    language.value = wanted;
  });
}

export function restoreLanguage(): Promise<void> {
  return load((localStorage.getItem(STORED) ?? navigator.language).startsWith("zh") ? "zh" : "en");
}

export function chooseLanguage(wanted: Language): Promise<void> {
  localStorage.setItem(STORED, wanted);
  return load(wanted);
}
