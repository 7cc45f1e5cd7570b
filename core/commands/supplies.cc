#include "core/commands/supplies.h"

#include <algorithm>
#include <cctype>

#include "core/base/network.h"
#include "core/base/paths.h"
#include "core/base/redaction.h"
#include "core/commands/checks.h"
#include "core/commands/setting_names.h"
#include "core/commands/validate_settings.h"
#include "core/model/capabilities.h"
#include "core/model/companion_kind.h"
#include "core/model/web_url.h"

namespace esaas::command {
namespace {

/// In lower case; empty when it is neither a URL nor HOST:PORT.
std::string host_of(const std::string& destination) {
  const auto url = model::parse_web_url(destination.contains("://") ? destination : "http://" + destination);
  std::string host = url ? url->host : "";
  std::ranges::transform(host, host.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return host;
}

bool admits(const std::string& pattern, const std::string& host) {
  if (const auto network = Network::parse(pattern)) return network->contains(host);
  return pattern.starts_with("*.") ? host.ends_with(std::string_view(pattern).substr(1)) : host == pattern;
}

/// The length of the longest folder that has the path, which is the one that counts; 0: none has it.
std::size_t depth_of(const std::vector<std::string>& folders, const std::string& path) {
  std::size_t depth = 0;
  for (const std::string& folder : folders) {
    if (is_within(path, folder)) depth = std::max(depth, folder.size());
  }
  return depth;
}

/// Also in the forms that installations without confinement have always taken.
bool holds_secret(const model::Setting& setting) {
  const std::string key = canonical_key(setting.key());
  return !setting.unset() && (names_secret(key) || (key.starts_with("cloud.") && key.ends_with(".key")) ||
                              without_secrets(setting.value()) != setting.value());
}

struct SupplyCheck {
  const state::Isolation& isolation;
  const Context& context;
  const std::string& version;
  bool is_confined;

  [[nodiscard]] Result<void> destination(const std::string& address, const std::string& field) const {
    if (!isolation.destinations || context.caller.administers_all()) return {};
    const std::string host = host_of(address);
    if (std::ranges::any_of(*isolation.destinations, [&](const std::string& one) { return admits(one, host); }))
      return {};
    return refuse(field, "is not among the destinations that the administrators allow (isolation.destinations)",
                  "allowed_destination");
  }

  [[nodiscard]] Result<void> plugin(const model::Plugin& one, const std::string& field) const {
    const bool is_listed =
        one.uri().empty() && (context.plugins == nullptr || context.plugins->contains({version, one.name()}));
    if (isolation.only_catalogue_plugins && !is_listed && !context.caller.administers_all()) {
      return refuse(field, "the administrators allow only the plugins that `esaas catalogue` lists, by name",
                    "plugin_in_catalogue");
    }
    return one.uri().empty() ? Result<void>() : archive(one.uri(), field + ".uri");
  }

  [[nodiscard]] Result<void> archive(const std::string& uri, const std::string& field) const {
    if (is_confined && without_secrets(uri) != uri)
      return refuse(field, "has a password or token, which would be stored in the log", "no_secret");
    const std::string path = local_path_of(uri);
    if (path.empty()) return destination(uri, field);
    if (!is_confined || depth_of(isolation.readable, path) > depth_of(isolation.hidden, path)) return {};
    return refuse(field,
                  "is a file that nodes cannot read: give a URL, or have an administrator add its folder to "
                  "isolation.readable",
                  "readable_file");
  }

  [[nodiscard]] Result<void> companion(const model::SetCompanion& wanted) const {
    const model::CompanionKind* kind = model::find_companion_kind(context.companions, wanted.kind());
    if (kind == nullptr) return {};
    for (const model::Label& given : wanted.parameters()) {
      if (kind->has_artifact && given.key() == model::kArtifactParameter)
        ESAAS_CHECK(archive(given.value(), "parameters." + given.key()));
      const auto known = std::ranges::find(kind->parameters, given.key(), &model::CompanionParameter::name);
      if (known == kind->parameters.end() || !known->is_destination || known->default_value == given.value()) continue;
      ESAAS_CHECK(destination(given.value(), "parameters." + given.key()));
    }
    return {};
  }

  [[nodiscard]] Result<void> no_secrets(const Settings& all, const std::string& field) const {
    const auto secret = std::ranges::find_if(all, holds_secret);
    if (!is_confined || secret == all.end()) return {};
    return refuse(field, secret->key() + " looks like a secret, and would be stored in the log", "no_secret");
  }

  [[nodiscard]] Result<void> settings(const Settings& all, const std::string& field) const {
    ESAAS_CHECK(no_secrets(all, field));
    if (!can::kFindDaemonOptionInValues.contains(version)) return {};
    for (const model::Setting& one : all) {
      const std::string followed = one.value() + " ";
      if (!followed.contains(" -d ") && !followed.contains("--daemonize ")) continue;
      return refuse(field, "the value of " + one.key() + " has -d, which the engine's start script takes as an option",
                    "no_option_in_value");
    }
    return {};
  }
};

}  // namespace

Result<void> check_supplies(const state::FleetState& state, const state::Cluster* cluster,
                            const model::Request& request, const Context& context) {
  const state::Isolation unrestricted{.confine = false};
  const state::Isolation& isolation = context.isolation == nullptr ? unrestricted : *context.isolation;
  const model::ClusterSpec& created = request.create().spec();
  const SupplyCheck check{isolation, context, (cluster == nullptr ? created : cluster->spec()).version(),
                          isolation.confines(state.head)};
  for (int i = 0; i < created.plugins_size(); ++i)
    ESAAS_CHECK(check.plugin(created.plugins(i), "spec.plugins[" + std::to_string(i) + "]"));
  for (int i = 0; i < created.node_groups_size(); ++i)
    ESAAS_CHECK(
        check.settings(created.node_groups(i).settings(), "spec.node_groups[" + std::to_string(i) + "].settings"));
  if (request.scale().has_add()) return check.settings(request.scale().add().settings(), "add.settings");
  if (request.has_install_plugin()) return check.plugin(request.install_plugin().plugin(), "plugin");
  if (request.has_set_companion()) return check.companion(request.set_companion());
  ESAAS_CHECK(check.no_secrets(request.settings().persistent(), "persistent"));
  ESAAS_CHECK(check.no_secrets(request.settings().transient(), "transient"));
  return check.settings(request.configure().settings(), "settings");
}

}  // namespace esaas::command
