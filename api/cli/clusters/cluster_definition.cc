#include "api/cli/clusters/cluster_definition.h"

#include <boost/json/array.hpp>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "api/cli/clusters/settings_text.h"
#include "api/cli/output.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/commands/validate.h"
#include "core/model/content.h"
#include "core/model/monitoring.pb.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

bool says_nothing(const json::value& value) {
  return value == json::value("") || value == json::value(false) || value == json::value(json::array());
}

/// Those of these members that say something.
json::object members_of(const json::object& object, std::initializer_list<std::string_view> names) {
  json::object some;
  for (const std::string_view name : names) {
    if (const auto* value = object.if_contains(name); value != nullptr && !says_nothing(*value)) some[name] = *value;
  }
  return some;
}

json::object by_key(const json::value& list) {
  json::object object;
  for (const json::value& item : list.as_array()) object[item.at("key").as_string()] = item.at("value");
  return object;
}

json::object companion_of(const json::object& group) {
  const json::object& own = group.at("companion").as_object();
  json::object companion{{"name", group.at("name")}, {"kind", own.at("kind")}};
  for (const auto& part :
       {members_of(group, {"count", "resources", "preemptible", "constraints"}), members_of(own, {"kafka"})})
    companion.insert(part.begin(), part.end());
  companion["parameters"] = by_key(own.at("parameters"));
  return companion;
}

void add_group(const json::object& group, json::object& definition) {
  const std::string name = cell(group, "name");
  const bool is_companion =
      group.contains("companion") || name == command::kProxyGroup || name == command::kKibanaGroup;
  if (is_companion && group.at("count") == 0) return;
  if (group.contains("companion")) {
    definition["companions"].as_array().push_back(companion_of(group));
  } else if (name == command::kProxyGroup) {
    definition["proxies"] = members_of(group, {"count", "resources", "constraints"});
  } else if (name == command::kKibanaGroup) {
    definition["kibana"] = members_of(group, {"version", "resources", "preemptible"});
  } else {
    json::object nodes =
        members_of(group, {"name", "roles", "count", "resources", "constraints", "disk_type", "preemptible"});
    nodes["settings"] = by_key(group.at("settings"));
    definition["spec"].at("node_groups").as_array().push_back(std::move(nodes));
  }
}

/// `now` with what `wanted` says instead, and without what that has as null. Resources go member by member, as in a
/// resize.
json::value overlaid(const json::value* now, const json::value& wanted) {
  if (!wanted.is_object()) return wanted;
  json::object both = now == nullptr ? json::object() : now->as_object();
  for (const auto& [name, value] : wanted.get_object()) {
    both[name] = name == "resources" ? overlaid(both.if_contains(name), value) : value;
    if (value.is_null()) both.erase(name);
  }
  return both;
}

Result<void> read_section(json::value value, const std::string& path, google::protobuf::Message& message) {
  if (auto* parameters = value.is_object() ? value.get_object().if_contains("parameters") : nullptr;
      parameters != nullptr && parameters->is_object()) {
    ESAAS_TRY(json::array list, settings_of(*parameters));
    std::ranges::sort(list, {}, [](const json::value& one) { return cell(one.as_object(), "key"); });
    *parameters = std::move(list);
  }
  auto read = from_json(value, message);
  if (!read) read.error().field = path + (read.error().field.empty() ? "" : "." + read.error().field);
  return read;
}

/// Reads the part as it is to be into `after`, and says what happens to it: "added", or "changed: count 3, now 2".
/// Empty: it is so already.
Result<std::string> difference(const json::value* now, const json::value& wanted, const std::string& path,
                               google::protobuf::Message& after) {
  ESAAS_CHECK(read_section(overlaid(now, wanted), path, after));
  if (now == nullptr) return "added";
  const std::unique_ptr<google::protobuf::Message> before(after.New());
  ESAAS_CHECK(read_section(*now, path, *before));
  const json::object old_members = to_json(*before);
  const json::object new_members = to_json(after);
  std::string text;
  for (int at = 0; at < after.GetDescriptor()->field_count(); ++at) {
    const std::string& name = after.GetDescriptor()->field(at)->name();
    if (cell(old_members, name) == cell(new_members, name)) continue;
    text +=
        (text.empty() ? "changed: " : "; ") + name + " " + cell(new_members, name) + ", now " + cell(old_members, name);
  }
  return text;
}

