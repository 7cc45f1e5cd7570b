// Node groups, and the plugins of their nodes.
import { useState } from "preact/hooks";
import type { NodeGroup } from "../../api/types";
import { t } from "../../i18n";
import { list } from "../../i18n/format";
import { Checkbox, Input } from "../../ui/fields";
import { lazy } from "../../ui/lazy";
import { fromJson } from "../change/settings_json";
import { holdsData, NODE_ROLES } from "../cluster/model";
import type { Part } from "./draft";
import { Autoscaling, Constraints, More, Named, Size, Texts, type SectionProps } from "./parts";

const JsonEditor = lazy(() => import("../../ui/json_editor"));

const ROLES = ["master", "data", "hot", "warm", "cold", "coordinating"] as const;
/** Only settings that every supported version knows. */
const COMMON = [
  "indices.memory.index_buffer_size",
  "indices.queries.cache.size",
  "indices.fielddata.cache.size",
  "http.max_content_length",
];

export const rolesOf = (group: Part) => group.at("roles").value<NodeGroup["roles"]>() ?? [];

function Paste({ into }: { into: Part }) {
  const [text, setText] = useState<string>();
  const { edits, error } = fromJson(text ?? "{}", "", new Map());
  const toggle = () => {
    edits?.forEach((value, key) => into.at(key).set(value));
    setText(text === undefined ? "{}" : undefined);
  };
  return (
    <>
      {text !== undefined && <JsonEditor label={t("Settings as JSON")} value={text} onValue={setText} />}
      <div class="row">
        <button type="button" disabled={!edits} onClick={toggle}>
          {text === undefined ? t("Paste JSON") : t("Add these settings")}
        </button>
        <span class="invalid">{error}</span>
      </div>
    </>
  );
}

function Group({ root, can, group, name }: SectionProps & { group: Part; name: string }) {
  const roles = rolesOf(group);
  const coordinates = roles.includes("coordinating");
  const settings = group.at("settings");
  return (
    <>
      {group.saved ? (
        <p class="quiet">{`${t("Roles")}: ${list(roles.map((role) => t(NODE_ROLES[role])))}`}</p>
      ) : (
        <div class="row" role="group" aria-label={t("Roles")}>
          {ROLES.map((role) => (
            <Checkbox
              label={t(NODE_ROLES[role])}
              value={roles.includes(role)}
              onValue={(on) => group.at("roles").set(ROLES.filter((one) => (one === role ? on : roles.includes(one))))}
            />
          ))}
        </div>
      )}
      <Size of={group} count={t("Number of nodes")} />
      <More label={t("Placement")} isSet={group.at("disk_type").exists || group.at("constraints").exists}>
        <Input
          label={t("Disk type (optional)")}
          hint={can.isOnMesos ? t("path, mount, or a disk profile that the agents offer.") : t("A storage class.")}
          {...group.at("disk_type").text()}
        />
        <Constraints of={group} />
      </More>
      <More label={t("Node settings")} isSet={settings.keys.length > 0}>
        <Texts of={settings} label={t("New setting")} suggestions={COMMON} />
        <Paste into={settings} />
      </More>
      {(coordinates || holdsData({ roles })) && (
        <Autoscaling of={root.at("autoscaling", name)} targets={holdsData({ roles }) ? "data" : "requests"} />
      )}
    </>
  );
}

export const Nodes = (props: SectionProps) => (
  <Named of={props.root.at("spec", "node_groups")} beside={props.root.at("autoscaling")} label={t("New node group")}>
    {(group, name) => <Group {...props} group={group} name={name} />}
  </Named>
);

export function Plugins({ root, can }: SectionProps) {
  const plugins = root.at("spec", "plugins");
  const names = [...new Set([...plugins.keys, ...can.plugins])].sort();
  return (
    <div>
      {names.map((name) => (
        <Checkbox key={name} label={name} {...plugins.at(name).presence()} />
      ))}
    </div>
  );
}
