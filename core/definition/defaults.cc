#include "core/definition/defaults.h"

#include <algorithm>

#include "core/base/json_reading.h"
#include "core/model/engine.h"
#include "core/model/node_memory.h"
#include "core/state/fleet_state.h"

namespace esaas::definition {
namespace {

namespace json = boost::json;

json::object* object_in(json::object& holder, std::string_view member) {
  json::value* value = holder.if_contains(member);
  return value == nullptr ? nullptr : value->if_object();
}

void add_resources(json::object& group, const std::string& version) {
  const bool keeps_data = std::ranges::any_of(array_at(group, {"roles"}), [](const json::value& role) {
    return string_at(role) != "master" && string_at(role) != "coordinating";
  });
  group.emplace("resources", json::object());
  json::object* resources = object_in(group, "resources");
  if (resources == nullptr) return;
  resources->emplace("cpus_milli", keeps_data ? 1000 : 500);
  resources->emplace("mem_mib", std::max(keeps_data ? 1024U : 0U, model::advised_mem_mib(version)));
  resources->emplace("disk_mib", keeps_data ? 10'240 : 1024);
}

}  // namespace

void add_schedule_defaults(json::object& policies, const model::Policies& now) {
  json::object* schedule = object_in(policies, "snapshots");
  if (schedule == nullptr) return;
  if (schedule->empty()) {
    policies.erase("snapshots");
    return;
  }
  schedule->emplace("every_s", now.has_snapshots() ? now.snapshots().every_s() : 86'400);
  schedule->emplace("keep", now.has_snapshots() ? now.snapshots().keep() : 7);
}

void add_defaults(json::object& cluster, const model::ClusterSpec& now) {
  json::object* spec = object_in(cluster, "spec");
  if (spec == nullptr) return;
  if (json::object* policies = object_in(*spec, "policies")) add_schedule_defaults(*policies, now.policies());
  if (array_at(*spec, {"node_groups"}).empty()) return;
  const std::string version = model::engine_name(text_at(*spec, {"version"}));
  for (json::value& group : spec->at("node_groups").get_array()) {
    if (!group.is_object()) continue;
    if (const model::NodeGroup* present = state::find_group(now, string_at(group, {"name"}))) {
      group.get_object().emplace("count", present->count());
    } else {
      add_resources(group.get_object(), version.empty() ? now.version() : version);
    }
  }
}

}  // namespace esaas::definition
