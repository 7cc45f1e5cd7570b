import { may } from "../../api/access";
import { send } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { list, NONE, resources } from "../../i18n/format";
import { href } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { NameCheck, ReasonInput, useFields } from "../../ui/fields";
import { Form } from "../../ui/form";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { Status } from "../../ui/status";
import type { Column } from "../../ui/table";
import { Downtime, stageText } from "../campaigns/downtime";
import { CampaignLink } from "../campaigns/link";
import { Outlook, useOutlook } from "./outlook";
import { RebootForm } from "./reboot_form";

type Agent = Schema<"agent">;

const downtimeOf = ({ evacuations }: Agent) => evacuations.find(({ downtime }) => downtime)?.downtime;

function stateOf(agent: Agent): string {
  const { evacuations, nodes } = agent;
  const downtime = downtimeOf(agent);
  if (downtime) return stageText(downtime);
  if (evacuations.length === 0) return t("In use");
  if (evacuations.some(({ cause }) => cause === "maintenance")) return t("Maintenance");
  return nodes.length > 0 ? t("Evacuating") : t("Evacuated");
}

function gapsOf({ not_enforced = [], limits_unknown }: Agent): string {
  const names = {
    cpu: t("CPU"),
    memory: t("Memory"),
    disk: t("Disk"),
    sandbox: t("Sandbox"),
    processes: t("Processes"),
    files: t("Files"),
    network: t("Network"),
  };
  const gaps = [...not_enforced.map((kind) => names[kind]), ...(limits_unknown ? [t("Limits are not known")] : [])];
  return gaps.length > 0 ? list(gaps) : NONE;
}

function AgentState({ agent }: { agent: Agent }) {
  const downtime = downtimeOf(agent);
  return (
    <>
      {downtime ? (
        <Downtime of={downtime} />
      ) : (
        <Status tone={agent.evacuations.length > 0 ? "warn" : "good"}>{stateOf(agent)}</Status>
      )}
      {downtime?.campaign && (
        <p>
          <CampaignLink id={downtime.campaign} />
        </p>
      )}
      {agent.evacuations.map(({ reason }) => reason && <q>{reason}</q>)}
    </>
  );
}

const columns = (): Column<Agent>[] => [
  { label: t("Agent"), view: (agent) => <strong title={agent.agent_id}>{agent.hostname}</strong> },
  { label: t("State"), wrap: true, text: stateOf, view: (agent) => <AgentState agent={agent} /> },
  {
    label: t("Nodes"),
    wrap: true,
    text: ({ nodes }) => list(nodes.map(({ cluster, node }) => `${cluster}/${node}`)),
    view: ({ nodes }) =>
      nodes.length === 0 ? (
        NONE
      ) : (
        <div class="row">
          {nodes.map(({ cluster, node }) => (
            <a href={href(`/clusters/${cluster}`)}>{`${cluster}/${node}`}</a>
          ))}
        </div>
      ),
  },
  { label: t("Not enforced"), wrap: true, text: gapsOf },
  { label: t("Reserved"), minor: true, text: (agent) => resources(agent.reserved) },
];

function Evacuation({ agent }: { agent: string }) {
  const [{ reason }, bind] = useFields({ reason: "" });
  const outlook = useOutlook("evacuate_agent", agent);
  return (
    <Form
      action={t("Evacuate")}
      disabled={outlook.loading}
      onSubmit={() => send("evacuate_agent", { agent }, { reason })}
    >
      <Outlook of={outlook} />
      <ReasonInput {...bind("reason")} />
    </Form>
  );
}

function Loss({ agent_id: agent, hostname }: Agent) {
  const [{ reason, typed }, bind] = useFields({ reason: "", typed: "" });
  const outlook = useOutlook("declare_agent_lost", agent);
  return (
    <Form
      action={t("Declare lost")}
      danger
      disabled={outlook.loading || typed !== hostname}
      onSubmit={(emergency) => send("declare_agent_lost", { agent }, { reason }, emergency)}
    >
      <p>{t("Only for a machine that will never come back. Its nodes start elsewhere without their data.")}</p>
      <Outlook of={outlook} />
      <NameCheck expected={hostname} {...bind("typed")} />
      <ReasonInput {...bind("reason")} />
    </Form>
  );
}

function actions(agent: Agent) {
  const { agent_id, hostname, evacuations, nodes } = agent;
  const downtime = downtimeOf(agent);
  const target = { subject: hostname, params: { agent: agent_id }, body: (reason: string) => ({ reason }) };
  return (
    <>
      {!downtime && (
        <DialogButton label={t("Reboot")} title={`${t("Reboot")} · ${hostname}`} needs="reboot_agent">
          <RebootForm agent={agent_id} />
        </DialogButton>
      )}
      {downtime || evacuations.some(({ cause }) => cause === "requested") ? (
        <ConfirmButton
          key="return"
          label={t("Return to service")}
          route="return_agent"
          {...target}
          consequence={
            downtime
              ? t("Its nodes start again, so the machine must not be stopped any more.")
              : t("New nodes may be placed on this agent again.")
          }
        />
      ) : (
        <DialogButton
          key="evacuate"
          label={t("Evacuate")}
          title={`${t("Evacuate")} · ${hostname}`}
          needs="evacuate_agent"
        >
          <Evacuation agent={agent_id} />
        </DialogButton>
      )}
      {nodes.length > 0 && (
        <DialogButton label={t("Declare lost")} title={`${t("Declare lost")} · ${hostname}`} needs="declare_agent_lost">
          <Loss {...agent} />
        </DialogButton>
      )}
    </>
  );
}

export function Agents() {
  const query = useQuery("list_agents", { cursor: pageCursor(), limit: 50 });
  return (
    <Section
      title={t("Agents")}
      hint={t("The machines that hold nodes or are being evacuated.")}
      actions={
        <>
          <a href={href("/capacity")}>{t("All agents, with what is free")}</a>
          {may("reboot_agent") && (
            <a class="button" href={href("/campaigns/agents")}>
              {t("Maintain agents")}
            </a>
          )}
        </>
      }
    >
      <PagedTable
        query={query}
        label={t("Agents")}
        columns={columns()}
        id={(agent) => agent.agent_id}
        actions={actions}
      />
    </Section>
  );
}
