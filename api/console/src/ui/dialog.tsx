// Modal dialogs. The browser's own element traps the focus, gives it back, and closes on Escape.
import { createContext, type ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { may } from "../api/access";
import type { Route } from "../api/types";
import { t } from "../i18n";

export const CloseDialog = createContext<(() => void) | undefined>(undefined);

export function Dialog(props: { title: string; onClose: () => void; children: ComponentChildren }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  const close = () => dialog.current?.close();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} aria-labelledby={id} onClose={props.onClose}>
      <h2 id={id}>{props.title}</h2>
      <CloseDialog.Provider value={close}>{props.children}</CloseDialog.Provider>
      {/* Last, so that the first input gets the focus. */}
      <button type="button" class="dismiss plain" onClick={close}>
        {t("Close")}
      </button>
    </dialog>
  );
}

interface DialogButtonProps {
  label: string;
  title?: string;
  /** The button is only there for those who may use this route. */
  needs?: Route;
  class?: string;
  children: ComponentChildren;
}

export function DialogButton(props: DialogButtonProps) {
  const [open, setOpen] = useState(false);
  if (props.needs && !may(props.needs)) return null;
  return (
    <>
      <button type="button" class={props.class} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {props.label}
      </button>
      {open && (
        <Dialog title={props.title ?? props.label} onClose={() => setOpen(false)}>
          {props.children}
        </Dialog>
      )}
    </>
  );
}
