// A merge patch of a cluster's definition, with the steps that it takes.
import type { ComponentChildren } from "preact";
import { dryRun, send } from "../../api/client";
import type { Body, Schema } from "../../api/types";
import { t } from "../../i18n";
import { go, href } from "../../router";
import { Said, Sentences } from "../../ui/sentences";
import { PreviewForm } from "../change/change_form";
import { Consequences, Impact } from "../change/consequences";
import { Fit, type Adopt } from "../change/fit";
import type { ClusterProps } from "../cluster/model";

export type Plan = Schema<"definition_steps">;

export function Steps({ plan, adopt }: { plan: Plan; adopt?: (group: string) => Adopt | undefined }) {
  if (plan.steps.length === 0) return <p class="quiet">{t("This changes nothing.")}</p>;
  return (
    <>
      <Impact of={plan.impact} />
      {plan.steps.map(({ what, preview }) => (
        <div class="stack tight">
          <Said as="strong" text={what} quotes />
          <Fit fit={preview?.fit} adopt={adopt} />
          {preview && <Consequences preview={{ ...preview, changes: [] }} />}
        </div>
      ))}
      <Sentences of={plan.notes} />
    </>
  );
}

interface Props extends ClusterProps {
  action: string;
  /** What the patch is made from. Undefined while the form is incomplete. */
  subject: unknown;
  patch: (signal: AbortSignal) => Promise<object>;
  children?: ComponentChildren;
}

export function PatchForm({ patch, ...common }: Props) {
  const cluster = common.cluster.name;
  return (
    <PreviewForm<{ body: Body<"patch_definition">; plan: Plan }>
      {...common}
      ask={async ({ confirm, emergency }, signal) => {
        const body = (await patch(signal)) as Body<"patch_definition">;
        return { body, plan: await dryRun("patch_definition", { cluster, confirm }, body, signal, emergency) };
      }}
      show={({ plan }) => <Steps plan={plan} />}
      isEmpty={({ plan }) => plan.steps.length === 0}
      rehearsal={() => false}
      apply={async ({ confirm, reason, emergency }, { body, plan }) => {
        const sent = await send("patch_definition", { cluster, confirm }, { ...body, reason }, emergency, plan.etag);
        go(href(`/operations/${sent.operations.at(-1)}`));
      }}
    />
  );
}
