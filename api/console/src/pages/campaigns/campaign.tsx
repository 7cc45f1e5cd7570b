// One campaign: how far it is, its waves, the agents that are down for it, and its trace.
import { useQuery } from "../../api/query";
import type { Campaign, Schema } from "../../api/types";
import { t } from "../../i18n";
import { href, hrefWith, param } from "../../router";
import { Conditions } from "../../ui/conditions";
import { ConfirmButton } from "../../ui/confirm";
import { Loaded } from "../../ui/feedback";
import { PageHead, Section, Time } from "../../ui/layout";
import { Since, Table } from "../../ui/table";
import { Timeline } from "../log/timeline";
import { Controls } from "./controls";
import { Downtime } from "./downtime";
import { CampaignState, campaignStateText, workOf } from "./model";
import { Plan } from "./plan";
import { Progress } from "./progress";
import { Waves } from "./waves";

type Agent = Schema<"campaign">["agents"][number];

const returnButton = ({ agent_id, hostname, downtime: { stage } }: Agent) =>
  (stage === "ready" || stage === "overdue") && (
    <ConfirmButton
      label={t("Return to service")}
      subject={hostname}
      route="return_agent"
      params={{ agent: agent_id }}
      body={(reason) => ({ reason })}
      consequence={t("Its nodes start again, so the machine must not be stopped any more.")}
    />
  );

function Agents({ agents }: { agents: Agent[] }) {
  return (
    <Section title={t("Agents in maintenance")}>
      <Table
        label={t("Agents in maintenance")}
        rows={agents}
        id={({ agent_id }) => agent_id}
        columns={[
          { label: t("Agent"), view: (agent) => <strong title={agent.agent_id}>{agent.hostname}</strong> },
          { label: t("Stage"), wrap: true, view: ({ downtime }) => <Downtime of={downtime} /> },
          { label: t("Since"), minor: true, view: ({ downtime }) => <Time at={downtime.since_at} /> },
        ]}
        actions={returnButton}
      />
    </Section>
  );
}

/** It is long, and the server reads all events of the campaign for it. */
function Trace({ id }: { id: string }) {
  const query = useQuery("get_trace", { operation: id }, { ignoreEvents: true, skip: !param("trace") });
  return param("trace") ? (
    <Timeline query={query} />
  ) : (
    <a href={hrefWith({ trace: "true" })}>{t("Show every event")}</a>
  );
}

function Details({
  campaign,
  agents,
  conditions = [],
  requested_by_name,
  today,
}: Schema<"campaign"> & { today?: Campaign }) {
  return (
    <>
      <PageHead
        title={workOf(campaign)}
        above={
          <>
            <a href={href("/campaigns")}>{t("Campaigns")}</a>
            <span>{campaign.id}</span>
          </>
        }
        status={
          <span role="status">
            <CampaignState of={campaign} />
            <Since then={campaignStateText(campaign)} today={today && campaignStateText(today)} />
          </span>
        }
      >
        <Controls campaign={campaign} />
      </PageHead>
      <Conditions items={conditions} named />
      <div class="columns">
        <Section title={t("Progress")}>
          <Progress campaign={campaign} />
        </Section>
        <Section title={t("Request")}>
          <Plan campaign={campaign} person={requested_by_name} />
        </Section>
      </div>
      {agents.length > 0 && <Agents agents={agents} />}
      <Waves campaign={campaign} />
      <Trace id={campaign.id} />
    </>
  );
}

export function CampaignPage({ id }: { id: string }) {
  const query = useQuery("get_campaign", { campaign: id });
  return <Loaded query={query}>{(shown, today) => <Details {...shown} today={today?.campaign} />}</Loaded>;
}
