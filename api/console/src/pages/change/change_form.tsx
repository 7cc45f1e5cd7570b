// A change: its form at the left and, from a dry run while one types, its consequences at the right.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { ApiError, dryRun, send } from "../../api/client";
import type { Answer, Body, Params, Preview, Route, Schema } from "../../api/types";
import { language, t } from "../../i18n";
import { go, href } from "../../router";
import { useEmergency } from "../../ui/emergency";
import { Problem } from "../../ui/feedback";
import { FormError, NameCheck, ReasonInput, useFields } from "../../ui/fields";
import { TYPING_PAUSE_MS } from "../../ui/filters";
import { unclaimed, useAction } from "../../ui/form";
import { OperationLine } from "../operations/progress";
import { Consequences } from "./consequences";
import { Fit, type Adopt } from "./fit";

/** The routes that start an operation. */
type ChangeRoute = { [R in Route]: Answer<R> extends Schema<"accepted"> ? R : never }[Route];

interface Change<R extends ChangeRoute> {
  route: R;
  params: Params<R>;
  /** Undefined while the form is incomplete or changes nothing. */
  body: Body<R> | undefined;
  /** With another revision the same change may have other consequences. */
  cluster: { name: string; revision?: number };
  /** The name has to be typed. The server may demand that too. */
  confirm?: boolean;
}

interface Outlook {
  key?: string;
  preview?: Preview;
  error?: ApiError;
  confirm?: boolean;
}

function useDryRun<R extends ChangeRoute>(
  { route, params, body, cluster, confirm }: Change<R>,
  attempt: number,
  emergency: string,
) {
  const key = JSON.stringify([route, params, body, cluster.revision, attempt, emergency, language.value]);
  const [outlook, setOutlook] = useState<Outlook>({});
  useEffect(() => {
    if (!body) return setOutlook({});
    const stop = new AbortController();
    // The dry run confirms by itself: people should see the consequences before they type the name.
    const ask = async (confirm?: boolean): Promise<Outlook> => {
      try {
        const asked = confirm ? { ...body, confirm: cluster.name } : body;
        const preview = await dryRun(route, params, asked, stop.signal, emergency);
        return { key, confirm, preview };
      } catch (thrown) {
        const error = ApiError.from(thrown);
        return !confirm && error.rule === "confirm_names_the_cluster" ? ask(true) : { key, error };
      }
    };
    const timer = setTimeout(
      () => ask(confirm).then((found) => stop.signal.aborted || setOutlook(found)),
      TYPING_PAUSE_MS,
    );
    return () => {
      clearTimeout(timer);
      stop.abort();
    };
  }, [key]);
  return { ...outlook, pending: body !== undefined && outlook.key !== key };
}

interface Props<R extends ChangeRoute> extends Change<R> {
  /** The text of the button, which says what it does. */
  action: string;
  /** Offers to try the change on a throwaway node only. */
  rehearsable?: boolean;
  rehearsalLabel?: string;
  /** Shown above the consequences. */
  summary?: ComponentChildren;
  /** How the form takes what would fit, for a group that does not. */
  adopt?: (group: string) => Adopt | undefined;
  danger?: boolean;
  children?: ComponentChildren;
}

export function ChangeForm<R extends ChangeRoute>(props: Props<R>) {
  const { route, params, body, cluster } = props;
  const form = useRef<HTMLFormElement>(null);
  const [{ reason, typed }, bind] = useFields({ reason: "", typed: "" });
  const [attempt, setAttempt] = useState(0);
  const [rehearsal, setRehearsal] = useState<string>();
  const emergency = useEmergency();
  const outlook = useDryRun(props, attempt, emergency.reason);
  const sending = useAction();
  useEffect(() => {
    sending.clear();
    setRehearsal(undefined);
  }, [JSON.stringify(body), emergency.reason]);

  const confirm = props.confirm || outlook.confirm;
  const ready = body && outlook.preview && !outlook.pending && !sending.busy;
  const error = sending.error ?? outlook.error;
  const general = unclaimed(error, form.current);

  const start = async (rehearse?: "only") => {
    const complete = body && { ...body, reason, confirm: confirm ? cluster.name : undefined };
    const { operation_id } = (await send(
      route,
      { ...params, rehearse },
      complete,
      emergency.reason,
    )) as Schema<"accepted">;
    if (rehearse) setRehearsal(operation_id);
    else go(href(`/operations/${operation_id}`));
  };
  const submit = (event: Event) => {
    event.preventDefault();
    void sending.run(start);
  };

  return (
    <form ref={form} class="change" onSubmit={submit}>
      <div class="stack">
        <FormError.Provider value={error}>{props.children}</FormError.Provider>
      </div>
      <section
        class="outlook panel padded"
        aria-label={t("What will happen")}
        aria-live="polite"
        aria-busy={outlook.pending}
      >
        <h2>{t("What will happen")}</h2>
        {props.summary}
        <Problem error={general} />
        {general && outlook.error && (
          <button type="button" onClick={() => setAttempt(attempt + 1)}>
            {t("Try again")}
          </button>
        )}
        {outlook.preview && <Fit fit={outlook.preview.fit} adopt={props.adopt} />}
        {outlook.preview && <Consequences preview={outlook.preview} ofCompanion={route.endsWith("_companion")} />}
        {!outlook.preview && !general && (
          <p class="quiet">
            {outlook.pending ? t("Calculating…") : t("Fill in the form to see the consequences and the price.")}
          </p>
        )}
      </section>
      <div class="stack">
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
          {props.rehearsable && (
            <button type="button" disabled={!ready} onClick={() => sending.run(() => start("only"))}>
              {props.rehearsalLabel ?? t("Rehearse on a throwaway node")}
            </button>
          )}
        </div>
        {rehearsal && <OperationLine key={rehearsal} id={rehearsal} />}
      </div>
    </form>
  );
}
