#include "core/commands/validate_settings.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/commands/checks.h"
#include "core/commands/setting_names.h"
#include "core/commands/validate.h"

namespace esaas::command {
namespace {

constexpr std::size_t kKeyLengthMax = 200;
constexpr std::size_t kValueLengthMax = 1000;

/// A setting that has one owner: a second writer would undo what the other one has done for safety.
struct Kept {
  std::string_view key;  ///< one that ends in a dot stands for all that begin with it
  std::string_view why;
};

constexpr std::array kKeptInTheCluster{
    Kept{"cluster.routing.allocation.enable", "it is set and restored around each restart"},
    Kept{"discovery.zen.minimum_master_nodes", "it is derived from the number of masters"},
    Kept{"cluster.blocks.", "a read-only cluster prevents draining and restarting nodes: block indices instead"},
    Kept{"cluster.max_voting_config_exclusions", "it limits how many masters can be removed in a row"},
};

constexpr std::array kKeptOnNodes{
    Kept{"cluster.routing.allocation.exclude._name", "it is a cluster setting: use esaas cluster configure --dynamic"},
    Kept{"cluster.name", "it is the cluster's name"},
    Kept{"node.name", "it is the node's name"},
    Kept{"name", "Elasticsearch 2 takes it for the node's name"},
    Kept{"node.master", "it is derived from the group's roles"},
    Kept{"node.data", "it is derived from the group's roles"},
    Kept{"node.roles", "it is derived from the group's roles"},
    Kept{"node.client", "it is derived from the group's roles"},
    Kept{"node.local", "a node without discovery would elect itself master and split the cluster"},
    Kept{"node.mode", "a node without discovery would elect itself master and split the cluster"},
    Kept{"tribe.", "a node can only belong to its own cluster"},
    Kept{"node.zone", "it is derived from the agent's fault domain"},
    Kept{"node.attr.zone", "it is derived from the agent's fault domain"},
    Kept{"node.max_local_storage_nodes", "a second node on a volume must not start"},
    Kept{"network.", "the address is assigned when the node is placed"},
    Kept{"http.port", "the ports are assigned when the node is placed"},
    Kept{"http.host", "the address is assigned when the node is placed"},
    Kept{"http.bind_host", "the address is assigned when the node is placed"},
    Kept{"http.publish_host", "the address is assigned when the node is placed"},
    Kept{"http.publish_port", "the ports are assigned when the node is placed"},
    Kept{"http.enabled", "a node that cannot be queried is never restarted, not even to revert this setting"},
    Kept{"http.type", "the controller and the proxies speak plain HTTP"},
    Kept{"xpack.security.", "use esaas cluster security, or users of the proxies where the engine has none"},
    Kept{"plugins.security.", "use esaas cluster security"},
    Kept{"cluster.initial_cluster_manager_nodes", "it is set only once, when the cluster is created"},
    Kept{"transport.port", "the ports are assigned when the node is placed"},
    Kept{"transport.tcp.port", "the ports are assigned when the node is placed"},
    Kept{"transport.host", "the address is assigned when the node is placed"},
    Kept{"transport.bind_host", "the address is assigned when the node is placed"},
    Kept{"transport.publish_host", "the address is assigned when the node is placed"},
    Kept{"transport.publish_port", "the ports are assigned when the node is placed"},
    Kept{"transport.profiles.", "the ports are assigned when the node is placed"},
    Kept{"transport.type", "all nodes of the cluster must use the same transport"},
    Kept{"path.", "paths are determined by the volume and the sandbox"},
    Kept{"discovery.", "nodes are given the current addresses of the masters"},
    Kept{"cluster.initial_master_nodes", "it is set only once, when the cluster is created"},
    Kept{"cluster.routing.allocation.awareness.attributes", "it is derived from the zones of the nodes"},
    Kept{"gateway.", "it is derived from the number of nodes"},
    Kept{"insecure.allow.root", "it is set in the artifact catalogue"},
    Kept{"security.manager.enabled", "it restricts what plugins may do"},
};

/// Sign-on and audit are the owner's. The controller is known by its certificate or in realms of its own, whatever
/// these say (reconcilers/engines/launch/secured.h).
bool is_owners_part_of_security(const std::string& key) {
  static const re2::RE2 kOpen(
      R"(plugins\.security\.((audit|restapi)\..+|(nodes_dn|authcz\.admin_dn)\.[1-9]\d*|cache\.ttl_minutes|)"
      R"(unsupported\.restapi\.allow_securityconfig_modification)|)"
      R"(xpack\.security\.(audit|authc\.(realms|reserved_realm|token|api_key))\..+)");
  static const re2::RE2 kOurRealms(R"(\.realms\.(file|native|esaas_\w*)\.)");
  return re2::RE2::FullMatch(key, kOpen) && !re2::RE2::PartialMatch(key, kOurRealms);
}

/// A stored setting in another spelling can still be removed.
template <typename Table>
const Kept* find_kept(const Table& table, const model::Setting& setting) {
  const std::string spelled = setting.unset() ? setting.key() : canonical_key(setting.key());
  const std::string_view key = spelled;
  const auto found = std::ranges::find_if(
      table, [key](const Kept& kept) { return kept.key.ends_with('.') ? key.starts_with(kept.key) : key == kept.key; });
  return found == table.end() ? nullptr : &*found;
}

Result<void> validate_setting(const model::Setting& setting, const std::string& field, bool unset_allowed) {
  // No asterisk: a pattern would reach settings that nobody named, ours among them.
  ESAAS_CHECK(validate_word(setting.key(), field + ".key", "._-", kKeyLengthMax));
  if (!setting.unset() && names_secret(setting.key())) {
    return refuse(field + ".key", setting.key() + " looks like a secret, and would be stored in the log", "no_secret");
  }
  if (setting.unset()) {
    if (!unset_allowed) return refuse(field + ".unset", "there is no setting to remove yet", "nothing_to_unset");
    if (setting.value().empty()) return {};
    return refuse(field + ".value", "cannot be combined with unset", "unset_has_no_value");
  }
  if (setting.value().empty()) return refuse(field + ".value", "is missing; use unset to remove a setting", "required");
  if (setting.value().size() > kValueLengthMax) {
    return refuse(field + ".value", "has more than " + std::to_string(kValueLengthMax) + " bytes", "length");
  }
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; };
  if (std::ranges::any_of(setting.value(), is_control)) {
    return refuse(field + ".value", "must not contain control characters", "characters");
  }
  return {};
}

Result<void> refuse_kept(const Kept* kept, const std::string& field, const std::string& key) {
  if (kept == nullptr) return {};
  return refuse(field + ".key", key + " is managed by the controller: " + std::string(kept->why), "kept_by_controller");
}

Result<void> validate_settings(const Settings& settings, const std::string& field, bool unset_allowed) {
  if (settings.size() > kSettingsMax) {
    return refuse(field, "has too many entries; the maximum is " + std::to_string(kSettingsMax), "settings_max");
  }
  std::set<std::string_view> seen;
  for (int i = 0; i < settings.size(); ++i) {
    const std::string one = field + "[" + std::to_string(i) + "]";
    ESAAS_CHECK(validate_setting(settings[i], one, unset_allowed));
    ESAAS_CHECK(refuse_kept(find_kept(kKeptInTheCluster, settings[i]), one, settings[i].key()));
    if (!seen.insert(settings[i].key()).second) {
      return refuse(one + ".key", settings[i].key() + " is given twice", "unique");
    }
  }
  return {};
}

}  // namespace

