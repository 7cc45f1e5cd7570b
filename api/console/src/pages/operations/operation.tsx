// One operation: how far it is, what it waits for, and its trace.
import { useQuery } from "../../api/query";
import type { Operation } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { Loaded } from "../../ui/feedback";
import { PageHead, Section, Time } from "../../ui/layout";
import { State, stateText } from "../../ui/status";
import { Facts, Since } from "../../ui/table";
import { CampaignLink } from "../campaigns/link";
import { Timeline } from "../log/timeline";
import { Troubles } from "../monitoring/conditions";
import { durationOf } from ".";
import { Controls } from "./controls";
import { isOpen, Progress, stateOf } from "./progress";
import { sentenceOf } from "./sentences";

function Details({ operation, today }: { operation: Operation; today?: Operation }) {
  const { id, cluster, request, campaign } = operation;

  const why = useQuery("why_operation", { operation: id }, { cluster, everyMs: 5000 }).data;
  const trace = useQuery("get_trace", { operation: id }, { cluster });
  return (
    <>
      <PageHead
        title={sentenceOf(request)}
        above={
          <>
            <a href={href("/operations")}>{t("Operations")}</a>
            <span>{id}</span>
          </>
        }
        status={
          <span role="status">
            <State of={stateOf(operation)} />
            <Since then={stateText(stateOf(operation))} today={today && stateText(stateOf(today))} />
          </span>
        }
      >
        <Controls operation={operation} />
      </PageHead>
      {isOpen(operation) && <Troubles items={why?.conditions} held={why?.held} />}
      <div class="columns">
        <Section title={t("Progress")}>
          <div class="panel padded stack">
            <Progress operation={operation} />
          </div>
        </Section>
        <Section title={t("Request")}>
          <Facts
            of={operation}
            facts={[
              {
                label: t("Cluster"),
                view: () => (
                  <a class="name" href={href(`/clusters/${cluster}`)}>
                    {cluster}
                  </a>
                ),
              },
              ...(campaign ? [{ label: t("Campaign"), view: () => <CampaignLink id={campaign} /> }] : []),
              { label: t("Person"), text: (one) => one.requested_by_name || one.requested_by },
              { label: t("Time"), view: (one) => <Time at={one.requested_at} /> },
              { label: t("Duration"), text: durationOf },
              { label: t("Reason"), text: () => why?.wanted.find((wish) => wish.operation === id)?.reason },
              {
                label: t("Details"),
                view: () => (
                  <details>
                    <summary>JSON</summary>
                    <pre>{JSON.stringify(request, null, 2)}</pre>
                  </details>
                ),
              },
            ]}
          />
        </Section>
      </div>
      <Timeline query={trace}>
        {!request?.create && (
          <a href={href(`/clusters/${cluster}`, { at: operation.requested_seq - 1 })}>
            {t("See the cluster before this change")}
          </a>
        )}
      </Timeline>
    </>
  );
}

export default function OperationPage({ id }: { id: string }) {
  const query = useQuery("get_operation", { operation: id });
  return <Loaded query={query}>{(operation, today) => <Details operation={operation} today={today} />}</Loaded>;
}
