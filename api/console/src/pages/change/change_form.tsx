// A change: its form at the left and, from a dry run while one types, its consequences at the right.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { ApiError, dryRun, send } from "../../api/client";
import type { Answer, Body, Params, Preview, Route, Schema } from "../../api/types";
import { language, t } from "../../i18n";
import { go, href } from "../../router";
import { useEmergency } from "../../ui/emergency";
import { Notice, Problem } from "../../ui/feedback";
import { FormError, NameCheck, ReasonInput, useFields } from "../../ui/fields";
import { TYPING_PAUSE_MS } from "../../ui/filters";
import { unclaimed, useAction } from "../../ui/form";
import { OperationLine } from "../operations/progress";
import { Consequences, Impact } from "./consequences";
import { Fit, type Adopt } from "./fit";

interface Common {
  /** With another revision the same change may have other consequences. */
  cluster: { name: string; revision?: number };
  /** The name has to be typed. The server may demand that too. */
  confirm?: boolean;
  /** The text of the button, which says what it does. */
  action: string;
  rehearsalLabel?: string;
  /** Shown above the consequences. */
  summary?: ComponentChildren;
  danger?: boolean;
  children?: ComponentChildren;
}

type Consent = { confirm?: string; reason: string; emergency: string };

interface Props<T> extends Common {
  /** What is asked. Undefined while the form is incomplete or changes nothing. */
  subject: unknown;
  /** What it is applied to. A change of that renews the preview, and leaves a refusal in sight. */
  basis?: unknown;
  ask: (consent: Omit<Consent, "reason">, signal: AbortSignal) => Promise<T>;
  show: (preview: T) => ComponentChildren;
  apply: (consent: Consent, preview: T) => Promise<void>;
  /** How to try the change on a throwaway node, if it can be. That gives the ids of operations. */
  rehearsal: (preview: T) => false | undefined | ((consent: Consent) => Promise<string[]>);
  isEmpty?: (preview: T) => boolean;
  onDiscard?: () => void;
  /** Said while there is no subject. */
  idle?: string;
  /** Inputs may be out of sight, so the preview repeats their errors. */
  isLong?: boolean;
}

