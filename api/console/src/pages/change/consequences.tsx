// The answer of a dry run: figures first, then the server's sentences.
import type { Preview, Schema } from "../../api/types";
import { t, translatedRule } from "../../i18n";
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

/** These sentences list rules by name, which few readers need at first sight. */
const listsRules = (sentence: string) => sentence.includes("by the rules");

export function Consequences({ preview, ofCompanion }: { preview: Preview; ofCompanion?: boolean }) {
  const { nodes, data, cost, changes = [], consequences = [], holds = [] } = preview;
  const restarting = nodes?.all_at_once ? "Nodes that restart at once" : "Nodes that restart";
  const figures = [
    [t(ofCompanion ? "Instances added" : "Nodes added"), nodes?.added],
    [t(ofCompanion ? "Instances removed" : "Nodes removed"), nodes?.removed],
    [t(ofCompanion ? "Instances that restart" : restarting), nodes && number(nodes.restarted)],
    [t("Data that moves"), data && moved(data)],
    [t("Per hour"), rate(cost, "hourly", 4)],
    [t("Per month"), rate(cost, "monthly")],
  ].filter(([, value]) => value);
  const waits = new Set([
    ...holds.map((hold) => translatedRule(hold.blocked_by ?? hold.rule) ?? hold.why),
    ...consequences.filter(listsRules),
  ]);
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
      <ul class="bullets quiet" lang="en">
        {[...changes, ...consequences.filter((sentence) => !listsRules(sentence))].map((sentence) => (
          <Sentence class="sentence" text={sentence} />
        ))}
      </ul>
      {waits.size > 0 && (
        <details>
          <summary>{t("What can delay it")}</summary>
          <ul class="bullets quiet">
            {[...waits].map((sentence) => (
              <li>{sentence}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