/// A section that is the one list of a request.
Result<void> read_list(const std::string& section, std::string_view member, json::value list,
                       google::protobuf::Message& request) {
  if (list.is_null()) return {};
  model::bodies_to_text(list);
  auto read = from_json(json::object{{member, std::move(list)}}, request);
  if (!read) read.error().field.replace(0, member.size(), section);
  return read;
}

class Sections {
 public:
  explicit Sections(const json::object& now) : now_(now) {}

  Result<void> proxies(const json::value& wanted) {
    const json::value* now = now_.if_contains("proxies");
    model::SetProxies after;
    ESAAS_TRY(const std::string what, difference(now, wanted, "proxies", after));
    if (!overlaid(now, wanted).as_object().contains("count"))
      return fail(ErrorCode::kInvalidArgument, "proxies.count: is required", "proxies.count", "required");
    if (after.has_access()) {
      return fail(ErrorCode::kInvalidArgument, "set passwords with: esaas cluster proxies", "proxies.access",
                  "no_operation_changes_it");
    }
    if (what.empty() || (now == nullptr && after.count() == 0)) return {};
    // Proxies that are placed take no constraints, not even their own.
    if (now != nullptr && cell(to_json(after), "constraints") == cell(now->as_object(), "constraints"))
      after.clear_constraints();
    *add("proxies are " + (after.count() == 0 ? "removed" : what), "proxies").request.mutable_proxies() = after;
    return {};
  }

  Result<void> kibana(const json::value& wanted) {
    const json::value* now = now_.if_contains("kibana");
    if (wanted == json::value(false)) {
      if (now != nullptr) add("Kibana is removed", "kibana").request.mutable_remove_kibana();
      return {};
    }
    model::InstallKibana after;
    ESAAS_TRY(const std::string what, difference(now, wanted, "kibana", after));
    if (!what.empty()) *add("Kibana is " + what, "kibana").request.mutable_install_kibana() = after;
    return {};
  }

  Result<void> companions(const json::array& wanted) {
    json::object left;
    for (const json::value& one : now_.at("companions").as_array()) left[one.at("name").as_string()] = one;
    for (std::size_t at = 0; at < wanted.size(); ++at) {
      const std::string name = wanted[at].is_object() ? cell(wanted[at].get_object(), "name") : "";
      const std::string path = "companions[" + std::to_string(at) + "]";
      const json::value* now = left.if_contains(name);
      model::SetCompanion after;
      ESAAS_TRY(const std::string what, difference(now, wanted[at], path, after));
      if (!what.empty()) *add("companion " + name + " is " + what, path).request.mutable_set_companion() = after;
      left.erase(name);
    }
    for (const auto& one : left) {
      const std::string name(one.key());
      add("companion " + name + " is removed", "companions").request.mutable_remove_companion()->set_name(name);
    }
    return {};
  }

  Result<void> autoscaling(const json::object& wanted) {
    const json::object& all = now_.at("autoscaling").as_object();
    for (const auto& [name, policy] : wanted) {
      if (policy.is_null()) continue;
      const std::string group(name);
      const json::value* now = all.if_contains(group);
      model::Autoscaling after;
      ESAAS_TRY(const std::string what, difference(now, policy, "autoscaling." + group, after));
      if (!what.empty())
        add("autoscaling of " + group + " is " + what, "autoscaling." + group).scaler = {group, overlaid(now, policy)};
    }
    for (const auto& one : all) {
      const std::string group(one.key());
      if (!wanted.contains(group) || wanted.at(group).is_null())
        add("autoscaling of " + group + " is removed", "autoscaling").scaler = {group, nullptr};
    }
    return {};
  }

