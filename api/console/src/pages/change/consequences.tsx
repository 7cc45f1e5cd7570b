// The answer of a dry run: its typed impact, and the server's sentences.
import type { Preview, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { bytes, duration, list, money, number } from "../../i18n/format";
import { Sentences } from "../../ui/sentences";
import { Status } from "../../ui/status";

type Typed = Schema<"impact">;

const OUTAGES = { writes: "Writes are refused", partial: "Some indices", full: "The whole cluster" } as const;
const DELETED_SHOWN = 10;

const span = (from: string, joint: string, to: string) => (from === to ? to : `${from} ${joint} ${to}`);

export const costText = ({ before, after, currency }: NonNullable<Typed["cost"]>) =>
  span(money(before, currency), "→", money(after, currency));

function deletedText({ data_deleted: all, data_deleted_more = 0 }: Typed): string {
  const names = all.slice(0, DELETED_SHOWN).map(({ kind, name, cluster = name }) => {
    const whole = cluster === name ? name : `${cluster}/${name}`;
    return kind === "shards" ? t("shards of {index}", { index: whole }) : whole;
  });
  const count = all.length - names.length + data_deleted_more;
  return list([...names, count > 0 ? t("and {count} more", { count }) : ""]);
}

/** Of one change, of a definition's steps, or of a campaign. `brief` leaves out what is harmless, for a table's row. */
export function Impact({ of, brief }: { of?: Typed; brief?: boolean }) {
  if (!of) return null;
  const moved = of.data_moved;
  const line = (
    member: keyof Typed,
    label: Label,
    value: string | false | undefined,
    isGrave = false,
    otherwise = "",
  ) => {
    const isUnknown = of.unknown.some((one) => one === member);
    const text = !isUnknown
      ? value || (!brief && otherwise)
      : value
        ? t("{value}, or worse", { value })
        : t("Not known");
    return (
      text && (
        <div>
          <dt>{t(label)}</dt>
          <dd>{isGrave && (value || isUnknown) ? <Status tone={value ? "bad" : "warn"}>{text}</Status> : text}</dd>
        </div>
      )
    );
  };
  return (
    <dl class={brief ? "totals brief" : "totals"}>
      {line("outage", "Outage", of.outage !== "none" && t(OUTAGES[of.outage]), true, t("None"))}
      {line("data_deleted", "Data that is deleted", of.data_deleted.length > 0 && deletedText(of), true)}
      {line("access_widened", "Access is widened", of.access_widened && t("Yes"), true)}
      {line("address_changed", "An address changes", of.address_changed && t("Yes"), true)}
      {line("reversible", "Can be undone", !of.reversible && t("No"), true, t("Yes"))}
      {line("restarts", "Nodes that restart", of.restarts > 0 && number(of.restarts), false, "0")}
      {line("data_moved", "Data that moves", moved && span(bytes(moved.bytes_min), "–", bytes(moved.bytes_max)))}
      {!brief && line("seconds", "Estimated time", of.seconds > 0 && duration(of.seconds * 1000))}
      {!brief && line("cost", "Per month", of.cost && costText(of.cost))}
    </dl>
  );
}

/** Few readers need these at first sight. */
const isAboutWaits = (sentence: string) => /^(Each|The) (restart|removal) waits /.test(sentence);

export function Consequences({ preview: { changes = [], consequences = [], holds = [] } }: { preview: Preview }) {
  // A dry run has no offers; its fit says whether there is room.
  const held = holds.filter(({ rule }) => rule !== "waits_for_offer").map(({ why }) => why);
  const waits = new Set([...held, ...consequences.filter(isAboutWaits)]);
  return (
    <div class="stack tight quiet">
      <Sentences of={[...changes, ...consequences.filter((sentence) => !isAboutWaits(sentence))]} />
      {waits.size > 0 && (
        <details>
          <summary>{t("What can delay it")}</summary>
          <Sentences of={[...waits]} />
        </details>
      )}
    </div>
  );
}
