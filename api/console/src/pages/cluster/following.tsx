// How a cluster follows another one.
import { may } from "../../api/access";
import { useQuery } from "../../api/query";
import type { Cluster, Schema } from "../../api/types";
import { labelOf, t, type Label } from "../../i18n";
import { duration, exactDuration, list, NONE, number } from "../../i18n/format";
import { href, moment } from "../../router";
import { Section, Time } from "../../ui/layout";
import { Sentences } from "../../ui/sentences";
import { Facts, type Column } from "../../ui/table";
import { isFollower, isUrl, type ClusterProps } from "./model";

const STAGES: Record<NonNullable<Schema<"model.Following">["stage"]>, Label> = {
  copying: "Copying indices",
  following: "Following the source",
  comparing: "Comparing answers",
  last_pass: "Last pass: the source refuses writes",
  unblocking: "Allowing writes to the source again",
  rescuing: "Counting lost writes",
  released: "Released",
};

/** It changes without an event. */
function Lag({ cluster }: { cluster: string }) {
  const { data } = useQuery("get_cluster", { cluster }, { ignoreEvents: true, everyMs: 5000 });
  if (!data) return <>{NONE}</>;
  if (data.lag_s === undefined) return <>{t("Unknown: no pass has copied every index yet.")}</>;
  return <>{data.lag_s === 0 ? t("Less than a second") : duration(data.lag_s * 1000)}</>;
}

function Copied({ cluster }: { cluster: string }) {
  const { data } = useQuery("get_cluster", { cluster }, { ignoreEvents: true, everyMs: 5000 });
  return <>{data?.copied_documents === undefined ? NONE : number(data.copied_documents)}</>;
}

function stageText({ following }: Cluster) {
  const waits = following?.stage === "last_pass" && isUrl(following.source);
  return waits ? t("Last pass: waiting until the source refuses writes") : labelOf(STAGES, following?.stage);
}

function rateText({ following }: Cluster): string {
  return following?.rate_max_mib ? t("{count} MiB a second", { count: following.rate_max_mib }) : t("No limit");
}

function failoverText({ following }: Cluster): string {
  if (!following?.failover) return t("Off");
  if (following.lag_max_s === undefined) return t("On, up to the installation's lag limit");
  return t("On, up to a lag of {time}", { time: exactDuration(following.lag_max_s) });
}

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
      view: () =>
        isUrl(source) ? (
          <span class="name">{source}</span>
        ) : (
          <a class="name" href={href(`/clusters/${source}`)}>
            {source}
          </a>
        ),
    },
    { label: t("Stage"), text: stageText },
    { label: t("Since"), view: () => <Time at={since_at} /> },
  ];
  if (stage === "copying" && !moment.value)
    facts.push({ label: t("Documents so far"), view: () => <Copied cluster={cluster.name} /> });
  if (follows && !moment.value) facts.push({ label: t("Lag"), view: () => <Lag cluster={cluster.name} /> });
  if (follows) facts.push({ label: t("Rate limit"), text: rateText });
  if (follows && !isUrl(source)) facts.push({ label: t("Automatic failover"), text: failoverText });
  if (stage === "rescuing" || lost_writes !== undefined) facts.push({ label: t("Lost writes"), text: lostWrites });
  if (follows && findings.length > 0)
    facts.push({
      label: t("Findings"),
      text: (one) => list(one.following?.findings),
      view: () => <Sentences of={findings} />,
    });
  if (left_behind)
    facts.push({
      label: t("Differences at the switch"),
      text: (one) => list(one.following?.left_behind?.items),
      view: () => <Sentences of={left_behind.items} />,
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
        cluster.endpoints.length > 0 && !isUrl(source)
          ? t("This cluster's proxies send all requests to {source}.", { source })
          : undefined
      }
    >
      <Facts of={cluster} today={today} facts={facts} />
    </Section>
  );
}
