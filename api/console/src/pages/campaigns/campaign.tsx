// One campaign: how far it is, its waves, the agents that are down for it, and its trace.
import { useQuery } from "../../api/query";
import type { Campaign, Schema } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { Loaded } from "../../ui/feedback";
import { PageHead, Section, Time } from "../../ui/layout";
import { Since, Table } from "../../ui/table";
import { Timeline } from "../log/timeline";
import { Controls } from "./controls";
import { Downtime } from "./downtime";
import { CampaignState, campaignStateText, progressOf, workOf } from "./model";
import { Plan } from "./plan";
import { Progress } from "./progress";
import { Waves } from "./waves";

type Agent = Schema<"campaign">["agents"][number];

/** Beyond so many targets the trace is too long to read again at every event. */
const TRACED_LIVE_MAX = 16;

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

function Details({ campaign, agents, today }: { campaign: Campaign; agents: Agent[]; today?: Campaign }) {
  const ignoreEvents = progressOf(campaign).total > TRACED_LIVE_MAX;
  const trace = useQuery("get_trace", { operation: campaign.id }, { ignoreEvents });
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
      <div class="columns">
        <Section title={t("Progress")}>
          <Progress campaign={campaign} />
        </Section>
        <Section title={t("Request")}>
          <Plan campaign={campaign} />
        </Section>
      </div>
      {agents.length > 0 && <Agents agents={agents} />}
      <Waves campaign={campaign} />
      <Timeline query={trace} />
    </>
  );
}

export function CampaignPage({ id }: { id: string }) {
  const query = useQuery("get_campaign", { campaign: id });
  return (
    <Loaded query={query}>
      {({ campaign, agents }, today) => <Details campaign={campaign} agents={agents} today={today?.campaign} />}
    </Loaded>
  );
}