Result<void> validate_node_settings(const Settings& settings, const std::string& field, bool unset_allowed) {
  ESAAS_CHECK(validate_settings(settings, field, unset_allowed));
  for (int i = 0; i < settings.size(); ++i) {
    const std::string one = field + "[" + std::to_string(i) + "]";
    if (!is_owners_part_of_security(settings[i].key()))
      ESAAS_CHECK(refuse_kept(find_kept(kKeptOnNodes, settings[i]), one, settings[i].key()));
    if (settings[i].unset() || !names_foreign_file(settings[i])) continue;
    return refuse(one + ".key", settings[i].key() + " names a file or program outside of the node's own folders",
                  "own_files");
  }
  return {};
}

std::string plain_boolean(const std::string& value) {
  std::string lower = value;
  std::ranges::transform(lower, lower.begin(),
                         [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c | 0x20) : c; });
  return lower == "true" || lower == "false" ? lower : value;
}

Settings merged(const Settings& before, const Settings& change) {
  std::map<std::string, model::Setting> all;
  for (const model::Setting& setting : before) all.insert_or_assign(setting.key(), setting);
  for (const model::Setting& setting : change) {
    if (setting.unset()) {
      all.erase(setting.key());
    } else {
      model::Setting written = setting;
      written.set_value(plain_boolean(setting.value()));
      all.insert_or_assign(setting.key(), std::move(written));
    }
  }
  Settings after;
  for (auto& [key, setting] : all) *after.Add() = std::move(setting);
  return after;
}

Result<void> validate(const model::ConfigureNodeGroup& request) {
  ESAAS_CHECK(validate_name(request.group(), "group", 20));
  if (request.settings().empty()) return refuse("settings", "is empty", "required");
  return validate_node_settings(request.settings(), "settings", true);
}

Result<void> validate(const model::PutClusterSettings& request) {
  if (request.persistent().empty() && request.transient().empty()) {
    return refuse("persistent", "name a persistent or a transient setting", "required");
  }
  ESAAS_CHECK(validate_settings(request.persistent(), "persistent", true));
  return validate_settings(request.transient(), "transient", true);
}

}  // namespace esaas::command
