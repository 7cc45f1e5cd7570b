// Who asks what of a cluster, and how much each user may ask.
import { useObservation } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { number, percent, time } from "../../i18n/format";
import { href } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Empty, Loaded } from "../../ui/feedback";
import { Input, NumberInput, Rows, useFields } from "../../ui/fields";
import { Section } from "../../ui/layout";
import { Table, type Column } from "../../ui/table";
import { ChangeForm } from "../change/change_form";
import { companionCount, type ClusterProps } from "../cluster/model";

type Group = Schema<"query_group">;
type Limit = Schema<"model.UserLimit">;

const limitsOf = ({ cluster }: ClusterProps) => cluster.spec?.access?.limits?.users ?? [];

const groupColumns = (): Column<Group>[] => [
  { label: t("User"), text: ({ user }) => user },
  {
    label: t("Query"),
    wrap: true,
    view: ({ path, shape }) => (
      <>
        <strong>{path}</strong>
        <p>
          <code class="shape quiet">{shape}</code>
        </p>
      </>
    ),
  },
  { label: t("Share"), numeric: true, text: (group) => `${percent(group.percent / 100)} (${number(group.count)})` },
  { label: t("Mean (ms)"), numeric: true, text: ({ mean_ms }) => number(mean_ms) },
  { label: t("Longest (ms)"), numeric: true, minor: true, text: ({ max_ms }) => number(max_ms) },
  { label: t("Last seen"), minor: true, text: ({ last_at }) => time(last_at) },
];

function Groups({ title, hint, groups }: { title: string; hint: string; groups: Group[] }) {
  const id = ({ user, path, shape }: Group) => `${user} ${path} ${shape}`;
  return (
    <Section title={title} hint={hint}>
      <Table label={title} columns={groupColumns()} rows={groups} id={id} />
    </Section>
  );
}

function LimitsForm({ cluster }: ClusterProps) {
  const shown = ({ user, requests_per_s, concurrent }: Limit) => ({
    user,
    rate: String(requests_per_s || ""),
    concurrent: String(concurrent || ""),
  });
  const [values, bind] = useFields({ users: limitsOf({ cluster }).map(shown) });
  const users = values.users.map(({ user, rate, concurrent }) => ({
    user: user.trim(),
    requests_per_s: Number(rate),
    concurrent: Number(concurrent),
  }));
  return (
    <ChangeForm
      route="put_proxies"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={{ count: companionCount(cluster, "proxy"), limits: { users } }}
      action={t("Set limits")}
    >
      <p>{t("A row without a user applies to each of the others. An empty number limits nothing.")}</p>
      <Rows label={t("Limits")} add={t("Add limit")} blank={{ user: "", rate: "", concurrent: "" }} {...bind("users")}>
        {(bind) => (
          <>
            <Input label={t("User")} {...bind("user")} />
            <NumberInput label={t("Requests a second")} {...bind("rate")} />
            <NumberInput label={t("Requests at once")} {...bind("concurrent")} />
          </>
        )}
      </Rows>
    </ChangeForm>
  );
}

function Limits({ cluster }: ClusterProps) {
  const most = (value: number) => (value ? number(value) : undefined);
  return (
    <Section
      title={t("Limits")}
      hint={t("For each user at each proxy. Requests beyond them get the status 429.")}
      actions={
        <DialogButton label={t("Set limits")} needs="put_proxies">
          <LimitsForm cluster={cluster} />
        </DialogButton>
      }
    >
      <Table<Limit>
        label={t("Limits")}
        columns={[
          { label: t("User"), text: ({ user }) => user || t("Each of the others") },
          { label: t("Requests a second"), numeric: true, text: (limit) => most(limit.requests_per_s) },
          { label: t("Requests at once"), numeric: true, text: (limit) => most(limit.concurrent) },
        ]}
        rows={limitsOf({ cluster })}
        id={({ user }) => user}
        empty={t("No user is limited.")}
      />
    </Section>
  );
}

export default function Queries({ cluster }: ClusterProps) {
  const hasProxies = companionCount(cluster, "proxy") > 0;
  const query = useObservation("list_queries", { cluster: cluster.name }, { everyMs: 10_000, skip: !hasProxies });
  if (!hasProxies) {
    return (
      <Empty title={t("Queries are sampled and limited by the cluster's proxies.")}>
        <a href={href(`/clusters/${cluster.name}/change/proxies`)}>{t("Add proxies first")}</a>
      </Empty>
    );
  }
  return (
    <>
      <Loaded query={query}>
        {({ sampled, slow_ms, slow, frequent }) => (
          <>
            <Groups
              title={t("Slow queries")}
              hint={t("Recent searches that took at least {ms} ms, without their values.", { ms: number(slow_ms) })}
              groups={slow}
            />
            <Groups
              title={t("Frequent queries")}
              hint={t("Among the last {count} {search|searches}.", { count: sampled })}
              groups={frequent}
            />
          </>
        )}
      </Loaded>
      <Limits cluster={cluster} />
    </>
  );
}
