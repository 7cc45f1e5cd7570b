// The snapshots of a cluster, their schedule and their repositories.
import { useState } from "preact/hooks";
import { useObservation } from "../../api/query";
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { duration, localInput, NONE, time } from "../../i18n/format";
import { href, param } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Loaded, Notice } from "../../ui/feedback";
import { Checkbox, Input, optionsOf, Select, splitList, useFields } from "../../ui/fields";
import { TextFilter } from "../../ui/filters";
import { Section } from "../../ui/layout";
import { Status, type Tone } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { useAbilities } from "../change/catalogue";
import { ChangeForm } from "../change/change_form";
import { writableRepositories, type ClusterProps } from "../cluster/model";
import { Restore } from "./restore";
import { Schedule } from "./schedule";

type Snapshot = Schema<"listed_snapshot">;

const LISTED_MAX = 200;
const STATES: Record<Snapshot["state"], [Tone, Label]> = {
  success: ["good", "Complete"],
  in_progress: ["busy", "In progress"],
  partial: ["warn", "Partial"],
  failed: ["bad", "Failed"],
  incompatible: ["bad", "Incompatible"],
};

function TakeForm({ cluster }: ClusterProps) {
  const repositories = writableRepositories(cluster);
  const [name] = useState(() => `manual-${localInput(new Date()).replace(/[T:]/g, "-")}`);
  const [values, bind] = useFields({ repository: repositories[0] ?? "", snapshot: name, indices: "" });
  return (
    <ChangeForm
      route="take_snapshot"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={{ ...values, indices: splitList(values.indices) }}
      action={t("Take snapshot")}
    >
      <div class="field-row">
        <Select label={t("Repository")} options={repositories} {...bind("repository")} />
        <Input label={t("Name")} required {...bind("snapshot")} />
      </div>
      <Input
        label={t("Indices")}
        hint={t("Names or patterns such as logs-*. Leave empty for all.")}
        {...bind("indices")}
      />
    </ChangeForm>
  );
}

const TYPES = {
  fs: "Shared folder",
  s3: "Amazon S3",
  gcs: "Google Cloud Storage",
  azure: "Azure Blob Storage",
} as const;

function RegisterForm({ cluster }: ClusterProps) {
  const { sharedFolder } = useAbilities();
  // Buckets are always offered: the preview names a missing plugin.
  const types = optionsOf(TYPES).filter(([type]) => type !== "fs" || sharedFolder);
  const isFirst = cluster.repositories.length === 0;
  const [{ client, ...values }, bind] = useFields({
    repository: isFirst ? "backups" : "",
    type: types[0]?.[0] ?? "fs",
    location: "",
    client: "",
    read_only: false,
  });
  const inBucket = values.type !== "fs";
  return (
    <ChangeForm
      route="register_repository"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={
        values.repository && (values.location || !inBucket)
          ? { ...values, client: (inBucket && client) || undefined }
          : undefined
      }
      action={t("Register repository")}
    >
      <Input label={t("Name")} required {...bind("repository")} />
      <Select label={t("Kind")} options={types} {...bind("type")} />
      {inBucket ? (
        <>
          <Input label={t("Bucket and path")} placeholder="bucket/search" required {...bind("location")} />
          <Input
            label={t("Client")}
            hint={t("Whose credentials in the keystore are used.")}
            placeholder="default"
            {...bind("client")}
          />
        </>
      ) : (
        <Input
          label={t("Folder (optional)")}
          hint={t("On the agents' shared file system. Leave empty for a folder of this cluster's own.")}
          {...bind("location")}
        />
      )}
      <Checkbox label={t("Read-only")} {...bind("read_only")} />
    </ChangeForm>
  );
}

