// What runs beside a cluster. Each instance also has a tile among the nodes, with its address and its log.
import { may } from "../../api/access";
import { useQuery } from "../../api/query";
import type { Cluster, Schema } from "../../api/types";
import { t } from "../../i18n";
import { list, number } from "../../i18n/format";
import { said } from "../../i18n/server";
import { href } from "../../router";
import { Section } from "../../ui/layout";
import { Status } from "../../ui/status";
import { Facts, type Column } from "../../ui/table";
import { companionCount, companionGroups, isReleased, isSecured, type ClusterProps } from "./model";

type Companion = Schema<"companion">;

const healthText = (companion?: Companion) => (companion ? t("{healthy} of {count} healthy", companion) : t("Removed"));

function Details({ companion, form }: { companion: Companion; form?: string }) {
  const { kind, kafka, parameters, healthy, count, instances } = companion;
  return (
    <>
      <div class="row">
        <Status tone={healthy >= count ? "good" : healthy > 0 ? "warn" : "bad"}>{healthText(companion)}</Status>
        <span class="tag">{kind}</span>
        {form && (
          <a class="end" href={href(form)}>
            {t("Edit")}
          </a>
        )}
      </div>
      <p class="quiet">{kafka && t("Reads {topics} from {name}", { name: kafka.name, topics: list(kafka.topics) })}</p>
      <code class="quiet">{parameters.map(({ key, value }) => `${key}=${value}`).join(", ")}</code>
      {instances.map(
        ({ node, healthy, failure, why }) =>
          !healthy &&
          (failure || why) && (
            <p key={node} class="small">
              {node}: {said(failure || why)}
            </p>
          ),
      )}
    </>
  );
}

export function Companions({ cluster, today }: ClusterProps) {
  const groups = companionGroups(cluster);
  const query = useQuery("list_companions", { cluster: cluster.name }, { everyMs: 5000, skip: groups.length === 0 });
  const form = may("set_companion") ? `/clusters/${cluster.name}/configuration/companions` : undefined;
  const kibanaUrl = cluster.endpoints.find(({ serves }) => serves)?.kibana_url;
  const kibana = (one: Cluster) => (companionCount(one, "kibana") > 0 ? t("Installed") : undefined);
  const facts: Column<Cluster>[] = [
    { label: t("Proxies"), text: (one) => number(companionCount(one, "proxy") || undefined) },
  ];
  if (!isSecured(cluster))
    facts.push({ label: t("Proxy users"), text: ({ spec }) => list(spec?.access?.users.map(({ name }) => name)) });
  if (!isReleased(cluster))
    facts.unshift({
      label: t("Kibana"),
      text: kibana,
      view: (one) =>
        kibanaUrl ? (
          <a href={kibanaUrl} target="_blank" rel="noreferrer">
            {t("Open Kibana")}
          </a>
        ) : (
          kibana(one)
        ),
    });
  for (const { name } of groups) {
    const find = (one: Cluster) => (one === today ? query.today : query.data)?.items.find((item) => item.name === name);
    const companion = find(cluster);
    if (companion)
      facts.push({
        label: name,
        text: (one) => healthText(find(one)),
        view: () => <Details companion={companion} form={form} />,
      });
  }
  return (
    <Section
      title={t("Companions")}
      actions={form && !isReleased(cluster) && <a href={href(form)}>{t("Add a companion")}</a>}
    >
      <Facts of={cluster} today={today} facts={facts} none={t("No proxies, Kibana or other companions.")} />
    </Section>
  );
}
