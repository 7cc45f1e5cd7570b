// The tab with each group's autoscaling policy and newest decision.
import { useQuery } from "../../api/query";
import type { NodeGroup } from "../../api/types";
import { t } from "../../i18n";
import { duration, list, percent } from "../../i18n/format";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { Empty, Loaded } from "../../ui/feedback";
import { Section } from "../../ui/layout";
import { Facts, type Column } from "../../ui/table";
import { groupsOf, holdsData, type ClusterProps } from "../cluster/model";
import { Decision, type Scaler } from "./decision";
import { MODES, PolicyForm, type Policy } from "./policy_form";

const hasLoad = (group: NodeGroup) =>
  holdsData(group) || group.roles.includes("coordinating") || group.companion?.kafka !== undefined;

function targets({ disk_percent, cpu_percent, rejections_per_minute, lag }: Policy): string {
  return list([
    disk_percent === undefined ? "" : t("disk {share}", { share: percent(disk_percent / 100) }),
    cpu_percent === undefined ? "" : t("CPU {share}", { share: percent(cpu_percent / 100) }),
    rejections_per_minute === undefined
      ? ""
      : t("{count} {rejection|rejections} a minute", { count: rejections_per_minute }),
    lag === undefined ? "" : t("a lag of {count} {message|messages}", { count: lag }),
  ]);
}

const facts = (): Column<Scaler>[] => [
  { label: t("Mode"), text: ({ policy }) => t(MODES[policy.mode ?? "advise"]) },
  {
    label: t("Nodes"),
    text: ({ count, policy }) =>
      t("{count}, allowed {low} to {high}", { count, low: policy.count_min, high: policy.count_max }),
  },
  { label: t("Targets"), text: ({ policy }) => targets(policy) },
  { label: t("Grows after"), text: ({ policy }) => duration(policy.out_after_s * 1000) },
  { label: t("Shrinks after"), text: ({ policy }) => duration(policy.in_after_s * 1000) },
  {
    label: t("Quiet hours"),
    text: ({ policy }) =>
      list(policy.quiet_hours.map(({ from, until }) => `${from}–${until} ${policy.time_zone || "UTC"}`)),
  },
  { label: t("Monthly budget"), text: ({ policy }) => policy.budget },
];

function Group({
  cluster,
  group,
  scaler,
  later,
}: ClusterProps & { group: NodeGroup; scaler?: Scaler; later?: Scaler }) {
  const actions = (
    <>
      <DialogButton
        label={scaler ? t("Edit policy") : t("Set autoscaling")}
        title={`${t("Autoscaling")} · ${group.name}`}
        needs="set_autoscaling"
      >
        <PolicyForm cluster={cluster.name} group={group} policy={scaler?.policy} />
      </DialogButton>
      {scaler && (
        <ConfirmButton
          label={t("Turn autoscaling off")}
          subject={group.name}
          route="remove_autoscaling"
          params={{ cluster: cluster.name, group: group.name }}
          body={(reason) => ({ reason })}
          consequence={t("The policy is removed. The group keeps its current number of nodes.")}
        />
      )}
    </>
  );
  return (
    <Section title={t("Node group: {name}", group)} actions={actions}>
      {scaler ? (
        <>
          <Decision key={scaler.decision_seq} cluster={cluster} scaler={scaler} />
          <Facts of={scaler} today={later} facts={facts()} />
        </>
      ) : (
        <Empty title={t("Autoscaling is off.")}>
          <p>{t("With a policy, the number of nodes follows the load: as advice, or automatically.")}</p>
        </Empty>
      )}
    </Section>
  );
}

export default function Autoscaling({ cluster }: ClusterProps) {
  const query = useQuery("get_autoscaling", { cluster: cluster.name });
  return (
    <Loaded query={query}>
      {(scalers, today) =>
        groupsOf(cluster).map((group) => {
          const [scaler, later] = [scalers, today].map((all) => all?.items.find((one) => one.group === group.name));
          return (
            (scaler || (group.count > 0 && hasLoad(group))) && (
              <Group key={group.name} cluster={cluster} group={group} scaler={scaler} later={later} />
            )
          );
        })
      }
    </Loaded>
  );
}
