// The indices of a cluster with their health, size and settings.
import { useObservation } from "../../api/query";
import type { Item } from "../../api/types";
import { t } from "../../i18n";
import { bytes, list, number, time } from "../../i18n/format";
import { href, param } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Loaded } from "../../ui/feedback";
import { Input, optionsOf, Segments, useFields } from "../../ui/fields";
import { TextFilter } from "../../ui/filters";
import { pageCursor, Pager } from "../../ui/pager";
import { State, Status } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { ChangeForm } from "../change/change_form";
import { Replicas } from "../change/replicas";
import type { ClusterProps } from "../cluster/model";

type Index = Item<"list_shards">;
type IndexProps = ClusterProps & { index: Index };

const SETTINGS = { replicas: "Replicas", refresh: "Refresh interval" } as const;

function Settings({ cluster, index }: IndexProps) {
  const present = index.refresh_interval ?? "";
  const [{ setting, refresh_interval }, bind] = useFields({ setting: "replicas", refresh_interval: present });
  return (
    <div class="stack">
      <Segments label={t("Settings")} options={optionsOf(SETTINGS)} {...bind("setting")} />
      {setting === "replicas" ? (
        <Replicas cluster={cluster} index={index.index} />
      ) : (
        <ChangeForm
          route="set_index_settings"
          params={{ cluster: cluster.name }}
          cluster={cluster}
          body={
            refresh_interval && refresh_interval !== present ? { refresh_interval, indices: [index.index] } : undefined
          }
          action={t("Apply settings")}
        >
          <Input
            label={t("Refresh interval")}
            hint={t("How soon new documents can be found: 30s, or -1 for never.")}
            placeholder="1s"
            required
            {...bind("refresh_interval")}
          />
        </ChangeForm>
      )}
    </div>
  );
}

function Actions({ cluster, index }: IndexProps) {
  const [route, action] = index.open
    ? (["close_indices", t("Close index")] as const)
    : (["open_indices", t("Open index")] as const);
  return (
    <>
      {index.open && (
        <DialogButton label={t("Settings")} title={`${t("Settings")} · ${index.index}`} needs="set_replicas">
          <Settings cluster={cluster} index={index} />
        </DialogButton>
      )}
      <DialogButton key={route} label={action} title={`${action} · ${index.index}`} needs={route}>
        <ChangeForm
          route={route}
          params={{ cluster: cluster.name }}
          cluster={cluster}
          body={{ indices: [index.index] }}
          action={action}
        />
      </DialogButton>
    </>
  );
}

const columns = (): Column<Index>[] => [
  {
    label: t("Index"),
    wrap: true,
    view: ({ index, aliases, blocks_writes, filters }) => (
      <>
        <strong>{index}</strong> {blocks_writes && <span class="tag">{t("Read-only")}</span>}
        {aliases && <p class="quiet small">{t("also named {aliases}", { aliases: list(aliases) })}</p>}
        {filters && <code class="quiet">{list(filters)}</code>}
      </>
    ),
  },
  {
    label: t("Health"),
    view: ({ health }) => (health ? <State of={health} /> : <Status tone="idle">{t("Closed")}</Status>),
  },
  { label: t("Size"), numeric: true, text: ({ data_bytes }) => bytes(data_bytes) },
  { label: t("Shards"), numeric: true, minor: true, text: ({ shards }) => number(shards) },
  { label: t("Replicas"), numeric: true, text: ({ replicas }) => number(replicas) },
  { label: t("Refresh interval"), minor: true, text: ({ refresh_interval }) => refresh_interval ?? t("default") },
  { label: t("Created"), minor: true, text: ({ created_at }) => time(created_at) },
];

export default function Indices({ cluster }: ClusterProps) {
  const query = useObservation(
    "list_shards",
    { cluster: cluster.name, text: param("text"), cursor: pageCursor(), limit: 50 },
    { everyMs: 10_000 },
  );
  return (
    <>
      <div class="filters spread">
        <TextFilter name="text" label={t("Index")} />
        <a href={href(`/clusters/${cluster.name}/snapshots`)}>{t("Restore one from a snapshot")}</a>
      </div>
      <Loaded query={query}>
        {({ items, count, next_cursor }) => (
          <>
            <Table
              label={t("Indices")}
              columns={columns()}
              rows={items}
              id={({ index }) => index}
              actions={(index) => <Actions cluster={cluster} index={index} />}
              empty={
                param("text")
                  ? t("Nothing matches these filters.")
                  : t("No indices yet. The overview has a command that creates one.")
              }
            />
            <Pager
              next={next_cursor}
              summary={`${t("{count} {index|indices}", { count })} · ${t("Sizes include replicas.")}`}
            />
          </>
        )}
      </Loaded>
    </>
  );
}
