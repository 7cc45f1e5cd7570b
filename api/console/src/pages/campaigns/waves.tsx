// The steps of a campaign by wave, the newest first.
import { useQuery } from "../../api/query";
import type { Campaign, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { NONE } from "../../i18n/format";
import { choiceParam, href } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { Empty, Loaded } from "../../ui/feedback";
import { ChoiceFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { pageCursor, Pager } from "../../ui/pager";
import { Said } from "../../ui/sentences";
import { Status, type Tone } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { isOpen, mayControl, progressOf } from "./model";
import { BeforeAndAfter } from "./vitals";

type Step = Schema<"model.CampaignStep">;

const PAGE_SIZE = 100;

const STATUSES: Record<NonNullable<Step["status"]>, [Tone, Label]> = {
  waiting: ["idle", "Waiting"],
  running: ["busy", "In progress"],
  stuck: ["warn", "Stuck"],
  watched: ["busy", "Being watched"],
  succeeded: ["good", "Succeeded"],
  regressed: ["bad", "Worse than before"],
  failed: ["bad", "Failed"],
  skipped: ["idle", "Skipped"],
  refused: ["bad", "Refused"],
};
const SKIPPABLE: Step["status"][] = ["waiting", "running", "stuck", "watched", "failed"];

const nameOf = ({ target }: Step) => target?.name ?? "";
const statusText = ({ status = "waiting" }: Step) => t(STATUSES[status][1]);

const columns = (ofAgents: boolean): Column<Step>[] => [
  {
    label: ofAgents ? t("Agent") : t("Cluster"),
    wrap: true,
    view: (step) =>
      ofAgents ? (
        <strong title={nameOf(step)}>{step.target?.hostname}</strong>
      ) : (
        <a class="name" href={href(`/clusters/${nameOf(step)}`)}>
          {nameOf(step)}
        </a>
      ),
  },
  {
    label: t("State"),
    wrap: true,
    text: statusText,
    view: (step) => (
      <>
        <Status tone={STATUSES[step.status ?? "waiting"][0]}>{statusText(step)}</Status>
        <Said class="quiet small words" text={step.why} />
      </>
    ),
  },
  ofAgents
    ? {
        label: t("Group"),
        wrap: true,
        text: ({ target }) => (target?.group === target?.name ? undefined : target?.group),
      }
    : {
        label: t("Operation"),
        view: ({ operations }) =>
          operations.length === 0
            ? NONE
            : operations.map((id) => (
                <p>
                  <a href={href(`/operations/${id}`)}>{id}</a>
                </p>
              )),
      },
  { label: t("Before and after"), wrap: true, view: (step) => <BeforeAndAfter step={step} /> },
];

/** Wave 0 has those that no wave has reached, and comes last. */
function byWave(steps: Step[]): [number, Step[]][] {
  const waves = [...new Set(steps.map(({ wave }) => wave))].sort((one, other) => other - one);
  return waves.map((wave) => [wave, steps.filter((step) => step.wave === wave)]);
}

export function Waves({ campaign }: { campaign: Campaign }) {
  const status = choiceParam("status", STATUSES);
  const cursor = pageCursor();
  // The server reads all events of the campaign for each answer.
  const pace = progressOf(campaign).total > PAGE_SIZE ? { ignoreEvents: true, everyMs: 5000 } : {};
  const query = useQuery("list_campaign_steps", { campaign: campaign.id, status, cursor, limit: PAGE_SIZE }, pace);

  // What is under way belongs on the first page, wherever the list has it.
  const withPresent = (listed: Step[]) => {
    if (status || cursor) return listed;
    const steps = new Map([...listed, ...campaign.steps].map((step) => [nameOf(step), step]));
    return [...steps.values()];
  };
  const skip = (step: Step) =>
    SKIPPABLE.includes(step.status) && (
      <ConfirmButton
        label={t("Skip")}
        subject={step.target?.hostname ?? nameOf(step)}
        route="skip_in_campaign"
        params={{ campaign: campaign.id }}
        body={(reason) => ({ target: nameOf(step), reason })}
        consequence={t("The campaign leaves it out. An operation that has begun goes on.")}
      />
    );
  const options = Object.entries(STATUSES).map(([value, [, label]]) => [value, t(label)] as const);
  return (
    <Section title={t("Waves")} actions={<ChoiceFilter name="status" label={t("State")} options={options} />}>
      <Loaded query={query}>
        {({ items, next_cursor }, today) => (
          <>
            {items.length === 0 && <Empty title={t("Nothing matches these filters.")} />}
            {byWave(withPresent(items)).map(([wave, steps]) => {
              const title = wave > 0 ? t("Wave {number}", { number: wave }) : t("Not begun");
              return (
                <div key={wave} class="waves stack tight stacked">
                  <h3>{title}</h3>
                  <Table
                    label={title}
                    columns={columns(campaign.plan?.agents !== undefined)}
                    rows={steps}
                    id={nameOf}
                    today={today?.items}
                    partial
                    actions={isOpen(campaign) && mayControl(campaign) ? skip : undefined}
                  />
                </div>
              );
            })}
            <Pager next={next_cursor} />
          </>
        )}
      </Loaded>
    </Section>
  );
}
