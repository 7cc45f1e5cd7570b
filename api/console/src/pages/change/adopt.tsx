// Adopting a cluster that runs outside: what the server proposes from its nodes, and the form that accepts it.
import { engineTitle } from "../../api/engines";
import { useList, useObservation } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { bytes, duration, list, resources } from "../../i18n/format";
import { href, param, setParams } from "../../router";
import { Loaded } from "../../ui/feedback";
import { Checkbox, Input, Select, useFields } from "../../ui/fields";
import { Form } from "../../ui/form";
import { PageHead, Section } from "../../ui/layout";
import { Sentences } from "../../ui/sentences";
import { Table } from "../../ui/table";
import { NODE_ROLES } from "../cluster/model";
import { ChangeForm } from "./change_form";

type Proposal = Schema<"adoption">;

const Findings = ({ title, of }: { title: string; of: string[] }) =>
  of.length === 0 ? null : (
    <Section title={title}>
      <Sentences of={of} />
    </Section>
  );

function AdoptForm({ proposal, tenant }: { proposal: Proposal; tenant: string }) {
  const { origin, spec, obstacles } = proposal;
  const [{ name, despite }, bind] = useFields({ name: "", despite: false });
  const isAccepted = name && (despite || obstacles.length === 0);
  return (
    <ChangeForm
      route="create_cluster"
      params={{}}
      cluster={{ name }}
      body={isAccepted ? { name, tenant, origin, spec } : undefined}
      action={t("Watch cluster")}
    >
      <p class="lead">
        {t("{name} runs {version}. A move copies {size} and takes about {time}.", {
          name: origin.cluster_name,
          version: engineTitle(spec.version),
          size: bytes(proposal.bytes),
          time: duration(proposal.seconds * 1000),
        })}
      </p>
      <Table
        label={t("Nodes")}
        rows={spec.node_groups ?? []}
        id={({ name }) => name ?? ""}
        columns={[
          { label: t("Group"), text: ({ name }) => name },
          { label: t("Roles"), text: ({ roles }) => list(roles?.map((role) => t(NODE_ROLES[role]))) },
          { label: t("Nodes"), text: (group) => `${group.count} × ${resources(group.resources)}`, wrap: true },
        ]}
      />
      <Findings title={t("Obstacles")} of={obstacles} />
      <Findings title={t("Change on the old nodes before a move")} of={proposal.owner_changes} />
      <Findings title={t("Notes")} of={proposal.notes} />
      <Input label={t("Name")} hint={t("Lower-case letters, digits and hyphens.")} required {...bind("name")} />
      {obstacles.length > 0 && (
        <Checkbox label={t("Watch it now, and remove the obstacles before a move")} {...bind("despite")} />
      )}
    </ChangeForm>
  );
}

function Look({ tenants }: { tenants: string[] }) {
  const asked = { from: param("from"), tenant: param("tenant") };
  const [values, bind] = useFields({ from: asked.from, tenant: asked.tenant || (tenants[0] ?? "") });
  const query = useObservation("propose_adoption", asked, { skip: !asked.from, ignoreEvents: true });
  return (
    <>
      <Form action={t("Read cluster")} onSubmit={async () => setParams(values)}>
        <div class="field-row">
          <Input
            label={t("URL of one node")}
            hint={t("An administrator has to allow it.")}
            required
            {...bind("from")}
          />
          <Select label={t("Tenant")} options={tenants} {...bind("tenant")} />
        </div>
      </Form>
      <Loaded query={query}>{(proposal) => <AdoptForm proposal={proposal} tenant={asked.tenant} />}</Loaded>
    </>
  );
}

export default function AdoptPage() {
  const query = useList("list_tenants", { limit: 500 }, { ignoreEvents: true });
  return (
    <>
      <PageHead
        title={t("Adopt cluster")}
        hint={t("A cluster that runs without ESaaS is only watched at first. A move then takes it over.")}
        above={<a href={href("/clusters")}>{t("Clusters")}</a>}
      />
      <Loaded query={query}>{(tenants) => <Look tenants={tenants.map(({ name }) => name)} />}</Loaded>
    </>
  );
}
