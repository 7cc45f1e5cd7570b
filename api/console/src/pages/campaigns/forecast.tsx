// The dry run of a campaign: its totals, and a part of its targets, of which there may be 20,000.
import { useMemo } from "preact/hooks";
import { engineTitle } from "../../api/engines";
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { list, NONE, number, time } from "../../i18n/format";
import { Input, Segments, useFields } from "../../ui/fields";
import { Time } from "../../ui/layout";
import { Said, Sentences } from "../../ui/sentences";
import { Status, type Tone } from "../../ui/status";
import { Facts, Table, type Column } from "../../ui/table";
import { costText, Impact } from "../change/consequences";
import { Fit } from "../change/fit";

export type CampaignPreview = Schema<"campaign_preview">;
type Item = CampaignPreview["items"][number];
type Outcome = Item["outcome"];

const SHOWN_MAX = 100;

/** In the order of the table: what needs a look comes first. */
const OUTCOMES: Record<Outcome, [Tone, Label]> = {
  would_fail: ["bad", "Would fail"],
  refused: ["bad", "Refused"],
  changed: ["good", "Will change"],
  skipped: ["idle", "Skipped"],
};
const ORDER = Object.keys(OUTCOMES) as Outcome[];

/** A target that the calendar never lets begin has no wave. */
const waveOf = ({ wave }: Item) => wave ?? Number.MAX_SAFE_INTEGER;
const inOrder = (one: Item, other: Item) =>
  ORDER.indexOf(one.outcome) - ORDER.indexOf(other.outcome) || waveOf(one) - waveOf(other);

const totals = ({ monthly_cost }: CampaignPreview): Column<CampaignPreview>[] => [
  {
    label: t("Will change"),
    text: ({ changed, items }) => t("{done} of {total}", { done: changed, total: items.length }),
  },
  { label: t("Waves"), text: ({ waves }) => number(waves) },
  { label: t("Estimated end"), text: ({ ends_at, waves }) => (waves > 0 ? time(ends_at) : NONE) },
  // The impact has a cost only in one currency.
  ...(monthly_cost.length > 1 ? [{ label: t("Per month"), text: () => list(monthly_cost.map(costText)) }] : []),
];

const Why = ({ item: { why, impact, fit, consequences = [], waits_for_calendar } }: { item: Item }) => (
  <>
    <Said text={why} />
    <Impact brief of={impact} />
    {fit?.fits === false && <Fit fit={fit} />}
    {waits_for_calendar && <p>{t("Waits for a window or the end of a freeze.")}</p>}
    {consequences.length > 0 && (
      <details>
        <summary>{t("Details")}</summary>
        <Sentences of={consequences} />
      </details>
    )}
  </>
);

const columns = (ofAgents: boolean): Column<Item>[] => [
  {
    label: ofAgents ? t("Agent") : t("Cluster"),
    view: ({ target, hostname, tenant, version, group }) => (
      <>
        <strong>{hostname ?? target}</strong>
        <p class="quiet small">{[tenant, engineTitle(version), group].filter(Boolean).join(" · ")}</p>
      </>
    ),
  },
  { label: t("Result"), view: ({ outcome }) => <Status tone={OUTCOMES[outcome][0]}>{t(OUTCOMES[outcome][1])}</Status> },
  { label: t("Details"), wrap: true, view: (item) => <Why item={item} /> },
  { label: t("Wave"), numeric: true, text: ({ wave }) => number(wave) },
  { label: t("Begins"), view: ({ begins_at }) => <Time at={begins_at} /> },
];

export function Forecast({ preview }: { preview: CampaignPreview }) {
  const [{ outcome, text }, bind] = useFields({ outcome: "", text: "" });
  const sorted = useMemo(() => [...preview.items].sort(inOrder), [preview]);
  const found = sorted.filter(
    (item) => (!outcome || item.outcome === outcome) && (item.hostname ?? item.target).includes(text.trim()),
  );
  const present = ORDER.filter((one) => preview[one] > 0).map((one): [string, string] => [
    one,
    `${t(OUTCOMES[one][1])} (${number(preview[one])})`,
  ]);
  const ofAgents = preview.plan.agents !== undefined;
  return (
    <div class="forecast stack stacked">
      <Facts figures of={preview} facts={totals(preview)} />
      {preview.impact && (
        <div class="panel padded columns">
          <Impact of={preview.impact} />
          <Sentences of={preview.consequences ?? []} />
        </div>
      )}
      <div class="filters spread">
        {present.length > 1 && (
          <Segments label={t("Result")} options={[["", t("All")], ...present]} {...bind("outcome")} />
        )}
        {sorted.length > SHOWN_MAX && <Input type="search" label={t("Search")} {...bind("text")} />}
      </div>
      <Table
        label={t("What will happen")}
        columns={columns(ofAgents)}
        rows={found.slice(0, SHOWN_MAX)}
        id={({ target }) => target}
        empty={t("Nothing matches these filters.")}
      />
      {found.length > SHOWN_MAX && (
        <p class="quiet">
          {t("The first {shown} of {total} are shown. Search to find the others.", {
            shown: SHOWN_MAX,
            total: found.length,
          })}
        </p>
      )}
    </div>
  );
}
