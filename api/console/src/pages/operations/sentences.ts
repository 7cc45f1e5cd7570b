// What a request or an entry of the log does, in the reader's language.
import { engineTitle } from "../../api/engines";
import type { Params, Schema } from "../../api/types";
import { labelOf, t, type Label } from "../../i18n";
import { exactDuration, list, resources } from "../../i18n/format";

type Request = Schema<"model.Request">;
export type Action = NonNullable<Params<"list_audit">["action"]>;

export const ACTIONS: Record<Action, Label> = {
  create: "Create cluster",
  scale: "Scale",
  resize: "Resize nodes",
  delete: "Delete cluster",
  suspend: "Close cluster",
  resume: "Open cluster",
  label: "Set labels",
  restart: "Restart",
  upgrade: "Upgrade",
  configure: "Change node settings",
  settings: "Change cluster settings",
  replicas: "Set replicas",
  open_indices: "Open indices",
  close_indices: "Close indices",
  index_settings: "Change index settings",
  install_plugin: "Install plugin",
  remove_plugin: "Remove plugin",
  register_repository: "Register repository",
  take_snapshot: "Take snapshot",
  delete_snapshot: "Delete snapshot",
  restore_snapshot: "Restore snapshot",
  policies: "Set policies",
  lifecycle: "Set lifecycle rules",
  content: "Set declared content",
  keystore: "Change keystore",
  read_documents: "Read documents",
  proxies: "Set proxies",
  install_kibana: "Install Kibana",
  remove_kibana: "Remove Kibana",
  set_companion: "Set companion",
  remove_companion: "Remove companion",
  security: "Turn security on or off",
  set_user: "Save cluster user",
  remove_user: "Remove cluster user",
  copy: "Copy cluster",
  limit_copy: "Set the rate limit",
  move: "Move to another platform",
  switch_over: "Switch to this cluster",
  release: "Release cluster",
  undelete: "Undelete cluster",
  protect: "Set protection from deletion",
  restore_kept: "Restore kept data",
  purge_kept: "Purge kept data",
  reinstate: "Reinstate cluster",
  pause: "Pause operation",
  continue: "Continue operation",
  cancel: "Cancel operation",
  override: "Override rule",
  create_tenant: "Create tenant",
  delete_tenant: "Delete tenant",
  set_quota: "Set quota",
  set_policies: "Set tenant policies",
  set_retention: "Set retention of deleted clusters",
  issue_token: "Issue token",
  revoke_token: "Revoke token",
  use_token: "Use token",
  request: "Request",
  configure_sink: "Configure sink",
  remove_sink: "Remove sink",
  publish_price_list: "Publish price list",
  close_invoice: "Issue invoice",
  set_budget: "Set budget",
  set_billing_terms: "Set billing terms",
  name_seller: "Set seller",
  silence_alert: "Silence alert",
  end_silence: "End silence",
  set_autoscaling: "Set autoscaling",
  book: "Book credit or charge",
  sign_digest: "Sign the log",
  set_account: "Save account",
  remove_account: "Remove account",
  set_password: "Change password",
  sign_in: "Sign in",
  sign_out: "Sign out",
  take_backup: "Take backup",
  take_over_installation: "Take over installation",
  evacuate_agent: "Evacuate agent",
  return_agent: "Return agent to service",
  declare_lost: "Declare lost",
  reboot_agent: "Reboot agent",
  set_windows: "Set maintenance windows",
  freeze: "Declare freeze",
  lift_freeze: "Lift freeze",
  start_campaign: "Start campaign",
  pause_campaign: "Pause campaign",
  continue_campaign: "Continue campaign",
  skip_in_campaign: "Skip in campaign",
  cancel_campaign: "Cancel campaign",
  override_campaign: "Override windows and freezes",
};

export const actionOf = (request?: Request) => Object.keys(request ?? {}).find((key): key is Action => key in ACTIONS);

export const isRehearsable = (request?: Request) =>
  Boolean(request?.configure ?? request?.upgrade ?? request?.install_plugin ?? request?.remove_plugin);

function settingsSentence(settings: Schema<"model.Setting">[]): string {
  const [only] = settings;
  if (!only || settings.length > 1)
    return t("Change {keys}", {
      keys: list(settings.slice(0, 3).map(({ key }) => key)) + (settings.length > 3 ? "…" : ""),
    });
  const { key, value, unset } = only;
  return unset ? t("Reset {key}", { key }) : t("Set {key} to {value}", { key, value });
}

function specificSentence(request: Request): string | undefined {
  const { scale, resize, upgrade, restart, configure, settings, replicas, install_plugin, remove_plugin } = request;
  const { security, set_user, remove_user, copy, switch_over, release, set_companion, remove_companion } = request;
  if (scale?.add) return t("Add node group {group}", scale);
  if (scale?.remove) return t("Remove node group {group}", scale);
  if (resize?.placement) return t("Change the placement of group {group}", resize);
  if (scale) return t("Scale group {group} to {count} {node|nodes}", scale);
  if (resize?.resources)
    return t("Resize group {group} to {size}", { group: resize.group, size: resources(resize.resources) });
  if (upgrade) return t("Upgrade to {version}", { version: engineTitle(upgrade.version) });
  if (restart) return restart.full ? t("Restart all nodes at once") : t("Restart one node at a time");
  if (configure) return settingsSentence(configure.settings);
  if (settings) return settingsSentence([...settings.persistent, ...settings.transient]);
  if (install_plugin?.plugin) return t("Install {name}", install_plugin.plugin);
  if (remove_plugin) return t("Remove {name}", remove_plugin);
  if (set_companion) return t("Set companion {name} ({kind})", set_companion);
  if (remove_companion) return t("Remove {name}", remove_companion);
  if (security) return security.enabled ? t("Turn security on") : t("Turn security off");
  if (set_user) return t("Save user {name}", set_user);
  if (remove_user) return t("Remove user {name}", remove_user);
  if (copy) return copy.standby ? t("Become a standby of {source}", copy) : t("Copy {source} and switch", copy);
  if (switch_over?.force) return t("Force the switch");
  if (release?.detach) return t("Detach cluster");
  if (request.protect) return request.protect.enabled ? t("Protect from deletion") : t("End protection from deletion");
  if (request.delete?.keep_s)
    return t("Delete cluster and keep it for {time}", { time: exactDuration(request.delete.keep_s) });
  if (request.restore_kept) return t("Restore {name}", request.restore_kept);
  if (request.purge_kept) return t("Purge {name}", request.purge_kept);
  if (replicas) {
    const indices = replicas.indices.length > 0 ? list(replicas.indices) : t("all indices");
    return t("Keep {count} {replica|replicas} of {indices}", { count: replicas.replicas, indices });
  }
}

export function sentenceOf(request: Request | undefined): string {
  const change = (request && specificSentence(request)) ?? labelOf(ACTIONS, actionOf(request));
  if (request?.rehearsal === "only") return t("Rehearsal: {change}", { change });
  return request?.undoes ? t("Undo {operation}: {change}", { operation: request.undoes, change }) : change;
}
