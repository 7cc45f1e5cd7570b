// The server's list of what is wrong or waiting: each with its remedy, and the page on which to begin.
import type { ComponentChildren } from "preact";
import { session } from "../api/client";
import type { Schema } from "../api/types";
import { labelOf, t, type Label } from "../i18n";
import { href, path } from "../router";
import { Time } from "./layout";
import { Said, Sentences, splitLines } from "./sentences";
import { Status } from "./status";

export type Condition = Schema<"condition">;

const SEVERITIES = { critical: "Critical", warning: "Warning", info: "Hint", "": "Unknown" } as const;

export const Severity = ({ of }: { of: string }) => (
  <Status tone={of === "critical" ? "bad" : of === "warning" ? "warn" : "idle"}>{labelOf(SEVERITIES, of)}</Status>
);

const PAGES: Record<string, [page: string, Label]> = {
  red: ["advice", "Advice"],
  yellow: ["advice", "Advice"],
  node_fails: ["nodes", "Read its log"],
  snapshot_failed: ["snapshots", "Snapshots"],
  drill_failed: ["snapshots", "Snapshots"],
  content_drift: ["templates", "Templates"],
  policy_violated: ["configuration/policies", "Policies"],
  scaling_advised: ["advice", "Advice"],
  frozen: ["calendar", "Calendar"],
  planned: ["calendar", "Calendar"],
};

/** The types whose message may have a person's words. `Said` finds those of a freeze by itself. */
const QUOTING = ["campaign_paused", "agent_leaving", "alert"];

function nextStep({ type, subject, cluster, operation, tenant }: Condition): [address: string, Label] | undefined {
  // A tenant cannot open a campaign of the platform.
  if (subject.kind === "campaign" && (tenant || !session.value?.tenant))
    return [`/campaigns/${subject.name}`, "See the campaign"];
  if (operation && !PAGES[type]) return [`/operations/${operation}`, "See the operation"];
  const [page, label] = PAGES[type] ?? ["timeline", "See what happened"];
  return cluster ? [`/clusters/${cluster}/${page}`, label] : undefined;
}

interface Props {
  items: Condition[];
  /** They are of several clusters. */
  named?: boolean;
  /** What a page knows beyond the message. */
  more?: (condition: Condition) => ComponentChildren;
}

export function Conditions({ items, named, more }: Props) {
  if (items.length === 0) return null;
  // Many nodes often wait for the same thing.
  const alike = new Map<string, Condition[]>();
  for (const one of items) {
    const key = [one.type, one.subject.name, one.operation, one.message].join();
    alike.set(key, [...(alike.get(key) ?? []), one]);
  }
  return (
    <ul class="conditions lines panel">
      {[...alike.values()].map((all) => {
        const one = all[0]!;
        const nodes = all.flatMap(({ node }) => (node && !one.message.includes(node) ? node : []));
        const quotes = QUOTING.includes(one.type);
        const isWhole = quotes || [one.type, one.rule].includes("frozen");
        const [message, details] = isWhole ? [one.message, []] : splitLines(one.message);
        const step = nextStep(one);
        return (
          <li key={[one.type, one.subject.name, one.node, one.operation, one.rule ?? message].join()}>
            <Severity of={one.severity} />
            <div>
              {named && one.cluster && (
                <a class="name" href={href(`/clusters/${one.cluster}`)}>
                  {one.cluster}
                </a>
              )}
              {!one.cluster && <strong>{one.subject.name}</strong>}
              {nodes.length > 0 && <span class="quiet small"> {nodes.join(", ")}</span>}
              <Said class="words" text={message} quotes={quotes} />
              <Sentences of={details} />
              <Said class="quiet" text={one.remedy} />
              {!step && one.command && <code class="quiet">{one.command}</code>}
              {more?.(one)}
            </div>
            <div>
              {step && step[0] !== path.value && <a href={href(step[0], { node: one.node })}>{t(step[1])}</a>}
              <p class="quiet small">{one.since && <Time at={one.since} />}</p>
            </div>
          </li>
        );
      })}
    </ul>
  );
}
