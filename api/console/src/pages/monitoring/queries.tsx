// Who asks what of a cluster.
import { useObservation } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { number, percent, time } from "../../i18n/format";
import { href } from "../../router";
import { Empty, Loaded } from "../../ui/feedback";
import { Section } from "../../ui/layout";
import { Table, type Column } from "../../ui/table";
import { EditLink } from "../configuration/link";
import { companionCount, type ClusterProps } from "../cluster/model";

type Group = Schema<"query_group">;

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

export default function Queries({ cluster }: ClusterProps) {
  const hasProxies = companionCount(cluster, "proxy") > 0;
  const query = useObservation("list_queries", { cluster: cluster.name }, { everyMs: 10_000, skip: !hasProxies });
  if (!hasProxies) {
    return (
      <Empty title={t("Queries are sampled and limited by the cluster's proxies.")}>
        <a href={href(`/clusters/${cluster.name}/configuration/proxies`)}>{t("Add proxies first")}</a>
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
      <div class="row">
        <EditLink cluster={cluster} section="proxies" label={t("Set limits")} />
      </div>
    </>
  );
}
