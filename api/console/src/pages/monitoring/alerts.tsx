// Firing alerts and silences, of one cluster or of all. Those without a cluster are about the controller.
import { send } from "../../api/client";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { time } from "../../i18n/format";
import { href } from "../../router";
import { Severity } from "../../ui/conditions";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { optionsOf, ReasonInput, Select, useFields } from "../../ui/fields";
import { Form } from "../../ui/form";
import { Section, Time } from "../../ui/layout";
import { Said } from "../../ui/sentences";
import { Table, type Column } from "../../ui/table";

type Alert = Schema<"alert">;
type Silence = Schema<"listed_silence">;

const SECONDS = {
  "3600": "1 hour",
  "21600": "6 hours",
  "86400": "1 day",
  "604800": "7 days",
  "2592000": "30 days",
} as const;

function SilenceForm({ cluster, name: alert }: Alert) {
  const [{ for_s, reason }, bind] = useFields({ for_s: "3600", reason: "" });
  const body = { for_s: Number(for_s), reason };
  return (
    <Form
      action={t("Silence")}
      onSubmit={() =>
        cluster ? send("silence_alert", { cluster, alert }, body) : send("silence_controller_alert", { alert }, body)
      }
    >
      <p>
        {t("This mutes every alert of this name for {subject}. It does not remove the cause.", {
          subject: cluster || t("the controller"),
        })}
      </p>
      <Select label={t("Silence for")} options={optionsOf(SECONDS)} {...bind("for_s")} />
      <ReasonInput required {...bind("reason")} />
    </Form>
  );
}

const alertActions = (alert: Alert) => (
  <>
    {!alert.silence && (
      <DialogButton
        label={t("Silence")}
        title={`${t("Silence")} · ${alert.name}`}
        needs={alert.cluster ? "silence_alert" : "silence_controller_alert"}
      >
        <SilenceForm {...alert} />
      </DialogButton>
    )}
    <a class="button" href={href(`/log/${alert.seq}`)}>
      {t("Trace")}
    </a>
  </>
);

function endSilence({ cluster, alert }: Silence) {
  const question = {
    label: t("End silence"),
    subject: alert,
    consequence: t("Alerts of this name are reported again."),
    body: (reason: string) => ({ reason }),
  };
  return cluster ? (
    <ConfirmButton route="end_silence" params={{ cluster, alert }} {...question} />
  ) : (
    <ConfirmButton route="end_controller_silence" params={{ alert }} {...question} />
  );
}

const alertText = ({ name, summary, silence }: Alert) => (
  <>
    <strong>{name}</strong> {silence && <span class="tag">{t("Silenced")}</span>}
    <Said class="quiet" text={summary} />
  </>
);

interface Props {
  alerts: Schema<"alerts">;
  today?: Schema<"alerts">;
  ofOneCluster?: boolean;
}

function subjectColumns({ ofOneCluster }: Props): Column<Alert | Silence>[] {
  const view = ({ cluster }: Alert | Silence) =>
    cluster ? <a href={href(`/clusters/${cluster}`)}>{cluster}</a> : t("the controller");
  return ofOneCluster ? [] : [{ label: t("Cluster"), view }];
}

export function Firing(props: Props) {
  const { alerts, today } = props;
  return (
    <div class="stack tight alerts">
      <Table<Alert>
        label={t("Alerts")}
        columns={[
          { label: t("Alert"), wrap: true, view: alertText },
          ...subjectColumns(props),
          { label: t("Severity"), view: ({ severity }) => <Severity of={severity} /> },
          { label: t("Since"), view: ({ started_at }) => <Time at={started_at} /> },
        ]}
        rows={alerts.items}
        id={({ seq }) => seq}
        today={today?.items}
        partial={[alerts, today].some((one) => one && one.firing > one.items.length)}
        actions={alertActions}
        empty={
          alerts.is_monitored
            ? t("No alert is firing.")
            : t("No alert is firing, but no Alertmanager is configured either (monitoring.alertmanager_url).")
        }
      />
    </div>
  );
}

export function Silences(props: Props) {
  if (props.alerts.silences.length === 0) return null;
  return (
    <Section title={t("Silences")}>
      <div class="stack tight alerts">
        <Table<Silence>
          label={t("Silences")}
          columns={[
            {
              label: t("Alert"),
              wrap: true,
              view: ({ alert, reason }) => (
                <>
                  <strong>{alert}</strong>
                  <q>{reason}</q>
                </>
              ),
            },
            ...subjectColumns(props),
            { label: t("Person"), text: ({ by }) => by },
            { label: t("Until"), text: ({ expires_at }) => time(expires_at) },
          ]}
          rows={props.alerts.silences}
          id={({ cluster, alert }) => `${cluster}/${alert}`}
          today={props.today?.silences}
          actions={endSilence}
        />
      </div>
    </Section>
  );
}

/** As a part of another page. */
export default function Alerts(props: Props) {
  const { firing, items } = props.alerts;
  if (firing === 0) return null;
  return (
    <Section
      title={t("Alerts")}
      actions={firing > items.length && <a href={href("/alerts")}>{t("Show all {count}", { count: firing })}</a>}
    >
      <Firing {...props} />
    </Section>
  );
}
