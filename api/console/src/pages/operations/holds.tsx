// What fails or waits, why, and what can be done about it.
import type { Schema } from "../../api/types";
import { t, translatedRule } from "../../i18n";
import { adviceFor } from "../../i18n/advice";
import { cores, list, mebibytes, time } from "../../i18n/format";
import { said } from "../../i18n/server";
import { href } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { Notice } from "../../ui/feedback";
import { Said, Sentences, splitLines } from "../../ui/sentences";
import { setsAside } from "../cluster/model";
import { SetAside } from "./set_aside";

type Why = Schema<"why">;
type Held = Why["held"][number];

/** What agents lack, and the most that one of them has. */
function shortages({ basis }: Held): string[] {
  return basis.flatMap(({ name, value }) => {
    if (name === "lacks_cpus_best_milli") return t("Not enough CPU: at most {free} is free.", { free: cores(+value) });
    const free = mebibytes(+value);
    if (name === "lacks_mem_best_mib") return t("Not enough memory: at most {free} is free.", { free });
    return name === "lacks_disk_best_mib" ? t("Not enough disk: at most {free} is free.", { free }) : [];
  });
}

function Hold({ hold, nodes, operation }: { hold: Held; nodes: string[]; operation?: string }) {
  const rule = hold.blocked_by ?? hold.rule;
  // The advice of this rule is for a copy that is stalled as a whole.
  if (rule === "copy_is_stalled" && hold.basis.some(({ name }) => name === "indices")) {
    return (
      <Notice tone="warn">
        <strong>{t("Some indices cannot be copied. The others are copied as usual.")}</strong>
        <Sentences of={splitLines(hold.why)[1]} />
        <p class="quiet">{t("waiting since {time}", { time: time(hold.since_at) })}</p>
      </Notice>
    );
  }
  return (
    <Notice tone={hold.brief ? "info" : "warn"}>
      <Said as="strong" text={hold.why} />
      {shortages(hold).map((sentence) => (
        <p>{sentence}</p>
      ))}
      <p>
        {translatedRule(rule) ??
          adviceFor(rule) ??
          (said(hold.what_can_be_done) || t("It continues by itself when the reason is gone."))}
      </p>
      <details>
        <summary>{list([...nodes, t("waiting since {time}", { time: time(hold.since_at) })])}</summary>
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
            body={(why) => ({ rule: hold.rule, node: nodes.length > 1 ? "" : hold.node, why })}
            consequence={t("This rule protects the cluster. Going on without it can lose data or cause an outage.")}
          />
        )}
      </details>
    </Notice>
  );
}

export function Holds({ why, cluster, operation }: { why?: Why; cluster: string; operation?: string }) {
  // Many nodes often wait for the same thing.
  const alike = new Map<string, { hold: Held; nodes: string[] }>();
  for (const hold of why?.held ?? []) {
    const key = hold.rule + hold.why;
    alike.set(key, { hold, nodes: [...(alike.get(key)?.nodes ?? []), hold.node] });
  }
  return (
    <>
      {why?.failed?.map(({ node, text }) => (
        <Notice key={node} tone="bad">
          <strong>{t("Node {node} fails to start.", { node })}</strong>
          <Said text={text} />
          <a href={href(`/clusters/${cluster}/nodes`, { node })}>{t("Read its log")}</a>
        </Notice>
      ))}
      {[...alike.values()].map(({ hold, nodes }) =>
        setsAside(hold.rule) ? (
          <SetAside key={hold.rule} hold={hold} cluster={cluster} />
        ) : (
          <Hold key={hold.rule + hold.node} hold={hold} nodes={nodes} operation={hold.operation ?? operation} />
        ),
      )}
    </>
  );
}
