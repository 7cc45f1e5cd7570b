// The answer of a dry run: figures first, then the server's sentences.
import type { Preview, Schema } from "../../api/types";
import { t } from "../../i18n";
import { bytes, money, number } from "../../i18n/format";
import { Sentence } from "../../ui/sentences";

function moved({ unknown, moved_bytes_min: least = 0, moved_bytes_max: most = 0 }: Schema<"data_moved">): string {
  if (unknown) return t("Unknown");
  return least === most ? bytes(most) : `${bytes(least)} – ${bytes(most)}`;
}

function rate(cost: Preview["cost"], period: "hourly" | "monthly", digits?: number): string | undefined {
  if (!cost?.after.currency) return undefined;
  const [before, after] = [cost.before, cost.after].map(
    (quote) => quote && money(quote[period], quote.currency, digits),
  );
  return before && before !== after ? `${before} → ${after}` : after;
}

/** Few readers need these at first sight. */
const isAboutWaits = (sentence: string) => /^(Each|The) (restart|removal) waits /.test(sentence);

export function Consequences({ preview, ofCompanion }: { preview: Preview; ofCompanion?: boolean }) {
  const { nodes, data, cost, changes = [], consequences = [], holds = [] } = preview;
  const restarting = nodes?.all_at_once ? "Nodes that restart at once" : "Nodes that restart";
  const figures = [
    [t(ofCompanion ? "Instances added" : "Nodes added"), nodes?.added],
    [t(ofCompanion ? "Instances removed" : "Nodes removed"), nodes?.removed],
    [t(ofCompanion ? "Instances that restart" : restarting), nodes && number(nodes.restarted)],
    [t("Data that moves"), data && (data.unknown || data.moved_bytes_max) && moved(data)],
    [t("Data that is deleted"), data?.dropped_bytes && bytes(data.dropped_bytes)],
    [t("Per hour"), rate(cost, "hourly", 4)],
    [t("Per month"), rate(cost, "monthly")],
  ].filter(([, value]) => value);
  // A dry run has no offers; its fit says whether there is room.
  const held = holds.filter(({ rule }) => rule !== "waits_for_offer").map(({ why }) => why);
  const waits = new Set([...held, ...consequences.filter(isAboutWaits)]);
  return (
    <>
      {figures.length > 0 && (
        <dl class="totals">
          {figures.map(([label, value]) => (
            <div>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
      {cost && !cost.after.currency && <p class="quiet">{t("No price list applies.")}</p>}
      <ul class="bullets quiet">
        {[...changes, ...consequences.filter((sentence) => !isAboutWaits(sentence))].map((sentence) => (
          <Sentence text={sentence} />
        ))}
      </ul>
      {waits.size > 0 && (
        <details>
          <summary>{t("What can delay it")}</summary>
          <ul class="bullets quiet">
            {[...waits].map((sentence) => (
              <Sentence text={sentence} />
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
