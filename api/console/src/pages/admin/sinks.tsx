import { useQuery } from "../../api/query";
import { t } from "../../i18n";
import { list, number } from "../../i18n/format";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import { Said } from "../../ui/sentences";
import { Status } from "../../ui/status";
import type { Column } from "../../ui/table";
import { SinkForm, type Sink } from "./sink_form";

function delivery({ stalled, failures, last_error, lag_events }: Sink) {
  if (!stalled && !failures) {
    return lag_events > 0 ? (
      <Status tone="busy">{t("Sending")}</Status>
    ) : (
      <Status tone="good">{t("Up to date")}</Status>
    );
  }
  return (
    <>
      <Status tone={stalled ? "bad" : "warn"}>{stalled ? t("Stalled") : t("Retrying")}</Status>
      <Said class="quiet small" text={stalled?.why ?? last_error} />
    </>
  );
}

const columns = (): Column<Sink>[] => [
  { label: t("Name"), view: ({ name }) => <strong>{name}</strong> },
  {
    label: t("Destination"),
    wrap: true,
    text: ({ webhook, kafka }) => webhook?.url ?? `Kafka ${kafka?.brokers} · ${kafka?.topic}`,
  },
  {
    label: t("Events of"),
    minor: true,
    wrap: true,
    text: ({ tenant, cluster, kinds = [] }) => list([tenant || t("All tenants"), cluster, ...kinds]),
  },
  { label: t("State"), wrap: true, view: delivery },
  { label: t("Events behind"), numeric: true, text: (sink) => number(sink.lag_events) },
];

const actions = (sink: Sink) => (
  <>
    <DialogButton label={t("Edit")} title={`${t("Edit")} · ${sink.name}`} needs="put_sink">
      <SinkForm sink={sink} />
    </DialogButton>
    <ConfirmButton
      label={t("Remove")}
      subject={sink.name}
      danger
      route="remove_sink"
      params={{ sink: sink.name }}
      consequence={t("No more events are sent, and the sink's position is forgotten.")}
    />
  </>
);

export function Sinks() {
  const query = useQuery("list_sinks", { cursor: pageCursor() }, { everyMs: 5000 });
  return (
    <Section
      title={t("Sinks")}
      hint={t("Send every event to a webhook or to Kafka, in order and at least once.")}
      actions={
        <DialogButton class="primary" label={t("Add sink")} needs="put_sink">
          <SinkForm taken={query.data?.items?.map(({ name }) => name)} />
        </DialogButton>
      }
    >
      <PagedTable query={query} label={t("Sinks")} columns={columns()} id={({ name }) => name} actions={actions} />
    </Section>
  );
}
