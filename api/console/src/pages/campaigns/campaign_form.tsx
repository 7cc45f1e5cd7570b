// The form that starts any campaign: its plan, then its dry run, and only then the start.
// The dry run waits for a click, because for a whole fleet it is too much work to repeat while someone types.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { ApiError, dryRun, send } from "../../api/client";
import type { Body, Params, Schema } from "../../api/types";
import { t } from "../../i18n";
import { go, href } from "../../router";
import { EmergencyInput } from "../../ui/emergency";
import { Problem } from "../../ui/feedback";
import { FormError, Input, ReasonInput, useFields } from "../../ui/fields";
import { unclaimed, useAction } from "../../ui/form";
import { Section } from "../../ui/layout";
import { Forecast, type CampaignPreview } from "./forecast";

type StartRoute = "start_campaign" | "undo_campaign";

interface Start<R extends StartRoute> {
  route: R;
  params: Params<R>;
  /** Undefined while the form is incomplete. */
  body: Body<R> | undefined;
}

/** An answer counts only for the plan that it was asked for. */
function useForecast<R extends StartRoute>({ route, params, body }: Start<R>, emergency: string) {
  const key = JSON.stringify([route, params, body, emergency]);
  const [state, setState] = useState<{ key?: string; pending?: boolean; preview?: CampaignPreview; error?: ApiError }>(
    {},
  );
  const asking = useRef<AbortController>(null);
  useEffect(() => () => asking.current?.abort(), []);
  const ask = async () => {
    if (!body) return;
    asking.current?.abort();
    const { signal } = (asking.current = new AbortController());
    setState({ key, pending: true });
    const answer = await dryRun<R, CampaignPreview>(route, params, body, signal, emergency).then(
      (preview) => ({ preview }),
      (error) => ({ error: ApiError.from(error) }),
    );
    if (!signal.aborted) setState({ key, ...answer });
  };
  return { ...(state.key === key && state), ask };
}

interface Props<R extends StartRoute> extends Start<R> {
  action: string;
  /** The inputs under the fold. */
  advanced: ComponentChildren;
  /** The plan is complete from the start, so its dry run needs no click. */
  previewsAtOnce?: boolean;
  children: ComponentChildren;
}

export function CampaignForm<R extends StartRoute>(props: Props<R>) {
  const { route, params, body } = props;
  const form = useRef<HTMLFormElement>(null);
  const fold = useRef<HTMLDetailsElement>(null);
  const [values, bind] = useFields({ reason: "", emergency: "", typed: "" });
  const emergency = values.emergency.trim();
  const { preview, pending, ask, ...forecast } = useForecast(props, emergency);
  const sending = useAction();
  const error = sending.error ?? forecast.error;
  useEffect(() => void (props.previewsAtOnce && ask()), []);
  useEffect(sending.clear, [preview]);
  // A mistake must not hide under the fold.
  useEffect(() => {
    if (fold.current?.querySelector("[aria-invalid=true]")) fold.current.open = true;
  }, [error]);

  const confirm = preview?.needs_confirmation ? preview.total : undefined;
  const isConfirmed = confirm === undefined || values.typed.trim() === String(confirm);
  const ready = preview && preview.changed + preview.would_fail > 0 && isConfirmed && !sending.busy;
  const start = async () => {
    const complete = body && { ...body, ...(confirm !== undefined && { confirm }), reason: values.reason };
    const { campaign_id } = (await send(route, params, complete, emergency)) as Schema<"campaign_accepted">;
    go(href(`/campaigns/${campaign_id}`));
  };
  // Enter only previews.
  const submit = (event: Event) => {
    event.preventDefault();
    void ask();
  };

  return (
    <>
      <form ref={form} class="plan stack" onSubmit={submit}>
        <FormError.Provider value={error}>
          {props.children}
          <details ref={fold} onInvalidCapture={(event) => (event.currentTarget.open = true)}>
            <summary>{t("Advanced: waves and limits")}</summary>
            <div class="stack">{props.advanced}</div>
          </details>
          <ReasonInput {...bind("reason")} />
          <EmergencyInput
            hint={t("Only in an emergency: with a reason the campaign passes windows and freezes.")}
            {...bind("emergency")}
          />
        </FormError.Provider>
        <div class="row">
          <button class={preview ? undefined : "primary"} disabled={!body}>
            {t("Preview")}
          </button>
          <span class="quiet" role="status">
            {pending ? t("Calculating…") : !preview && t("Nothing changes until you start it after the preview.")}
          </span>
        </div>
        <Problem error={unclaimed(forecast.error, form.current)} />
      </form>
      {preview && (
        <Section
          title={t("What will happen")}
          hint={t("Each is judged as if it were the only one, and the times are rough.")}
        >
          <Forecast preview={preview} />
          <div class="plan stack">
            {confirm !== undefined && (
              <Input
                label={t("Type the number of clusters, {total}, to confirm", { total: String(confirm) })}
                inputMode="numeric"
                {...bind("typed")}
              />
            )}
            <Problem error={sending.error} />
            <div class="row">
              <button
                class={confirm !== undefined || emergency ? "danger" : "primary"}
                disabled={!ready}
                onClick={() => sending.run(start)}
              >
                {props.action}
              </button>
            </div>
          </div>
        </Section>
      )}
    </>
  );
}
