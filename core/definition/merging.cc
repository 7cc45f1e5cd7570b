#include "core/definition/merging.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/definition/defaults.h"
#include "core/definition/forms.h"

namespace esaas::definition {
namespace {

namespace json = boost::json;

/// A file has all of these or nothing.
constexpr auto kWhole =
    std::to_array<std::string_view>({"labels", "spec.policies", "spec.node_groups.settings", "proxies.access.limits",
                                     "content", "lifecycle", "companions.parameters", "companions.kafka"});
/// A heading whose lines were deleted is null. It must not take away the cluster's address, or a protection.
constexpr auto kKeptIfNull = std::to_array<std::string_view>(
    {"is_protected", "is_suspended", "spec", "spec.node_groups", "spec.plugins", "spec.policies", "proxies",
     "proxies.access", "proxies.access.users", "proxies.access.allowed", "proxies.access.address", "kibana", "content",
     "users", "windows"});

json::value overlaid(const json::value& now, const json::value& wanted, const std::string& path);

json::array overlaid_items(const json::value& now, const json::array& wanted, const std::string& path) {
  const std::string_view key = key_of_list(path);
  json::object by_key;
  for (const json::value& item : array_at(now)) by_key[text_at(item, {key})] = item;
  json::array items;
  for (const json::value& item : wanted) items.push_back(overlaid(json_at(by_key, {text_at(item, {key})}), item, path));
  return items;
}

json::value overlaid(const json::value& now, const json::value& wanted, const std::string& path) {
  if (std::ranges::contains(kWhole, path)) return wanted;
  if (wanted.is_array() && !key_of_list(path).empty()) return overlaid_items(now, wanted.get_array(), path);
  if (!wanted.is_object()) return wanted;
  json::object both = object_at(now);
  for (const auto& [name, value] : wanted.get_object()) {
    const std::string inner = (path.empty() ? "" : path + ".").append(name);
    if (!value.is_null()) {
      both[name] = overlaid(json_at(now, {name}), value, inner);
    } else if (!std::ranges::contains(kKeptIfNull, inner)) {
      both.erase(name);
    }
  }
  return both;
}

}  // namespace

void merge_patch(json::value& target, const json::value& patch) {
  if (!patch.is_object()) {
    target = patch;
    return;
  }
  json::object& members = target.is_object() ? target.get_object() : target.emplace_object();
  for (const auto& [name, value] : patch.get_object()) {
    if (value.is_null()) {
      members.stable_erase(name);
    } else {
      merge_patch(members[name], value);
    }
  }
}

void extend_patch(json::object& patch, const json::object& more) {
  for (const auto& [name, value] : more) {
    if (value.is_object() && json_at(patch, {name}).is_object()) {
      extend_patch(patch[name].get_object(), value.get_object());
    } else {
      patch[name] = value;
    }
  }
}

json::object replacing(const google::protobuf::Descriptor& type, json::object value) {
  for (int at = 0; at < type.field_count(); ++at) {
    const google::protobuf::FieldDescriptor& field = *type.field(at);
    json::value& member = value[field.name()];
    if (member.is_object() && field.message_type() != nullptr && !field.is_repeated())
      member = replacing(*field.message_type(), member.get_object());
  }
  return value;
}

json::object with_patch(const json::object& now, const state::Tenant& tenant, json::value patch) {
  // Settings may be nested, as in elasticsearch.yml, but are keyed by their full names.
  json::error_code absent;
  if (json::value* groups = patch.find_pointer("/spec/node_groups", absent); groups != nullptr && groups->is_object()) {
    for (auto& group : groups->get_object()) {
      json::value* settings = group.value().find_pointer("/settings", absent);
      if (settings != nullptr && settings->is_object()) *settings = flattened(settings->get_object());
    }
  }
  json::value patched = keyed(now);
  if (json_at(patch, {"spec", "policies"}).is_object())
    patched.at("spec").as_object().emplace("policies", to_json(tenant.policies()));
  if (json_at(patch, {"windows"}).is_object())
    patched.as_object().emplace("windows", to_json(tenant.calendar().windows()));
  if (json::value* count = patch.find_pointer("/proxies/count", absent); count != nullptr && count->is_null()) {
    const std::int64_t present = number_at(now, {"proxies", "count"});
    *count = present == 0 ? kProxiesByDefault : present;
  }
  merge_patch(patched, patch);
  return std::move(patched.get_object());
}

json::object with_file(const json::object& now, const json::object& file) {
  json::value both = overlaid(now, file, "");
  if (json_at(both, {"kibana"}) == json::value(false)) both.get_object().erase("kibana");
  // Empty policies of its own would end those of its tenant.
  const bool has_tenants = !now.empty() && json_at(now, {"spec", "policies"}).is_null();
  if (has_tenants && json_at(both, {"spec", "policies"}) == json::value(json::object()))
    both.at("spec").as_object().erase("policies");
  return std::move(both.get_object());
}

std::vector<std::string> keep_autoscaled_counts(const model::Definition& now, model::Definition& wanted) {
  std::vector<std::string> notes;
  const auto keep = [&](auto& groups, const auto& groups_now) {
    for (const auto& present : groups_now) {
      const auto scaler = std::ranges::find(wanted.autoscaling(), present.name(), &model::AutoscaledGroup::group);
      const auto group = std::ranges::find_if(groups, [&](const auto& one) { return one.name() == present.name(); });
      if (scaler == wanted.autoscaling().end() || scaler->policy().mode() != model::SCALING_MODE_ACT) continue;
      if (group == groups.end() || group->count() == 0 || group->count() >= present.count()) continue;
      const std::uint32_t count = std::max(group->count(), std::min(present.count(), scaler->policy().count_max()));
      if (count == group->count()) continue;
      notes.push_back(fmt::format("Group {} is autoscaled, so it has {} nodes and not the requested {}.",
                                  present.name(), count, group->count()));
      group->set_count(count);
    }
  };
  keep(*wanted.mutable_spec()->mutable_node_groups(), now.spec().node_groups());
  keep(*wanted.mutable_companions(), now.companions());
  return notes;
}

}  // namespace esaas::definition
