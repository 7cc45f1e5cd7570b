// What the controller does by itself, and when: policies, lifecycle rules and maintenance windows.
import { useQuery } from "../../api/query";
import { t } from "../../i18n";
import { DurationInput } from "../../ui/duration_input";
import { Loaded } from "../../ui/feedback";
import { Checkbox, Input, NumberInput, Select } from "../../ui/fields";
import { BLANK_WINDOW, WindowRows } from "../calendar/windows";
import { writableRepositories } from "../cluster/model";
import { rolesOf } from "./nodes";
import { Named, Optional, type SectionProps } from "./parts";

export function Policies({ cluster, root }: SectionProps) {
  const policies = root.at("spec", "policies");
  const schedule = policies.at("snapshots");
  const repositories = writableRepositories(cluster);
  const inputs = (
    <>
      <div class="field-row">
        <NumberInput label={t("Minimum replicas")} {...policies.at("replicas_min").number()} />
        <NumberInput label={t("Maximum shards per node")} {...policies.at("shards_per_node_max").number()} />
      </div>
      <Checkbox label={t("Correct violations automatically")} {...policies.at("correct").flag()} />
      <div class="field-row">
        <NumberInput label={t("Seconds for a node to start")} {...policies.at("node_start_s").number()} />
        <NumberInput label={t("Seconds for a node to stop")} {...policies.at("node_stop_s").number()} />
      </div>
      {(repositories.length > 0 || schedule.saved) && (
        <Optional of={schedule} label={t("Take snapshots on a schedule")} first={{ repository: repositories[0] }}>
          <Select label={t("Repository")} options={repositories} {...schedule.at("repository").text()} />
          <DurationInput label={t("Every")} {...schedule.at("every_s").duration()} />
          <NumberInput
            label={t("Snapshots to keep")}
            hint={t("Older scheduled ones are deleted.")}
            {...schedule.at("keep").number()}
          />
          <DurationInput
            label={t("Test a restore every")}
            hint={t("The temporary cluster is as large as this one, and is billed.")}
            {...schedule.at("drill_every_s").duration()}
          />
        </Optional>
      )}
    </>
  );
  return (
    <>
      <p class="quiet">{t("A cluster's own policies replace those of its tenant.")}</p>
      {cluster.spec?.policies ? (
        <Optional of={policies} label={t("Own policies")}>
          {inputs}
        </Optional>
      ) : (
        inputs
      )}
    </>
  );
}

export function Lifecycle({ cluster, root }: SectionProps) {
  const groups = root.at("spec", "node_groups");
  const roles = groups.keys.flatMap((name) => rolesOf(groups.at(name)));
  return (
    <>
      <p class="quiet">
        {t("The first rule that selects an index decides.")}{" "}
        {t("The ages below count from the rollover, or from the end of the date in the index's name.")}
      </p>
      <Named
        of={root.at("lifecycle")}
        order={root.at("lifecycle_order")}
        label={t("New rule for a data stream, an alias, or a name without its date")}
      >
        {(rule) => {
          const age = (label: string, key: string, isOffered = true) =>
            (isOffered || rule.at(key).saved !== undefined) && (
              <DurationInput label={label} {...rule.at(key).duration()} />
            );
          return (
            <>
              {age(t("Roll over after"), "rollover_after_s")}
              <NumberInput label={t("Roll over at (GiB)")} step="any" {...rule.at("rollover_mib").number(1024)} />
              {age(t("Merge after"), "merge_after_s")}
              {age(t("Move to warm nodes after"), "warm_after_s", roles.includes("warm"))}
              {age(t("Move to cold nodes after"), "cold_after_s", roles.includes("cold"))}
              {age(t("Delete after"), "delete_after_s")}
              {age(t("Spare fresh data for"), "spare_s")}
              <NumberInput
                label={t("Delete the oldest beyond (GiB)")}
                step="any"
                {...rule.at("total_mib").number(1024)}
              />
              <Select
                label={t("Snapshot before deletion")}
                options={[["", t("None")], ...writableRepositories(cluster)]}
                {...rule.at("repository").text()}
              />
            </>
          );
        }}
      </Named>
    </>
  );
}

export const Windows = ({ cluster: { tenant }, root }: SectionProps) => (
  <Loaded query={useQuery("get_tenant_windows", { tenant })}>
    {({ items, time_zone }) => (
      <>
        <p class="quiet">{t("Without windows of its own, the cluster has its tenant's.")}</p>
        <Optional
          of={root.at("windows")}
          label={t("Own windows")}
          first={items.length > 0 ? { items, time_zone } : { items: [BLANK_WINDOW] }}
        >
          <WindowRows {...root.at("windows", "items").rows()} />
          <Input label={t("Time zone")} placeholder={t("default")} {...root.at("windows", "time_zone").text()} />
        </Optional>
      </>
    )}
  </Loaded>
);
