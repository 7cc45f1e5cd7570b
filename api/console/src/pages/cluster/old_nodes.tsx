// The nodes of an adopted cluster that its owner runs, and what to do about each.
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { ConfirmButton } from "../../ui/confirm";
import { Section } from "../../ui/layout";
import { Status, type Tone } from "../../ui/status";
import { Table } from "../../ui/table";
import type { ClusterProps } from "./model";

type OldNode = Schema<"old_node">;

const STATUSES: Record<OldNode["status"], [Tone, Label]> = {
  in_use: ["idle", "In use"],
  leaving: ["busy", "Leaving: keep it running"],
  safe_to_stop: ["good", "Safe to stop"],
  stopped: ["warn", "Stopped: start it, or confirm that it is disabled"],
  gone: ["idle", "Gone"],
  returned: ["bad", "Returned: stop and disable it"],
};

export function OldNodes({ cluster: { name: cluster } }: ClusterProps) {
  const { data, today } = useQuery("list_old_nodes", { cluster });
  if (!data?.items.length) return null;
  return (
    <Section title={t("Old nodes")}>
      <Table
        label={t("Old nodes")}
        rows={data.items}
        today={today?.items}
        id={({ name }) => name}
        columns={[
          { label: t("Node"), text: ({ name }) => name },
          { label: t("Address"), text: ({ address }) => address, minor: true },
          {
            label: t("Status"),
            text: ({ status }) => t(STATUSES[status][1]),
            view: ({ status }) => <Status tone={STATUSES[status][0]}>{t(STATUSES[status][1])}</Status>,
            wrap: true,
          },
        ]}
        actions={({ name: node, status }) =>
          status === "stopped" && (
            <ConfirmButton
              label={t("It is disabled")}
              subject={node}
              consequence={t("The cluster stops counting on this node. If it starts again, it may split the cluster.")}
              route="declare_old_node_disabled"
              params={{ cluster, node }}
              body={(reason) => ({ reason })}
              danger
            />
          )
        }
      />
    </Section>
  );
}
