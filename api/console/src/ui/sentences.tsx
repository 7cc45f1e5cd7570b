// The server's sentences, with a mark on each difference that blocks the switch of a copy.
import { language, t } from "../i18n";
import { time } from "../i18n/format";
import { Status } from "./status";

const BLOCKS = "Blocks the switch: ";

export const blocksSwitch = (sentence: string) => sentence.startsWith(BLOCKS);

/** Shows a deadline in the reader's time zone, and a command as code. Not for a person's own words. */
export function Prose({ text }: { text: string }) {
  const parts = text.replace(/(?<= until )\d{4}-[\d-]+T[\d:.]+Z/g, time).split(/`(esaas [^`]+)`/);
  return <>{parts.map((part, index) => (index % 2 === 0 ? part : <code>{part}</code>))}</>;
}

/** An item of a list in English. */
export function Sentence({ text, ...item }: { text: string; class?: string }) {
  if (!blocksSwitch(text))
    return (
      <li {...item}>
        <Prose text={text} />
      </li>
    );
  return (
    <li class="blocking">
      <strong lang={language.value}>
        <Status tone="bad">{t("Blocking difference")}</Status>
      </strong>
      <p>{text.slice(BLOCKS.length)}</p>
    </li>
  );
}

export const Sentences = ({ of }: { of: string[] }) =>
  of.length === 0 ? null : (
    <ul class="bullets" lang="en">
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
