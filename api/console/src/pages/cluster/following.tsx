// How a cluster follows another one.
import { may } from "../../api/access";
import type { Cluster, Schema } from "../../api/types";
import { labelOf, t, type Label } from "../../i18n";
import { list, number } from "../../i18n/format";
import { href } from "../../router";
import { Section, Time } from "../../ui/layout";
import { Facts, type Column } from "../../ui/table";
import { isFollower, type ClusterProps } from "./model";

const STAGES: Record<NonNullable<Schema<"model.Following">["stage"]>, Label> = {
  copying: "Copying indices",
  following: "Following the source",
  comparing: "Comparing answers",
  last_pass: "Last pass: the source refuses writes",
  unblocking: "Allowing writes to the source again",
  rescuing: "Counting lost writes",
  released: "Released",
};

export const Findings = ({ findings }: { findings: string[] }) => (
  <ul class="bullets" lang="en">
    {findings.map((finding) => (
      <li>{finding}</li>
    ))}
  </ul>
);

function lostWrites({ following }: Cluster): string | undefined {
  if (!following) return undefined;
  const { lost_writes: count, source } = following;
  if (count === undefined) return t("Not counted yet");
  return count === 0 ? number(0) : t("{count}, kept in the index esaas-lost-writes of {source}", { count, source });
}

export function Following({ cluster, today }: ClusterProps) {
  if (!cluster.following) return null;
  const { source, stage, since_at, lost_writes, findings, left_behind } = cluster.following;
  const follows = isFollower(cluster);
  const facts: Column<Cluster>[] = [
    {
      label: t("Source cluster"),
      text: ({ following }) => following?.source,
      view: () => (
        <a class="name" href={href(`/clusters/${source}`)}>
          {source}
        </a>
      ),
    },
    { label: t("Stage"), text: ({ following }) => labelOf(STAGES, following?.stage) },
    { label: t("Since"), view: () => <Time at={since_at} /> },
  ];
  if (follows) facts.push({ label: t("Automatic failover"), text: (one) => t(one.following?.failover ? "On" : "Off") });
  if (stage === "rescuing" || lost_writes !== undefined) facts.push({ label: t("Lost writes"), text: lostWrites });
  if (follows && findings.length > 0)
    facts.push({
      label: t("Findings"),
      text: (one) => list(one.following?.findings),
      view: () => <Findings findings={findings} />,
    });
  if (left_behind)
    facts.push({
      label: t("Differences at the switch"),
      text: (one) => list(one.following?.left_behind?.items),
      view: () => <Findings findings={left_behind.items} />,
    });
  const actions = follows && may("switch_cluster") && (
    <>
      <a class="button" href={href(`/clusters/${cluster.name}/change/switch`)}>
        {t("Switch")}
      </a>
      <a class="button" href={href(`/clusters/${cluster.name}/change/release`)}>
        {t("Release")}
      </a>
    </>
  );
  return (
    <Section
      title={t("Following")}
      actions={actions}
      hint={
        cluster.endpoints.length > 0
          ? t("This cluster's proxies send all requests to {source}.", { source })
          : undefined
      }
    >
      <Facts of={cluster} today={today} facts={facts} />
    </Section>
  );
}
