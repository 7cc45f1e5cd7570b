// Where and how clients connect.
import { useState } from "preact/hooks";
import { documentType } from "../../api/engines";
import { useObservation, useQuery } from "../../api/query";
import type { Cluster, Schema } from "../../api/types";
import { t } from "../../i18n";
import { list, NONE } from "../../i18n/format";
import { href } from "../../router";
import { Copyable } from "../../ui/copy";
import { Problem } from "../../ui/feedback";
import { ConfirmButton } from "../../ui/confirm";
import { Segments } from "../../ui/fields";
import { Section } from "../../ui/layout";
import { Facts, type Column } from "../../ui/table";
import { clientUrls, elasticsearchNodes, isReleased, isSecured, usersOf, type ClusterProps } from "./model";

const authorityFile = ({ name }: Cluster) => `${name}-ca.pem`;

type Lasting = Schema<"connection">;

const Download = ({ pem, file }: { pem: string; file: string }) => (
  <a href={`data:application/x-pem-file,${encodeURIComponent(pem)}`} download={file}>
    {t("Download {file}", { file })}
  </a>
);

const authoritySteps = () => ({
  add: {
    label: t("Add a new CA"),
    consequence: t("The nodes restart one at a time. Then give the new file to all clients."),
  },
  use: {
    label: t("Use the new CA"),
    consequence: t("The nodes restart one at a time. Clients without the new file are cut off."),
  },
  drop: {
    label: t("Drop the old CA"),
    consequence: t("The nodes restart one at a time, and the old key is erased."),
  },
});

/** `also` is the authority of the gateways: one file serves for every address. */
function Authority({ cluster, also = "" }: ClusterProps & { also?: string }) {
  const { data, error, unrecorded } = useObservation("get_security", { cluster: cluster.name });
  if (unrecorded) return <>{NONE}</>;
  if (!data) return <Problem error={error} />;
  if (!data.ca_certificate) return <>{t("Available when the first node starts.")}</>;
  const file = authorityFile(cluster);
  const authority = data.next_authority_step ?? "add";
  return (
    <div class="row">
      <Download pem={(data.ca_certificate.includes(also) ? "" : also) + data.ca_certificate} file={file} />
      <ConfirmButton
        key={authority}
        {...authoritySteps()[authority]}
        route="restart_cluster"
        subject={cluster.name}
        params={{ cluster: cluster.name }}
        body={(reason: string) => ({ authority, reason })}
      />
    </div>
  );
}

export const securityText = (secured: boolean) =>
  secured ? t("On: clients need TLS and a password.") : t("Off: the nodes answer anyone who reaches them.");

function securityFacts(cluster: Cluster, pem?: string): Column<Cluster>[] {
  const state = { label: t("Security"), text: (one: Cluster) => securityText(isSecured(one)) };
  const label = t("CA certificate");
  if (isSecured(cluster)) return [state, { label, view: () => <Authority cluster={cluster} also={pem} /> }];
  return pem ? [state, { label, view: () => <Download pem={pem} file={authorityFile(cluster)} /> }] : [state];
}

function lastingFacts({
  url,
  is_lasting,
  other_urls = [],
  kibana_url,
  service_url,
  transport,
}: Lasting): Column<Cluster>[] {
  const rows: [string, (string | undefined)[]][] = [
    [t("URL"), [url, ...other_urls]],
    [t("Kibana"), [kibana_url]],
    [t("Within Kubernetes"), [service_url === url ? undefined : service_url]],
    [t("Transport clients"), [transport]],
  ];
  return (is_lasting ? rows : [])
    .filter(([, texts]) => texts[0])
    .map(([label, texts]) => ({
      label,
      view: () => <>{texts.map((text) => text && <Copyable key={text} text={text} />)}</>,
    }));
}

function Snippets({ of }: { of: NonNullable<Lasting["snippets"]> }) {
  const [language, setLanguage] = useState<keyof typeof of>("curl");
  return (
    <div class="stack">
      <Segments<keyof typeof of>
        label={t("Client")}
        options={[
          ["curl", "curl"],
          ["python", "Python"],
          ["java", "Java"],
        ]}
        value={language}
        onValue={setLanguage}
      />
      <Copyable block text={of[language].trimEnd()} />
    </div>
  );
}

/** A follower's proxies have its own certificate, but the engine and the users behind them are those of `serving`. */
function IndexCommand({ cluster, serving, lasting }: ClusterProps & { serving: Cluster; lasting: Lasting }) {
  const url = lasting.url ?? clientUrls(cluster)[0];
  const proxied = cluster.endpoints.length > 0;
  if (cluster.following && !proxied)
    return <a href={href(`/clusters/${serving.name}`)}>{t("Write to {source} instead", cluster.following)}</a>;
  if (!url) return <>{NONE}</>;
  const secured = isSecured(cluster);
  const proxyUser = proxied ? cluster.spec?.access?.users[0] : undefined;
  const withRole = (wanted: string) => usersOf(serving).find(({ role }) => role === wanted);
  const user = secured ? (withRole("writer") ?? withRole("admin")) : proxyUser;
  if (secured && !user)
    return <a href={href(`/clusters/${serving.name}/configuration/security`)}>{t("First add a user who may write")}</a>;
  const words = [
    "curl",
    (lasting.url ? lasting.ca_certificate : secured) && `--cacert ${authorityFile(cluster)}`,
    user && `-u ${user.name}`,
    `${url}/notes/${documentType(serving.spec?.version ?? "")}`,
    `-H 'Content-Type: application/json' -d '{"text":"hello"}'`,
  ];
  return (
    <>
      <Copyable block text={words.filter(Boolean).join(" ")} />
      {secured && (
        <p class="quiet small">{t("Run it in the folder with the CA certificate. It asks for the password.")}</p>
      )}
    </>
  );
}

function ports(cluster: Cluster, kind: "http_port" | "transport_port"): string {
  return list([...new Set(elasticsearchNodes(cluster).map(({ place }) => place?.[kind].toString()))]);
}

export function Connection({ cluster, today }: ClusterProps) {
  const source = useQuery("get_cluster", { cluster: cluster.following?.source ?? "" }, { skip: !cluster.following });
  const serving = cluster.following ? source.data : cluster;
  const urls = clientUrls(cluster);
  const skip = cluster.endpoints.length === 0 && !cluster.addresses;
  const lasting = useObservation("get_connection", { cluster: cluster.name }, { skip }).data ?? {};
  const { snippets } = lasting;
  const nodePorts: Column<Cluster>[] = [
    { label: t("HTTP port"), text: (one) => ports(one, "http_port") },
    { label: t("Transport port"), text: (one) => ports(one, "transport_port") },
  ];
  const facts: Column<Cluster>[] = [
    ...lastingFacts(lasting),
    {
      label: lasting.is_lasting ? t("Proxies") : t("Addresses"),
      text: (one) => list(clientUrls(one)),
      view: () => (urls.length > 0 ? urls.map((url) => <Copyable key={url} text={url} />) : NONE),
    },
    ...(isReleased(cluster) ? [] : nodePorts),
    ...securityFacts(cluster, lasting.ca_certificate),
    {
      label: t("Index a document"),
      view: () => (serving ? <IndexCommand cluster={cluster} serving={serving} lasting={lasting} /> : NONE),
    },
    ...(snippets ? [{ label: t("Connect"), view: () => <Snippets of={snippets} /> }] : []),
  ];
  return (
    <Section title={t("Connection")}>
      <Facts of={cluster} today={today} facts={facts} />
    </Section>
  );
}