function useDryRun<T>({ subject, basis, ask, cluster, confirm }: Props<T>, attempt: number, emergency: string) {
  const key = JSON.stringify([subject, basis, cluster.revision, attempt, emergency, language.value]);
  const [outlook, setOutlook] = useState<{ key?: string; preview?: T; error?: ApiError; confirm?: boolean }>({});
  useEffect(() => {
    if (!subject) return setOutlook({});
    const stop = new AbortController();
    // The dry run confirms by itself: people should see the consequences before they type the name.
    const look = async (confirm?: boolean): Promise<typeof outlook> => {
      try {
        return {
          key,
          confirm,
          preview: await ask({ confirm: confirm ? cluster.name : undefined, emergency }, stop.signal),
        };
      } catch (thrown) {
        const error = ApiError.from(thrown);
        return !confirm && error.rule === "confirm_names_the_cluster" ? look(true) : { key, error };
      }
    };
    const timer = setTimeout(
      () => look(confirm).then((found) => stop.signal.aborted || setOutlook(found)),
      TYPING_PAUSE_MS,
    );
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [key]);
  return { ...outlook, pending: subject !== undefined && outlook.key !== key };
}

export function PreviewForm<T>(props: Props<T>) {
  const { subject, cluster } = props;
  const form = useRef<HTMLFormElement>(null);
  const [{ reason, typed }, bind] = useFields({ reason: "", typed: "" });
  const [attempt, setAttempt] = useState(0);
  const [rehearsals, setRehearsals] = useState<string[]>([]);
  const emergency = useEmergency();
  const { preview, ...outlook } = useDryRun(props, attempt, emergency.reason);
  const sending = useAction();
  useEffect(() => {
    sending.clear();
    setRehearsals([]);
  }, [JSON.stringify(subject), emergency.reason]);
  const isOutdated = sending.error?.rule === "revision_matches";
  useEffect(() => void (isOutdated && setAttempt(attempt + 1)), [isOutdated]);

  const confirm = props.confirm || outlook.confirm;
  const consent = { reason, emergency: emergency.reason, confirm: confirm ? cluster.name : undefined };
  const ready = subject && preview && !props.isEmpty?.(preview) && !outlook.pending && !sending.busy;
  const error = isOutdated ? outlook.error : (sending.error ?? outlook.error);
  const general = props.isLong ? error : unclaimed(error, form.current);
  const rehearse = preview && props.rehearsal(preview);
  const submit = (event: Event) => {
    event.preventDefault();
    if (ready) void sending.run(() => props.apply(consent, preview));
  };

  return (
    <form ref={form} class="change" noValidate={props.isLong} onSubmit={submit}>
      <div class="stack">
        <FormError.Provider value={error}>{props.children}</FormError.Provider>
      </div>
      <div class="outlook stack">
        <section class="panel padded" aria-label={t("What will happen")} aria-live="polite" aria-busy={outlook.pending}>
          <h2>{t("What will happen")}</h2>
          {props.summary}
          {isOutdated && (
            <Notice tone="bad">{t("Nothing was applied: the cluster has changed. Check the new preview.")}</Notice>
          )}
          <Problem error={general} />
          {general && outlook.error && !general.field && (
            <button type="button" onClick={() => setAttempt(attempt + 1)}>
              {t("Try again")}
            </button>
          )}
          {rehearsals.map((id) => (
            <OperationLine key={id} id={id} />
          ))}
          {preview && props.show(preview)}
          {!preview && !general && (
            <p class="quiet">
              {outlook.pending
                ? t("Calculating…")
                : (props.idle ?? t("Fill in the form to see the consequences and the price."))}
            </p>
          )}
        </section>
        <ReasonInput {...bind("reason")} />
        {emergency.inputAfter(error)}
        {confirm && <NameCheck expected={cluster.name} {...bind("typed")} />}
        <div class="row">
          <button
            class={confirm || props.danger ? "danger" : "primary"}
            disabled={!ready || (confirm && typed !== cluster.name)}
          >
            {props.action}
          </button>
          {rehearse && (
            <button
              type="button"
              disabled={!ready}
              onClick={() => sending.run(() => rehearse(consent).then(setRehearsals))}
            >
              {props.rehearsalLabel ?? t("Rehearse on a throwaway node")}
            </button>
          )}
          {props.onDiscard && subject && (
            <button type="button" class="plain" onClick={props.onDiscard}>
              {t("Discard")}
            </button>
          )}
        </div>
      </div>
    </form>
  );
}

/** The routes that start an operation. */
type ChangeRoute = { [R in Route]: Answer<R> extends Schema<"accepted"> ? R : never }[Route];

interface Change<R extends ChangeRoute> extends Common {
  route: R;
  params: Params<R>;
  body: Body<R> | undefined;
  rehearsable?: boolean;
  /** How the form takes what would fit, for a group that does not. */
  adopt?: (group: string) => Adopt | undefined;
}

/** The form of one operation. */
export function ChangeForm<R extends ChangeRoute>({ route, params, body, rehearsable, adopt, ...common }: Change<R>) {
  const start = async ({ emergency, ...rest }: Consent, rehearse?: "only") =>
    ((await send(route, { ...params, rehearse }, body && { ...body, ...rest }, emergency)) as Schema<"accepted">)
      .operation_id;
  return (
    <PreviewForm<Preview>
      {...common}
      subject={body && [route, params, body]}
      ask={({ confirm, emergency }, signal) => dryRun(route, params, { ...body!, confirm }, signal, emergency)}
      apply={async (consent) => go(href(`/operations/${await start(consent)}`))}
      rehearsal={() => rehearsable && (async (consent) => [await start(consent, "only")])}
      show={(preview) => (
        <>
          <Fit fit={preview.fit} adopt={adopt} />
          <Impact of={preview.impact} />
          <Consequences preview={preview} />
        </>
      )}
    />
  );
}
