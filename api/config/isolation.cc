#include "api/config/isolation.h"

#include <re2/re2.h>

#include "core/base/network.h"
#include "core/base/paths.h"

namespace esaas::api::config {

state::Isolation read_isolation(const toml::table* table, std::vector<Mistake>& mistakes) {
  TableReader reader(table, "isolation.", mistakes);
  const auto is_given = [&](std::string_view key) { return table != nullptr && table->contains(key); };
  state::Isolation isolation;
  bool confine = true;
  reader.flag("confine", confine);
  if (is_given("confine")) isolation.confine = confine;
  reader.flag("firewall", isolation.firewall);
  if (isolation.firewall && !isolation.confine.value_or(false)) reader.mistake("firewall", "needs confine = true");
  reader.texts("readable", isolation.readable);
  for (std::string& path : isolation.readable) {
    const bool is_absolute = path.starts_with('/');
    path = normal_path({}, path);
    if (!is_absolute || path == "/") reader.mistake("readable", "must list absolute paths on the agents, and not /");
  }
  reader.base_url("secrets_url", isolation.secrets_url);
  std::string plugins = "any";
  reader.text("plugins", plugins);
  if (plugins != "any" && plugins != "catalogue") reader.mistake("plugins", "must be any or catalogue");
  isolation.only_catalogue_plugins = plugins == "catalogue";
  std::vector<std::string> destinations;
  reader.texts("destinations", destinations);
  for (const std::string& one : destinations) {
    if (Network::parse(one) || re2::RE2::FullMatch(one, R"((\*\.)?[a-z0-9][a-z0-9.-]*)")) continue;
    reader.mistake("destinations", "must list host names in lower case, *.DOMAIN or networks, without ports: " + one);
  }
  if (is_given("destinations")) isolation.destinations = std::move(destinations);
  reader.done();
  return isolation;
}

}  // namespace esaas::api::config
