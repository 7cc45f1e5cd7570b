// A cluster's indexers: what became of each partition's messages, and the orders that they take.
import { get } from "../../api/client";
import { useObservation } from "../../api/query";
import type { Item, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { localInput, number, time } from "../../i18n/format";
import { said } from "../../i18n/server";
import { DialogButton } from "../../ui/dialog";
import { Empty, Loaded, Notice } from "../../ui/feedback";
import { Input, useFields } from "../../ui/fields";
import { Section } from "../../ui/layout";
import { Status, type Tone } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import type { ClusterProps } from "../cluster/model";
import { PatchForm } from "../configuration/patch_form";
import { SetupForm } from "./indexer_setup";

type Indexer = Item<"list_indexers">;
type Partition = Indexer["partitions"][number];
type IndexerProps = ClusterProps & { indexer: Indexer };

const STATES: Record<Indexer["status"], [Tone, Label]> = {
  reading: ["good", "Reading"],
  replaying: ["good", "Reading again"],
  paused: ["idle", "Paused"],
  stalled: ["bad", "Stalled"],
  unknown: ["idle", "Unknown"],
};
const COUNTS: Record<keyof Schema<"offset_counts">, Label> = {
  earlier: "Before the account",
  indexed: "Indexed",
  rejected: "Rejected by the engine",
  skipped: "Skipped",
  lost: "Lost",
  waiting: "Waiting",
};

const nameOf = ({ topic, partition }: Partition) => `${topic}/${partition}`;

const columns = (): Column<Partition>[] => [
  { label: t("Partition"), view: (one) => <strong>{nameOf(one)}</strong> },
  ...Object.entries<Label>(COUNTS).map(([count, label]) => ({
    label: t(label),
    numeric: true,
    text: ({ counts }: Partition) => number(counts[count as keyof typeof COUNTS]),
  })),
  { label: t("All offsets"), numeric: true, text: ({ end }) => number(end) },
];

const patchOf = ({ name }: Indexer, parameters: object) => ({ companions: { [name]: { parameters } } });

/** The cluster's revision makes each order a new one. */
function ReplayForm({ cluster, indexer, rewinds }: IndexerProps & { rewinds?: boolean }) {
  const [{ from }, bind] = useFields({ from: "" });
  const what = !rewinds ? "rejected" : from && `${new Date(from).toISOString().slice(0, 19)}Z`;
  return (
    <PatchForm
      cluster={cluster}
      action={rewinds ? t("Rewind") : t("Retry rejected")}
      subject={what || undefined}
      patch={async (signal) => {
        const { revision } = await get("get_cluster", { cluster: cluster.name }, signal);
        return patchOf(indexer, rewinds ? { rewind: `${what}@${revision}` } : { retry: `${revision}` });
      }}
    >
      {rewinds && (
        <Input type="datetime-local" label={t("Messages since")} max={localInput(new Date())} {...bind("from")} />
      )}
    </PatchForm>
  );
}

function Orders(props: IndexerProps) {
  const { cluster, indexer } = props;
  const isPaused = indexer.status === "paused";
  const pausing = isPaused ? t("Resume") : t("Pause");
  const patch = patchOf(indexer, { paused: isPaused ? "no" : "yes" });
  const titled = (label: string) => ({
    label,
    title: `${label} · ${indexer.name}`,
    needs: "patch_definition" as const,
  });
  return (
    <>
      <DialogButton {...titled(pausing)}>
        <PatchForm cluster={cluster} action={pausing} subject={patch} patch={async () => patch} />
      </DialogButton>
      <DialogButton {...titled(t("Rewind"))}>
        <ReplayForm {...props} rewinds />
      </DialogButton>
      <DialogButton {...titled(t("Retry rejected"))}>
        <ReplayForm {...props} />
      </DialogButton>
    </>
  );
}

function Account({ cluster, indexer }: IndexerProps) {
  const { name, status, why, counts, index, kafka, topics, partitions } = indexer;
  return (
    <Section
      title={name}
      hint={t("Reads {topics} from {name}", { name: kafka, topics: topics.join(", ") })}
      actions={<Orders cluster={cluster} indexer={indexer} />}
    >
      <Status tone={STATES[status][0]}>{t(STATES[status][1])}</Status>
      {why && <Notice tone="bad">{said(why)}</Notice>}
      {counts.rejected > 0 && (
        <Notice tone="warn">
          {t("The rejected messages are in {index}, with their reasons.", { index: `rejected-${index}` })}
        </Notice>
      )}
      {partitions.flatMap(({ losses }) =>
        losses.map((loss) => (
          <Notice tone="warn">
            {time(loss.found_at)} · {said(loss.why)}
          </Notice>
        )),
      )}
      <Table label={name} columns={columns()} rows={partitions} id={nameOf} empty={t("Kafka has not answered yet.")} />
    </Section>
  );
}

export default function Indexers({ cluster }: ClusterProps) {
  const query = useObservation("list_indexers", { cluster: cluster.name }, { everyMs: 5000 });
  return (
    <Loaded query={query}>
      {({ items }) => (
        <>
          <Section
            title={t("Indexers")}
            hint={t("Each offset of a partition is counted once.")}
            actions={
              <DialogButton label={t("Index a topic")} needs="patch_definition">
                <SetupForm cluster={cluster} />
              </DialogButton>
            }
          >
            {items.length === 0 && <Empty title={t("No indexer reads from Kafka.")} />}
          </Section>
          {items.map((indexer) => (
            <Account key={indexer.name} cluster={cluster} indexer={indexer} />
          ))}
        </>
      )}
    </Loaded>
  );
}
