// Plugins: what a request for one must be in itself, and what can be known of it before Elasticsearch is asked.

#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/commands/checks.h"
#include "core/commands/official_plugins.h"
#include "core/commands/validate.h"
#include "core/model/engine.h"

namespace esaas::command {
namespace {

constexpr std::size_t kNameLengthMax = 100;
constexpr std::size_t kUriLengthMax = 1000;

/// It is fetched by the agent and named on a command line: nothing that a shell or an option parser could take for
/// more.
Result<void> validate_uri(const std::string& uri, const std::string& field) {
  if (uri.empty()) return {};
  if (uri.size() > kUriLengthMax) return refuse(field, "is too long", "length");
  const bool known = uri.starts_with("https://") || uri.starts_with("http://") || uri.starts_with("file:///") ||
                     (uri.starts_with("/") && !uri.starts_with("//"));
  if (!known) return refuse(field, "must begin with https://, http://, file:/// or /", "uri");
  constexpr std::string_view kAllowed = "-._~:/?#@&+,=%";
  const auto is_good = [kAllowed](char c) {
    return is_lower(c) || is_upper(c) || is_digit(c) || kAllowed.find(c) != std::string_view::npos;
  };
  if (std::ranges::all_of(uri, is_good)) return {};
  return refuse(field, "contains a character that must be percent-encoded", "uri");
}

Result<void> validate_sha256(const std::string& sha256, const std::string& field) {
  const auto is_hexadecimal = [](char c) { return is_digit(c) || (c >= 'a' && c <= 'f'); };
  if (sha256.empty() || (sha256.size() == 64 && std::ranges::all_of(sha256, is_hexadecimal))) return {};
  return refuse(field, "must be 64 hexadecimal digits, lower case", "sha256");
}

Result<void> validate_plugin_name(const std::string& name, const std::string& field) {
  ESAAS_CHECK(validate_word(name, field, "._-", kNameLengthMax));
  if (is_lower(name.front()) || is_upper(name.front()) || is_digit(name.front())) return {};
  return refuse(field, "must begin with a letter or a digit", "characters");
}

Result<void> validate_plugin(const model::Plugin& plugin, const std::string& field) {
  ESAAS_CHECK(validate_plugin_name(plugin.name(), field + ".name"));
  ESAAS_CHECK(validate_uri(plugin.uri(), field + ".uri"));
  ESAAS_CHECK(validate_sha256(plugin.sha256(), field + ".sha256"));
  if (plugin.uri().empty() && !plugin.sha256().empty()) {
    return refuse(field + ".sha256", "needs `uri`, the address of the archive", "sha256_of_uri");
  }
  return {};
}

/// The version of Elasticsearch that the archive is built for, where its name says so: that of an official plugin is
/// NAME-VERSION.zip, and what others call theirs is their own matter.
std::string version_in(const model::Plugin& plugin) {
  constexpr std::string_view kEnd = ".zip";
  std::string_view file = plugin.uri();
  file = file.substr(0, file.find_first_of("?#"));
  file.remove_prefix(file.rfind('/') + 1);
  if (!is_official_plugin(plugin.name()) || !file.ends_with(kEnd) || !file.starts_with(plugin.name() + "-")) return {};
  const std::string_view version =
      file.substr(plugin.name().size() + 1, file.size() - plugin.name().size() - 1 - kEnd.size());
  return model::parse_version(version) ? std::string(version) : std::string();
}

using Catalogue = std::set<std::pair<std::string, std::string>>;

/// Why a plugin does not fit a version.
struct Misfit {
  std::string why;
  std::string remedy;  ///< where it is to be installed
  std::string rule;
};

std::optional<Misfit> misfit_of(const model::Plugin& plugin, const std::string& version, const Catalogue& catalogue) {
  if (plugin.uri().empty()) {
    if (catalogue.contains({version, plugin.name()})) return std::nullopt;
    if (is_included(plugin.name(), version)) {
      return Misfit{plugin.name() + " is included in " + model::engine_title(version), ": there is nothing to install",
                    "plugin_is_included"};
    }
    if (is_official_plugin(plugin.name(), version)) return std::nullopt;
    return Misfit{plugin.name() + " is not an official plugin of " + model::engine_title(version) +
                      ", and the catalogue has none of that name for it",
                  ": specify the URI of its archive", "plugin_has_a_source"};
  }
  const std::string built_for = version_in(plugin);
  if (built_for.empty() || built_for == model::engine_number(version)) return std::nullopt;
  return Misfit{"plugin " + plugin.name() + " is built for Elasticsearch " + built_for + ", and not for " + version, "",
                "plugin_version_matches"};
}

}  // namespace

Result<void> validate_plugins(const Plugins& plugins, const std::string& field) {
  if (plugins.size() > kPluginsMax) {
    return refuse(field, "has too many entries; the maximum is " + std::to_string(kPluginsMax), "plugins_max");
  }
  std::set<std::string_view> seen;
  for (int i = 0; i < plugins.size(); ++i) {
    const std::string one = field + "[" + std::to_string(i) + "]";
    ESAAS_CHECK(validate_plugin(plugins[i], one));
    if (!seen.insert(plugins[i].name()).second) {
      return refuse(one + ".name", plugins[i].name() + " is given twice", "unique");
    }
  }
  return {};
}

Result<void> check_plugins_fit(const Plugins& plugins, const std::string& version, const Catalogue& catalogue,
                               const std::string& field, bool is_upgrade) {
  // "plugin" is one, "spec.plugins" are several.
  const auto field_of = [&](int i) { return field.ends_with('s') ? field + "[" + std::to_string(i) + "]" : field; };
  std::vector<Misfit> misfits;
  for (int i = 0; i < plugins.size(); ++i) {
    if (is_upgrade && is_included(plugins[i].name(), version)) continue;  // the upgrade takes it off the list
    auto misfit = misfit_of(plugins[i], version, catalogue);
    if (!misfit) continue;
    if (!is_upgrade) return refuse(field_of(i) + ".uri", misfit->why + misfit->remedy, misfit->rule);
    misfits.push_back(std::move(*misfit));
  }
  if (misfits.empty()) return {};
  std::string all;
  for (const Misfit& misfit : misfits) all += (all.empty() ? "" : "; ") + misfit.why;
  return refuse(field,
                all +
                    (misfits.size() == 1 ? ": remove it first, and install the one for "
                                         : ": remove them first, and install those for ") +
                    version + " afterwards",
                misfits.front().rule);
}

Result<void> validate(const model::InstallPlugin& request) { return validate_plugin(request.plugin(), "plugin"); }

Result<void> validate(const model::RemovePlugin& request) { return validate_plugin_name(request.name(), "name"); }

}  // namespace esaas::command
