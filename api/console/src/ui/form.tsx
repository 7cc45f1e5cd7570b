// A form that sends one request, and shows its refusal where it belongs.
import type { ComponentChildren } from "preact";
import { useContext, useRef, useState } from "preact/hooks";
import { ApiError } from "../api/client";
import { refresh } from "../api/events";
import { t } from "../i18n";
import { CloseDialog } from "./dialog";
import { useEmergency } from "./emergency";
import { Problem } from "./feedback";
import { FormError, isAbout } from "./fields";

export function useAction() {
  const [state, setState] = useState<{ busy?: boolean; error?: ApiError }>({});
  const run = async (action: () => Promise<unknown>) => {
    setState({ busy: true });
    try {
      await action();
      setState({});
      refresh();
    } catch (error) {
      setState({ error: ApiError.from(error) });
    }
  };
  return { ...state, run, clear: () => setState(({ busy }) => ({ busy })) };
}

/** The error, unless one of the form's inputs shows it. */
export function unclaimed(error: ApiError | undefined, form: HTMLFormElement | null): ApiError | undefined {
  const inputs = [...(form?.elements ?? [])];
  return inputs.some((input) => isAbout(error, input.getAttribute("name") ?? "")) ? undefined : error;
}

interface FormProps {
  /** The text of the button, which says what it does. */
  action: string;
  /** A request that a freeze can refuse has to pass `emergency` on. */
  onSubmit: (emergency?: string) => Promise<unknown>;
  danger?: boolean;
  disabled?: boolean;
  /** Keeps the surrounding dialog open, to show a result. */
  stay?: boolean;
  children?: ComponentChildren;
}

export function Form({ action, onSubmit, danger, disabled, stay, children }: FormProps) {
  const form = useRef<HTMLFormElement>(null);
  const close = useContext(CloseDialog);
  const { busy, error, run, clear } = useAction();
  const emergency = useEmergency();
  const submit = (event: Event) => {
    event.preventDefault();
    void run(async () => {
      await onSubmit(emergency.reason);
      if (!stay) close?.();
    });
  };
  return (
    <form ref={form} class="stack" onSubmit={submit} onInput={() => error && clear()}>
      <FormError.Provider value={error}>{children}</FormError.Provider>
      <Problem error={unclaimed(error, form.current)} />
      {emergency.inputAfter(error)}
      <div class="row">
        <button class={danger ? "danger" : "primary"} disabled={busy || disabled}>
          {action}
        </button>
        {close && (
          <button type="button" onClick={close}>
            {t("Cancel")}
          </button>
        )}
      </div>
    </form>
  );
}