  Result<void> content(json::value wanted) {
    model::SetContent after;
    ESAAS_CHECK(read_list("content", "items", std::move(wanted), after));
    model::SetContent before;
    ESAAS_CHECK(read_list("content", "items", json_at(now_, {"content"}), before));
    model::sort_items(*after.mutable_items());
    const auto is_same = [](const model::ContentItem& one, const model::ContentItem& other) {
      return model::title_of(one) == model::title_of(other) && model::body_of(one) == model::body_of(other);
    };
    if (!std::ranges::equal(before.items(), after.items(), is_same))
      *add("content is changed", "content").request.mutable_content() = after;
    return {};
  }

  Result<void> lifecycle(json::value wanted) {
    model::SetLifecycle after;
    ESAAS_CHECK(read_list("lifecycle", "rules", std::move(wanted), after));
    model::SetLifecycle before;
    ESAAS_CHECK(read_list("lifecycle", "rules", json_at(now_, {"lifecycle"}), before));
    if (before.SerializeAsString() != after.SerializeAsString())
      *add("lifecycle rules are changed", "lifecycle").request.mutable_lifecycle() = after;
    return {};
  }

  std::vector<DesiredChange> changes;

 private:
  DesiredChange& add(std::string what, std::string path) {
    return changes.emplace_back(std::move(what), model::Request(), std::move(path));
  }

  const json::object& now_;
};

}  // namespace

json::object definition_of(const json::object& cluster) {
  const json::object& spec = cluster.at("spec").as_object();
  json::object own{{"version", spec.at("version")}, {"node_groups", json::array()}, {"plugins", spec.at("plugins")}};
  for (const char* member : {"security", "platform", "policies"}) {
    if (spec.contains(member)) own[member] = spec.at(member);
  }
  json::object definition{
      {"name", cluster.at("name")}, {"tenant", cluster.at("tenant")}, {"labels", by_key(cluster.at("labels"))},
      {"spec", std::move(own)},     {"companions", json::array()},    {"autoscaling", json::object()}};
  for (const json::value& group : spec.at("node_groups").as_array()) add_group(group.as_object(), definition);
  if (spec.contains("content")) model::bodies_to_objects(definition["content"] = json_at(spec, {"content", "items"}));
  if (spec.contains("lifecycle")) definition["lifecycle"] = json_at(spec, {"lifecycle", "rules"});
  if (const auto* monitoring = cluster.if_contains("monitoring")) {
    for (const json::value& scaler : monitoring->at("scalers").as_array())
      definition["autoscaling"].as_object()[scaler.at("group").as_string()] = scaler.at("policy");
  }
  return definition;
}

Result<std::vector<DesiredChange>> section_changes(const json::object& wanted, const json::object& now) {
  Sections sections(now);
  // A heading whose lines were deleted must not take the cluster's address away.
  if (const auto* proxies = wanted.if_contains("proxies"); proxies != nullptr && !proxies->is_null())
    ESAAS_CHECK(sections.proxies(*proxies));
  if (const auto* kibana = wanted.if_contains("kibana"); kibana != nullptr && !kibana->is_null())
    ESAAS_CHECK(sections.kibana(*kibana));
  // Before the companions: an indexer's first write would create an index in the place of a data stream.
  if (const auto* items = wanted.if_contains("content"); items != nullptr && !items->is_null())
    ESAAS_CHECK(sections.content(*items));
  if (const auto* rules = wanted.if_contains("lifecycle")) ESAAS_CHECK(sections.lifecycle(*rules));
  if (const auto* list = wanted.if_contains("companions")) {
    if (!list->is_array() && !list->is_null())
      return fail(ErrorCode::kInvalidArgument, "companions: must be a list", "companions", "type");
    ESAAS_CHECK(sections.companions(list->is_null() ? json::array() : list->get_array()));
  }
  if (const auto* policies = wanted.if_contains("autoscaling")) {
    if (!policies->is_object() && !policies->is_null())
      return fail(ErrorCode::kInvalidArgument, "autoscaling: must have a policy for each group", "autoscaling", "type");
    ESAAS_CHECK(sections.autoscaling(policies->is_null() ? json::object() : policies->get_object()));
  }
  return std::move(sections.changes);
}

}  // namespace esaas::api::cli
