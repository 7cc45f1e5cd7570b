// The server's sentences in the reader's language, by the ids and values that come with an answer (api/messages).
import { language, serverMessage } from ".";
import type { Schema } from "../api/types";
import { time } from "./format";

const KEPT_MAX = 20_000;
const MOMENT = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;
/** The ids by which the server takes a text apart. */
const JOINTS: Record<string, string> = { "{first*} {rest*}": "{first}{rest}", "{field}: {rest*}": "{field}: {rest}" };

const WITH_WARRANT = "{what*} Warrant: {why*}";
const FREEZE = "Changes are frozen from {from} until {until}: {reason*}";

/** By the English text, the newest last. */
const known = new Map<string, Schema<"messages">[string]>();

export const wantsMessages = () => language.peek() !== "en";

export function noteMessages(messages: Schema<"messages"> = {}): void {
  for (const [text, message] of Object.entries(messages)) {
    known.delete(text);
    known.set(text, message);
  }
  for (const oldest of known.keys()) {
    if (known.size <= KEPT_MAX) break;
    known.delete(oldest);
  }
}

/** A text without a known message stays as it is. So does a person's reason at its end, whatever that looks like. */
export function said(text = "", endsWithReason = false): string {
  if (language.value === "en") return text;
  if (text.includes("\n"))
    return text
      .split("\n")
      .map((line) => said(line, endsWithReason))
      .join("\n");
  const message = known.get(text);
  const template = message && (JOINTS[message.id] ?? serverMessage(message.id));
  if (!template) return text;
  const { what = "" } = message.values;
  if (endsWithReason && message.id === WITH_WARRANT) return said(what, true) + text.slice(what.length);
  return template.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = message.values[name] ?? "";
    if (MOMENT.test(value)) return time(value);
    if ((endsWithReason || message.id === FREEZE) && message.id.endsWith(`: {${name}*}`)) return value;
    return message.id.includes(`{${name}*}`) ? said(value) : value;
  });
}
