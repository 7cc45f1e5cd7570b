// Kept volumes and indices, and the two things that can be done with them.
import { may } from "../../api/access";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { mebibytes, NONE, time } from "../../i18n/format";
import { href } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Notice } from "../../ui/feedback";
import { Section, Time } from "../../ui/layout";
import { Said } from "../../ui/sentences";
import { Status } from "../../ui/status";
import { Table, type Column, type TableProps } from "../../ui/table";
import { ChangeForm } from "../change/change_form";
import { phaseOf, type ClusterProps } from "../cluster/model";

/** With the name and the phase of its cluster. */
export type Kept = Schema<"model.Kept"> & { cluster: string; phase?: string };

const isPurging = (kept: Kept) => kept.purge_seq !== 0;

function Actions({ kept }: { kept: Kept }) {
  const { cluster, name, volume, phase } = kept;
  if (isPurging(kept) || phase === "deleting") return null;
  // The volumes of a deleted cluster come back together.
  if (phase === "deleted") {
    return (
      <a class="button" href={href(`/clusters/${cluster}/change/undelete`)}>
        {t("Undelete")}
      </a>
    );
  }
  const target = { params: { cluster, name }, cluster: { name: cluster } };
  return (
    <>
      <DialogButton label={t("Restore")} title={`${t("Restore")} · ${name}`}>
        <ChangeForm route="restore_kept" {...target} body={{}} action={t("Restore")}>
          <p>
            {volume
              ? t(
                  "A node of {cluster} starts on this volume. If it is the only master, the cluster is unavailable meanwhile and goes back to the data on this volume.",
                  { cluster },
                )
              : t("The documents that the source of {cluster} lacks are copied there.", { cluster })}
          </p>
        </ChangeForm>
      </DialogButton>
      <DialogButton label={t("Purge")} title={`${t("Purge")} · ${name}`}>
        <ChangeForm route="purge_kept" {...target} body={{ confirm: cluster }} confirm action={t("Purge")}>
          <Notice tone="warn">{t("This destroys the kept data now. It cannot be undone.")}</Notice>
        </ChangeForm>
      </DialogButton>
    </>
  );
}

function Subject({ name, volume }: Kept) {
  return (
    <>
      <strong>{name}</strong>
      <p class="quiet small">{volume ? t("Volume on {agent}", { agent: volume.hostname }) : t("Index")}</p>
    </>
  );
}

function columns(ofOneCluster: boolean): Column<Kept>[] {
  const owner: Column<Kept> = {
    label: t("Cluster"),
    view: ({ cluster }) => (
      <a class="name" href={href(`/clusters/${cluster}`)}>
        {cluster}
      </a>
    ),
  };
  return [
    ...(ofOneCluster ? [] : [owner]),
    { label: t("Name"), wrap: true, view: Subject },
    { label: t("Reason"), wrap: true, view: ({ why }) => <Said text={why} /> },
    { label: t("Disk"), numeric: true, text: ({ volume }) => (volume ? mebibytes(volume.resources?.disk_mib) : NONE) },
    {
      label: t("Kept until"),
      text: (kept) => (isPurging(kept) ? t("Being destroyed") : kept.volume ? time(kept.until_at) : NONE),
      view: (kept) =>
        isPurging(kept) ? (
          <Status tone="busy">{t("Being destroyed")}</Status>
        ) : kept.volume ? (
          <Time at={kept.until_at} />
        ) : (
          NONE
        ),
    },
  ];
}

export const keptTable = (ofOneCluster: boolean): Omit<TableProps<Kept>, "rows"> => ({
  label: t("Kept data"),
  columns: columns(ofOneCluster),
  id: ({ cluster, name }) => `${cluster}/${name}`,
  actions: (kept) => may("restore_kept") && !(ofOneCluster && kept.phase === "deleted") && <Actions kept={kept} />,
  empty: t("Nothing is kept."),
});

export const keptHint = () =>
  t(
    "Volumes and indices that nothing uses, and that can be brought back. A volume is destroyed when its time is over.",
  );

const keptOf = (cluster: ClusterProps["cluster"]): Kept[] =>
  cluster.kept?.items.map((kept) => ({ ...kept, cluster: cluster.name, phase: phaseOf(cluster) })) ?? [];

export function KeptData({ cluster, today }: ClusterProps) {
  const rows = keptOf(cluster);
  if (rows.length === 0) return null;
  return (
    <Section title={t("Kept data")} hint={keptHint()}>
      <div class="kept">
        <Table {...keptTable(true)} rows={rows} today={today && keptOf(today)} />
      </div>
    </Section>
  );
}
