// The conditions of a cluster or of one of its operations, with the buttons that end them.
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { cores, list, mebibytes } from "../../i18n/format";
import { Conditions, type Condition } from "../../ui/conditions";
import { ConfirmButton } from "../../ui/confirm";
import { Problem } from "../../ui/feedback";
import { Said } from "../../ui/sentences";
import type { ClusterProps } from "../cluster/model";

type Held = Schema<"why">["held"];

/** What the agents lack, and the most that one of them has. */
function shortage({ name, value }: Schema<"model.Figure">): string | undefined {
  if (name === "lacks_cpus_best_milli") return t("Not enough CPU: at most {free} is free.", { free: cores(+value) });
  const free = mebibytes(+value);
  if (name === "lacks_mem_best_mib") return t("Not enough memory: at most {free} is free.", { free });
  if (name === "lacks_disk_best_mib") return t("Not enough disk: at most {free} is free.", { free });
}

function Rule({ alike, operation }: { alike: Held; operation?: string }) {
  const [hold] = alike;
  if (!hold) return null;
  const rule = hold.blocked_by ?? hold.rule;
  return (
    <details>
      <summary>{hold.basis.map(shortage).join(" ").trim() || t("Details")}</summary>
      <Said text={hold.rule_is_there_because} />
      <p>
        <code>{list([rule, ...hold.basis.map(({ name, value }) => `${name}=${value}`)])}</code>
      </p>
      {operation && hold.can_be_overridden && (
        <ConfirmButton
          label={t("Override rule")}
          subject={rule}
          danger
          reasonRequired
          route="override_rule"
          params={{ operation }}
          body={(why) => ({ rule: hold.rule, node: alike.length > 1 ? "" : hold.node, why })}
          consequence={t("This rule protects the cluster. Going on without it can lose data or cause an outage.")}
        />
      )}
    </details>
  );
}

const Reinstate = ({ cluster }: { cluster: string }) => (
  <ConfirmButton
    label={t("Reinstate cluster")}
    subject={cluster}
    danger
    route="reinstate_cluster"
    params={{ cluster }}
    consequence={t(
      "The controller plans this cluster again. If the cause is still there, it hangs again, and all clusters wait until it has restarted.",
    )}
  />
);

export function Troubles({ items = [], held = [] }: { items?: Condition[]; held?: Held }) {
  const more = ({ rule, message, cluster = "", operation }: Condition) => {
    if (rule === "planning_hung") return <Reinstate cluster={cluster} />;
    const alike = held.filter((hold) => rule && [hold.rule, hold.blocked_by].includes(rule) && hold.why === message);
    return <Rule alike={alike} operation={operation} />;
  };
  return <Conditions items={items} more={more} />;
}

export function ClusterConditions({ cluster: { name, holds } }: ClusterProps) {
  const { data, error } = useQuery("list_conditions", { cluster: name }, { everyMs: 5000 });
  const why = useQuery("why_cluster", { cluster: name }, { everyMs: 5000, skip: holds.length === 0 });
  return (
    <>
      <Problem error={data ? undefined : error} />
      <Troubles items={data?.items} held={why.data?.held} />
    </>
  );
}
