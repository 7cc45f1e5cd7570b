// The buttons for what can be done with an operation now.
import { may } from "../../api/access";
import { send } from "../../api/client";
import type { Operation } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { Problem } from "../../ui/feedback";
import { useAction } from "../../ui/form";
import { blocksSwitch } from "../../ui/sentences";
import { ChangeForm } from "../change/change_form";
import { isOpen } from "./progress";
import { actionOf, sentenceOf, type Action } from "./sentences";

/** The form whose change takes the place of a running operation of this kind. */
const CORRECTED_IN: Partial<Record<Action, string>> = {
  create: "scale",
  scale: "scale",
  resize: "scale",
  configure: "settings",
  upgrade: "upgrade",
  install_plugin: "plugins",
  remove_plugin: "plugins",
  proxies: "proxies",
  set_companion: "companions",
};

const REVERSIBLE = new Set<Action | undefined>([
  "scale",
  "resize",
  "configure",
  "install_plugin",
  "remove_plugin",
  "settings",
  "replicas",
  "policies",
  "lifecycle",
  "content",
  "proxies",
  "set_companion",
  "remove_companion",
  "suspend",
  "label",
]);

export function Controls({ operation }: { operation: Operation }) {
  const { busy, error, run } = useAction();
  if (!may("cancel_operation")) return null;
  const { id, cluster, request, status, paused } = operation;
  const params = { operation: id };
  const action = request?.rehearsal === "only" ? undefined : actionOf(request);
  const form = action && CORRECTED_IN[action];
  const group = (request?.scale ?? request?.resize ?? request?.configure)?.group ?? request?.set_companion?.name;
  return (
    <>
      {status === "running" && action !== "delete" && (
        <button
          disabled={busy}
          onClick={() => run(() => send(paused ? "continue_operation" : "pause_operation", params))}
        >
          {paused ? t("Continue") : t("Pause")}
        </button>
      )}
      {form && (status === "running" || status === "failed") && (
        <a class="button" href={href(`/clusters/${cluster}/change/${form}`, { group })}>
          {t("Correct")}
        </a>
      )}
      {status === "failed" && operation.detail.split("\n").some(blocksSwitch) && (
        <a class="button" href={href(`/clusters/${cluster}/change/switch`)}>
          {t("Review and switch")}
        </a>
      )}
      {isOpen(operation) && action !== "delete" && action !== "create" && action !== "undelete" && (
        <ConfirmButton
          label={t("Cancel operation")}
          subject={id}
          route="cancel_operation"
          params={params}
          danger
          consequence={t("The operation stops, and its changes are taken back where that is possible.")}
        />
      )}
      {status === "succeeded" && REVERSIBLE.has(action) && (
        <DialogButton label={t("Undo")} title={`${t("Undo")} · ${id}`}>
          <ChangeForm route="undo_operation" params={params} cluster={{ name: cluster }} body={{}} action={t("Undo")}>
            <p>{t("This takes back “{change}”.", { change: sentenceOf(request) })}</p>
          </ChangeForm>
        </DialogButton>
      )}
      <Problem error={error} />
    </>
  );
}