function Actions({ cluster, item: { repository, snapshot, state } }: ClusterProps & { item: Snapshot }) {
  return (
    <>
      {(state === "success" || state === "partial") && (
        <DialogButton label={t("Restore")} title={`${t("Restore")} · ${snapshot}`} needs="restore_snapshot">
          <Restore cluster={cluster} repository={repository} snapshot={snapshot} />
        </DialogButton>
      )}
      {writableRepositories(cluster).includes(repository) && (
        <DialogButton label={t("Delete")} title={`${t("Delete")} · ${snapshot}`} needs="delete_snapshot">
          <ChangeForm
            route="delete_snapshot"
            params={{ cluster: cluster.name, repository, snapshot }}
            cluster={cluster}
            body={{}}
            danger
            action={t("Delete snapshot")}
          />
        </DialogButton>
      )}
    </>
  );
}

function takenBy({ taken_by: { kind, operation_id } }: Snapshot) {
  if (operation_id) return <a href={href(`/operations/${operation_id}`)}>{operation_id}</a>;
  return kind === "policy" ? t("Schedule") : NONE;
}

const columns = (): Column<Snapshot>[] => [
  {
    label: t("Snapshot"),
    wrap: true,
    view: ({ snapshot, reason }) => (
      <>
        <strong>{snapshot}</strong>
        {reason && (
          <p class="quiet small" lang="en">
            {reason}
          </p>
        )}
      </>
    ),
  },
  { label: t("State"), view: ({ state }) => <Status tone={STATES[state][0]}>{t(STATES[state][1])}</Status> },
  { label: t("Time"), text: ({ started_at }) => time(started_at) },
  {
    label: t("Duration"),
    numeric: true,
    minor: true,
    text: ({ started_at, ended_at }) =>
      started_at && ended_at && duration(Date.parse(ended_at) - Date.parse(started_at)),
  },
  { label: t("Repository"), minor: true, text: ({ repository }) => repository },
  { label: t("Taken by"), minor: true, view: takenBy },
];

function List({ cluster }: ClusterProps) {
  const query = useObservation("list_snapshots", { cluster: cluster.name });
  return (
    <Loaded query={query}>
      {({ items, unread_repositories }) => (
        <>
          {unread_repositories && (
            <Notice tone="warn">
              {t("Elasticsearch cannot read {names}.", { names: unread_repositories.join(", ") })}
            </Notice>
          )}
          {items.length > LISTED_MAX && (
            <div class="filters">
              <TextFilter name="text" label={t("Search")} />
              <p class="quiet">
                {t("The newest {shown} of {count} are shown.", { shown: LISTED_MAX, count: items.length })}
              </p>
            </div>
          )}
          <Table
            label={t("Snapshots")}
            columns={columns()}
            rows={items.filter(({ snapshot }) => snapshot.includes(param("text"))).slice(0, LISTED_MAX)}
            id={({ repository, snapshot }) => `${repository}/${snapshot}`}
            actions={(item) => <Actions cluster={cluster} item={item} />}
            empty={
              cluster.repositories.length === 0
                ? t("Snapshots need a repository. Register one below.")
                : t("No snapshots yet.")
            }
          />
        </>
      )}
    </Loaded>
  );
}

export default function Snapshots({ cluster, today }: ClusterProps) {
  return (
    <>
      <Section
        title={t("Snapshots")}
        actions={
          writableRepositories(cluster).length > 0 && (
            <DialogButton class="primary" label={t("Take snapshot")} needs="take_snapshot">
              <TakeForm cluster={cluster} />
            </DialogButton>
          )
        }
      >
        <List cluster={cluster} />
      </Section>
      <Schedule cluster={cluster} />
      <Section
        title={t("Repositories")}
        actions={
          <DialogButton label={t("Register repository")} needs="register_repository">
            <RegisterForm cluster={cluster} />
          </DialogButton>
        }
      >
        <Table
          label={t("Repositories")}
          rows={cluster.repositories}
          today={today?.repositories}
          id={({ name }) => name}
          columns={[
            {
              label: t("Name"),
              view: ({ name, read_only }) => (
                <>
                  <strong>{name}</strong> {read_only && <span class="tag">{t("Read-only")}</span>}
                </>
              ),
            },
            { label: t("Location"), wrap: true, view: ({ location }) => <code>{location}</code> },
          ]}
        />
      </Section>
    </>
  );
}
