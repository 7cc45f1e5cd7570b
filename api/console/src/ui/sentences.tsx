// The server's sentences, with a mark on each difference that blocks the switch of a copy.
import { language, t } from "../i18n";
import { time } from "../i18n/format";
import { said } from "../i18n/server";
import { Status } from "./status";

const BLOCKS = "Blocks the switch: ";

export const blocksSwitch = (sentence: string) => sentence.startsWith(BLOCKS);

/** The server often begins in lower case, but the name of a setting or a node keeps its spelling. */
const beginsWithWord = (text: string) => /^[a-z]+[ ,]/.test(text);

/** Shows a deadline in the reader's time zone, a command as code, and no more of a UUID than tells it apart. */
function prose(text: string) {
  const parts = text
    .replace(/(?<= until )\d{4}-[\d-]+T[\d:.]+Z/g, time)
    .replace(/(?<=\b[\da-f]{8})(-[\da-f]{4}){3}-[\da-f]{12}(?=-)/g, "…")
    .split(/`(esaas [^`]+)`/);
  return parts.map((part, index) => (index % 2 === 0 ? part : <code>{part}</code>));
}

/** A person's reason follows. Holds, previews and campaigns all pass this sentence on. */
const FREEZE = /Changes are frozen from \S+ until \S+: (.+)/s;

interface SaidProps {
  text?: string;
  as?: "p" | "span" | "strong" | "li";
  class?: string;
  /** It has a person's own words, which stay as they are: somewhere, or as the reason at its end. */
  quotes?: boolean | "reason";
}

/** A sentence of the server, in the reader's language if that has it. */
export function Said({ text = "", as: Tag = "p", class: name = "", quotes }: SaidProps) {
  const shown = said(text, quotes === "reason");
  const reason = FREEZE.exec(text)?.[1] ?? "";
  return (
    <Tag
      class={shown === text && beginsWithWord(text) ? `${name} sentence` : name}
      lang={shown === text ? "en" : language.value}
    >
      {quotes || !shown.endsWith(reason) ? shown : [prose(shown.slice(0, shown.length - reason.length)), reason]}
    </Tag>
  );
}

export function Sentence({ text }: { text: string }) {
  if (!blocksSwitch(text)) return <Said as="li" text={text} />;
  return (
    <li class="blocking">
      <strong>
        <Status tone="bad">{t("Blocking difference")}</Status>
      </strong>
      <Said text={text.slice(BLOCKS.length)} />
    </li>
  );
}

export const Sentences = ({ of }: { of: string[] }) =>
  of.length === 0 ? null : (
    <ul class="bullets">
      {of.map((text) => (
        <Sentence text={text} />
      ))}
    </ul>
  );

/** A detail or a reason: its first line is the summary, and each further line is an item. */
export function splitLines(text: string): [string, string[]] {
  const [summary = "", ...items] = text.split("\n").filter(Boolean);
  return [summary, items];
}
