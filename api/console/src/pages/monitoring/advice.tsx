// The tab with the findings of an inspection, their repairs, and earlier findings.
import { refresh } from "../../api/events";
import { momentTime } from "../../api/moment";
import { useObservation, useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { list, time } from "../../i18n/format";
import { said } from "../../i18n/server";
import { moment } from "../../router";
import { Severity } from "../../ui/conditions";
import { DialogButton } from "../../ui/dialog";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Section, Time } from "../../ui/layout";
import { Said } from "../../ui/sentences";
import { Table, type Column } from "../../ui/table";
import { ChangeForm } from "../change/change_form";
import type { ClusterProps } from "../cluster/model";
import { isRehearsable, sentenceOf } from "../operations/sentences";
import { ClusterConditions } from "./conditions";
import { Decision } from "./decision";
import { Figures } from "./evidence";

type Episode = Schema<"episode">;

/** An inspection asks Elasticsearch several questions. */
const RARELY = { ignoreEvents: true, everyMs: 300_000 };
const ENDINGS = { change: "after a change", itself: "by itself" } as const;

const titleOf = ({ title }: { title: string }) => said(title);
const subjectOf = ({ subject }: { subject: string }) => subject !== "cluster" && <code>{subject}</code>;

function Finding({ cluster, finding }: ClusterProps & { finding: Schema<"finding"> }) {
  const { repair } = finding;
  const indices = (repair?.close_indices ?? repair?.index_settings)?.indices;
  return (
    <li class="stack tight">
      <div class="row">
        <Severity of={finding.severity} />
        <h3>{titleOf(finding)}</h3>
        {subjectOf(finding)}
        <code class="quiet end minor">{finding.check}</code>
      </div>
      <Said text={finding.cause} />
      <Figures of={finding.figures} />
      <div class="row spread">
        <Said class="quiet" text={finding.remedy} />
        {repair && (
          <DialogButton label={t("Preview the repair")} title={titleOf(finding)} needs="repair_finding">
            <ChangeForm
              route="repair_finding"
              params={{ cluster: cluster.name, finding: finding.id }}
              cluster={cluster}
              body={{}}
              action={t("Repair")}
              rehearsable={isRehearsable(repair)}
            >
              <strong>{sentenceOf(repair)}</strong>
              {indices && <code>{list(indices)}</code>}
            </ChangeForm>
          </DialogButton>
        )}
      </div>
    </li>
  );
}

function NotJudged({ names }: { names: string[] }) {
  const checks = useQuery("list_checks", {}, RARELY).data?.items;
  return (
    <details>
      <summary>{t("{count} {check lacks|checks lack} data", { count: names.length })}</summary>
      <ul class="bullets quiet">
        {names.map((check) => (
          <li key={check}>{said(checks?.find(({ name }) => name === check)?.title ?? check)}</li>
        ))}
      </ul>
    </details>
  );
}

const episodeColumns = (): Column<Episode>[] => [
  {
    label: t("Finding"),
    wrap: true,
    view: (episode) => (
      <>
        {titleOf(episode)} {subjectOf(episode)}
      </>
    ),
  },
  { label: t("Severity"), view: ({ severity }) => <Severity of={severity} /> },
  { label: t("Start"), view: ({ from }) => <Time at={from} /> },
  {
    label: t("End"),
    text: ({ until, ended_by }) =>
      until ? [time(until), ended_by && t(ENDINGS[ended_by])].filter(Boolean).join(" · ") : t("Still open"),
  },
];

function History({ cluster }: { cluster: string }) {
  const to = momentTime.value;
  const query = useQuery("get_advice_history", { cluster, to }, { ...RARELY, skip: moment.value !== "" && !to });
  return (
    <Section title={t("History")} hint={t("Findings of the stored inspections over 30 days.")}>
      <div class="entries">
        <Loaded query={query}>
          {({ items }) => (
            <Table
              label={t("History")}
              columns={episodeColumns()}
              rows={items}
              id={({ check, subject, from }) => [check, subject, from].join()}
            />
          )}
        </Loaded>
      </div>
    </Section>
  );
}

export default function Advice({ cluster }: ClusterProps) {
  const query = useObservation("get_advice", { cluster: cluster.name }, RARELY);
  const inspectedAt = query.data?.inspected_at;
  const scalers = useQuery("get_autoscaling", { cluster: cluster.name }).data?.items.filter(({ decision }) => decision);
  return (
    <>
      <ClusterConditions cluster={cluster} />
      {scalers?.map((scaler) => (
        <Decision key={scaler.decision_seq} cluster={cluster} scaler={scaler} />
      ))}
      <Section
        title={t("Findings")}
        hint={inspectedAt && t("Inspected {time}", { time: time(inspectedAt) })}
        actions={query.data && <button onClick={() => refresh()}>{t("Inspect again")}</button>}
      >
        <Loaded query={query}>
          {({ items, not_judged }) => (
            <>
              {!inspectedAt && <Notice tone="warn">{t("No node answered, so only some checks could run.")}</Notice>}
              {items.length === 0 && <Empty title={t("The checks found nothing.")} />}
              <ul class="findings lines panel">
                {items.map((finding) => (
                  <Finding key={`${finding.check} ${finding.subject}`} cluster={cluster} finding={finding} />
                ))}
              </ul>
              {not_judged.length > 0 && <NotJudged names={not_judged} />}
            </>
          )}
        </Loaded>
      </Section>
      <History cluster={cluster.name} />
    </>
  );
}
