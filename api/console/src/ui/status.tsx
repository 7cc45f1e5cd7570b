// A state has a word and a shape, so that nothing depends on colour alone.
import type { ComponentChildren } from "preact";
import { labelOf, t, type Label } from "../i18n";

export type Tone = "good" | "warn" | "bad" | "busy" | "idle";

export function Status({ tone, children }: { tone: Tone; children: ComponentChildren }) {
  return <span class={`status ${tone}`}>{children}</span>;
}

export const HEALTH = { green: "Green", yellow: "Yellow", red: "Red", unknown: "Unknown" } as const satisfies Record<
  string,
  Label
>;
export const PHASES = {
  running: "Open",
  suspended: "Closed",
  deleted: "Deleted",
  deleting: "Deleting",
} as const satisfies Record<string, Label>;
export const STATUSES = {
  queued: "Queued",
  running: "In progress",
  succeeded: "Succeeded",
  failed: "Failed",
  cancelled: "Cancelled",
} as const satisfies Record<string, Label>;
export const OUTCOMES = {
  ...STATUSES,
  done: "Done",
  refused: "Refused",
  rejected: "Rejected",
} as const satisfies Record<string, Label>;

const LABELS: Record<string, Label> = {
  ...HEALTH,
  ...PHASES,
  ...OUTCOMES,
  paused: "Paused",
  pending: "Waiting for room",
  starting: "Starting",
  released: "Released",
};
const TONES: Record<string, Tone> = {
  green: "good",
  succeeded: "good",
  done: "good",
  yellow: "warn",
  paused: "warn",
  red: "bad",
  failed: "bad",
  refused: "bad",
  rejected: "bad",
  running: "busy",
  starting: "busy",
  pending: "warn",
  deleted: "idle",
  deleting: "busy",
};

export const stateText = (state?: string) => labelOf(LABELS, state);

/** The health of a cluster or the outcome of a change. */
export function State({ of = "unknown" }: { of?: string }) {
  return <Status tone={TONES[of] ?? "idle"}>{stateText(of)}</Status>;
}

export const Protected = () => (
  <span class="tag" title={t("This cluster is protected from deletion.")}>
    {t("Protected")}
  </span>
);

/** Only a cluster that has formed and is open has a health. */
export const clusterState = (status = "running", health = "unknown") =>
  status === "running" || status === "unavailable" ? health : status;
