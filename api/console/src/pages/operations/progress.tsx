// An operation as a line that fills.
import { useQuery } from "../../api/query";
import type { Operation } from "../../api/types";
import { labelOf, t, type Label } from "../../i18n";
import { href } from "../../router";
import { Said, Sentences, splitLines } from "../../ui/sentences";
import { State } from "../../ui/status";
import { CampaignLink } from "../campaigns/link";
import { sentenceOf } from "./sentences";

const STEPS: Record<string, Label> = {
  place: "Reserve resources",
  start: "Start nodes",
  join: "Join the cluster",
  drain: "Move data",
  leave: "Remove nodes",
  resize: "Resize nodes",
  restart: "Restart nodes",
  prepare: "Prepare",
  stop: "Stop nodes",
  release: "Release resources",
  replicas: "Set replicas",
  restore: "Restore snapshot",
  copy: "Copy indices",
  "same answers": "Queries with the same answer",
  switch: "Move the address",
};

export const isOpen = ({ status }: Operation) => status === "queued" || status === "running";
export const stateOf = (operation: Operation) => (isOpen(operation) && operation.paused ? "paused" : operation.status);

export function Progress({ operation }: { operation: Operation }) {
  const { status, steps, waits_for } = operation;
  const [detail, differences] = splitLines(operation.detail);
  const done = steps.reduce((sum, step) => sum + step.done, 0);
  // One more than the steps: after them the operation still waits for the cluster's health.
  const total = steps.reduce((sum, step) => sum + step.total, 1);
  return (
    <>
      <progress class={status} aria-label={t("Progress")} max={total} value={status === "succeeded" ? total : done} />
      {steps.length > 0 && (
        <ol class="steps">
          {steps.map((step) => (
            <li class={step.done >= step.total ? "done" : undefined}>
              {labelOf(STEPS, step.name)} <span class="quiet">{`${step.done} / ${step.total}`}</span>
            </li>
          ))}
        </ol>
      )}
      {operation.doing?.map((text) => (
        <Said text={text} />
      ))}
      {waits_for && (
        <a href={href(`/operations/${waits_for}`)}>{t("Queued behind {operation}", { operation: waits_for })}</a>
      )}
      <Said class={status === "failed" ? "invalid" : "quiet"} text={detail} />
      <Sentences of={differences} />
    </>
  );
}

export function OperationLine({ id }: { id: string }) {
  const operation = useQuery("get_operation", { operation: id }).data;
  return (
    <div class="panel padded stack tight">
      <div class="row spread" role="status">
        <a class="name" href={href(`/operations/${id}`)}>
          {operation ? sentenceOf(operation.request) : id}
        </a>
        {operation && <State of={stateOf(operation)} />}
      </div>
      {operation?.campaign && (
        <p class="quiet">
          {t("Campaign")} <CampaignLink id={operation.campaign} />
        </p>
      )}
      {operation && <Progress operation={operation} />}
    </div>
  );
}
