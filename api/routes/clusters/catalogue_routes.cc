// What a cluster can be made of here: the versions, and their plugins, that the configuration names.

#include <boost/json/array.hpp>

#include <map>

#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "core/model/capabilities.h"
#include "core/model/companion_kind.h"
#include "core/model/engine.h"
#include "core/model/upgrade_path.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// So that no client has to compare versions to know what it may offer.
json::object abilities_of(const std::string& engine, const Foundation& foundation) {
  json::array upgrades;
  json::array kibanas;
  for (const Offering& other : foundation.catalogue) {
    if (other.product == "kibana") {
      if (model::kibana_works_with(other.version, engine)) kibanas.emplace_back(other.version);
    } else if (other.version != engine &&
               model::upgrade_path(engine, other.version).kind != model::UpgradeKind::kRefused) {
      upgrades.emplace_back(other.version);
    }
  }
  json::array companions;
  if (foundation.companions != nullptr) {
    for (const model::CompanionKind& kind : foundation.companions->kinds) {
      if (kind.works_with(engine)) companions.emplace_back(kind.name);
    }
  }
  return {{"upgrades", std::move(upgrades)},
          {"kibanas", std::move(kibanas)},
          {"companions", std::move(companions)},
          {"keystore", can::kReloadKeystore.contains(engine) || can::kKeysInSettings.contains(engine)},
          {"pipelines", can::kPipelines.contains(engine)},
          {"composable_templates", can::kComposableTemplates.contains(engine)}};
}

/// Scripts from before there were other engines name none and mean 2.3.3.
std::string default_version(const std::vector<Offering>& catalogue) {
  constexpr const char* kFirstEngine = "2.3.3";
  std::map<std::string, std::string> newest;  // by product
  for (const Offering& one : catalogue) {
    if (one.product == "kibana") continue;
    if (one.version == kFirstEngine) return one.version;
    std::string& known = newest[one.product];
    if (known.empty() || model::is_older(known, one.version)) known = one.version;
  }
  return newest.empty() ? kFirstEngine : newest.begin()->second;
}

}  // namespace

Result<http::Response> get_catalogue(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  json::array items;
  for (const Offering& offering : call.foundation.catalogue) {
    items.push_back(json::object{{"product", offering.product},
                                 {"version", offering.version},
                                 {"plugins", json::array(offering.plugins.begin(), offering.plugins.end())},
                                 {"has_repositories", offering.has_repositories},
                                 {"has_security", offering.has_security},
                                 {"default_for", offering.default_for}});
    if (offering.product != "kibana") items.back().as_object()["can"] = abilities_of(offering.version, call.foundation);
  }
  const json::object defaults{{"version", default_version(call.foundation.catalogue)}, {"nodes", 3}};
  return http::json_response(json::object{{"items", std::move(items)}, {"defaults", defaults}});
}

}  // namespace esaas::api
