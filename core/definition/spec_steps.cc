// The steps for a definition's spec and labels.

#include <fmt/format.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <map>
#include <set>

#include "core/base/json_reading.h"
#include "core/commands/begin.h"
#include "core/commands/checks.h"
#include "core/commands/groups.h"
#include "core/commands/placement.h"
#include "core/commands/validate.h"
#include "core/commands/validate_group.h"
#include "core/commands/validate_settings.h"
#include "core/definition/comparison.h"
#include "core/definition/forms.h"
#include "core/model/content.h"
#include "core/model/engine.h"

namespace esaas::definition {
namespace {

using google::protobuf::util::MessageDifferencer;

/// What takes a list of labels or settings to another. An empty value removes its key.
struct KeyChanges {
  std::vector<std::pair<std::string, std::string>> values = {};
  std::vector<int> origins = {};
  std::string text = {};
};

KeyChanges key_changes(const auto& now, const auto& wanted) {
  std::map<std::string, std::string> before;
  for (const auto& one : now) before[one.key()] = one.value();
  KeyChanges changes;
  const auto add = [&](const std::string& key, const std::string& value, const std::string& old, int origin) {
    if (value == old) return;
    changes.values.emplace_back(key, value);
    changes.origins.push_back(origin);
    changes.text += fmt::format("{} {} from {} to {}", changes.text.empty() ? "" : ";", key, old.empty() ? "none" : old,
                                value.empty() ? "none" : value);
  };
  for (int at = 0; at < wanted.size(); ++at) {
    const auto old = before.extract(wanted[at].key());
    add(wanted[at].key(), wanted[at].value(), old.empty() ? "" : old.mapped(), at);
  }
  for (const auto& [key, value] : before) add(key, "", value, -1);
  return changes;
}

void compare_labels(Comparison& comparison) {
  const KeyChanges changes = key_changes(comparison.now.labels(), comparison.wanted.labels());
  if (changes.values.empty()) return;
  auto& labels = *comparison.add("labels:" + changes.text, "labels", "labels", changes.origins).mutable_label();
  for (const auto& [key, value] : changes.values) {
    model::Label& label = *labels.add_labels();
    label.set_key(key);
    label.set_value(value);
  }
}

Result<void> compare_settings(Comparison& comparison, const model::NodeGroup& now, model::NodeGroup wanted,
                              const std::string& path) {
  for (int at = 0; at < wanted.settings_size(); ++at) {
    model::Setting& setting = *wanted.mutable_settings(at);
    if (setting.value().empty() && !setting.unset())
      return command::refuse(item_path(path + ".settings", at) + ".value", "is missing", "required");
    setting.set_value(command::plain_boolean(setting.value()));
  }
  const KeyChanges changes = key_changes(now.settings(), wanted.settings());
  if (changes.values.empty()) return {};
  model::ConfigureNodeGroup& configure =
      *comparison.add(now.name() + ":" + changes.text, path + ".settings", "settings", changes.origins)
           .mutable_configure();
  configure.set_group(now.name());
  for (const auto& [key, value] : changes.values) {
    model::Setting& setting = *configure.add_settings();
    setting.set_key(key);
    setting.set_value(value);
    setting.set_unset(value.empty());
  }
  return {};
}

/// Count, size and placement are one step, so that no node is replaced twice.
Result<void> compare_nodes(Comparison& comparison, const model::NodeGroup& now, const model::NodeGroup& wanted,
                           const std::string& path) {
  const bool is_scaled = wanted.count() != now.count();
  std::string what = is_scaled ? fmt::format("count from {} to {}", now.count(), wanted.count()) : "";
  const auto differ = [&](const auto& before, const auto& after) {
    if (command::same(before, after)) return false;
    what += (what.empty() ? "" : "; ") + differences(before, after);
    return true;
  };
  const bool is_resized = differ(now.resources(), command::with(now.resources(), wanted.resources()));
  const bool is_moved = differ(command::placement_of(now), command::placement_of(wanted));
  if (is_moved) {
    // The request has these under other names.
    ESAAS_CHECK(command::validate_constraints(wanted.constraints(), path + ".constraints"));
    ESAAS_CHECK(command::validate_disk_type(wanted.disk_type(), path + ".disk_type"));
    ESAAS_CHECK(command::validate_place(wanted, path));
  }
  if (is_resized || is_moved) {
    model::ResizeNodeGroup& resize = *comparison.add(now.name() + ": " + what, path).mutable_resize();
    resize.set_group(now.name());
    if (is_resized) *resize.mutable_resources() = wanted.resources();
    if (is_moved) *resize.mutable_placement() = command::placement_of(wanted);
    if (is_scaled) resize.set_count(wanted.count());
  } else if (is_scaled) {
    model::ScaleNodeGroup& scale = *comparison.add(now.name() + ": " + what, path).mutable_scale();
    scale.set_group(now.name());
    scale.set_count(wanted.count());
  }
  return {};
}

Result<void> compare_group(Comparison& comparison, const model::NodeGroup& now, model::NodeGroup wanted,
                           const std::string& path) {
  if (MessageDifferencer::Equals(wanted, now)) return {};
  if (wanted.roles().empty()) *wanted.mutable_roles() = now.roles();
  if (!std::ranges::is_permutation(wanted.roles(), now.roles()) || wanted.preemptible() != now.preemptible()) {
    return unchangeable(path,
                        "roles and preemptible of group " + now.name() +
                            " cannot be changed after creation: add a group with another name, and remove this one");
  }
  // In a resize, a count of 0 means that it stays. So a tier is emptied by a step of its own.
  model::NodeGroup first = now;
  if (wanted.count() == 0) first.set_count(0);
  ESAAS_CHECK(compare_nodes(comparison, now, first, path));
  ESAAS_CHECK(compare_nodes(comparison, first, wanted, path));
  return compare_settings(comparison, now, std::move(wanted), path);
}

/// Whether indices that are made from the item could only be on this tier.
bool requires_tier(const model::ContentItem& item, std::string_view tier) {
  const boost::json::value body = model::body_of(item);
  return body.is_object() && std::ranges::any_of(flattened(body.get_object()), [&](const auto& setting) {
           const std::string_view key = setting.key();
           return (key.ends_with("allocation.require.tier") || key.ends_with("allocation.include.tier")) &&
                  string_at(setting.value()) == tier;
         });
}

/// What the definition says about a group must go with it, since nothing changes that is not named.
Result<void> check_unused(const model::Definition& wanted, const model::ClusterSpec& after,
                          const model::NodeGroup& removed) {
  const auto refuse = [&](const std::string& field) {
    return command::refuse(field, "needs group " + removed.name() + ", which is removed: remove this too",
                           "known_group");
  };
  for (int at = 0; at < wanted.autoscaling_size(); ++at) {
    if (wanted.autoscaling(at).group() == removed.name()) return refuse(item_path("autoscaling", at));
  }
  const std::string_view tier = state::tier_of(removed);
  if (std::ranges::count(after.node_groups(), tier, state::tier_of) > 0) return {};
  for (int at = 0; at < wanted.lifecycle_size(); ++at) {
    const model::LifecycleRule& rule = wanted.lifecycle(at);
    if ((tier == "warm" && rule.has_warm_after_s()) || (tier == "cold" && rule.has_cold_after_s()))
      return refuse(fmt::format("{}.{}_after_s", item_path("lifecycle", at), tier));
  }
  for (int at = 0; at < wanted.content_size() && !tier.empty(); ++at) {
    if (requires_tier(wanted.content(at), tier)) return refuse(item_path("content", at));
  }
  return {};
}

/// New groups come first and removed ones last, so that shards and votes have somewhere to go.
Result<void> compare_groups(Comparison& comparison) {
  const auto& groups = comparison.wanted.spec().node_groups();
  const auto find_present = [&](const model::NodeGroup& wanted) {
    const model::NodeGroup* group = state::find_group(comparison.cluster.spec(), wanted.name());
    return group == nullptr || group->removed() ? nullptr : group;
  };
  model::ClusterSpec after;
  std::set<std::string_view> named;
  bool is_regrouped = false;
  for (int at = 0; at < groups.size(); ++at) {
    const model::NodeGroup& group = groups[at];
    const std::string path = item_path("spec.node_groups", at);
    if (!named.insert(group.name()).second)
      return command::refuse(path + ".name", "\"" + group.name() + "\" is given twice", "unique");
    if (group.removed()) return command::refuse(path + ".removed", "is set by the server only", "read_only");
    const model::NodeGroup* now = find_present(group);
    model::NodeGroup& to_be = *after.add_node_groups() = now == nullptr ? group : *now;
    to_be.set_count(group.count());
    if (now != nullptr) continue;
    if (std::cmp_greater(groups.size(), command::kNodeGroupsMax)) {
      return command::refuse("spec.node_groups",
                             fmt::format("has too many entries; the maximum is {}", command::kNodeGroupsMax),
                             "node_groups_max");
    }
    ESAAS_CHECK(command::validate_group(group, path));
    *comparison.add(fmt::format("group {} is added with a count of {}", group.name(), group.count()), path, "add")
         .mutable_scale() = command::addition_of(group, group.count());
    is_regrouped = true;
  }
  for (int at = 0; at < groups.size(); ++at) {
    if (const model::NodeGroup* now = find_present(groups[at]))
      ESAAS_CHECK(compare_group(comparison, *now, groups[at], item_path("spec.node_groups", at)));
  }
  for (const model::NodeGroup& group : comparison.now.spec().node_groups()) {
    if (named.contains(group.name())) continue;
    ESAAS_CHECK(check_unused(comparison.wanted, after, group));
    *comparison.add("group " + group.name() + " is removed", "spec.node_groups", "group").mutable_scale() =
        command::removal_of(group.name(), "");
    is_regrouped = true;
  }
  return is_regrouped ? command::validate_shape(after, "spec.node_groups") : Result<void>();
}

void compare_plugins(Comparison& comparison) {
  const auto& before = comparison.now.spec().plugins();
  const auto& after = comparison.wanted.spec().plugins();
  for (int at = 0; at < after.size(); ++at) {
    const auto known = std::ranges::find(before, after[at].name(), &model::Plugin::name);
    const std::string what = known == before.end() ? "installed" : differences(*known, after[at]);
    if (what.empty()) continue;
    *comparison
         .add("plugin " + after[at].name() + (known == before.end() ? " is " : " is changed: ") + what,
              item_path("spec.plugins", at), "plugin")
         .mutable_install_plugin()
         ->mutable_plugin() = after[at];
  }
  for (const model::Plugin& plugin : before) {
    if (std::ranges::count(after, plugin.name(), &model::Plugin::name) > 0) continue;
    comparison.add("plugin " + plugin.name() + " is removed", "spec.plugins", "name")
        .mutable_remove_plugin()
        ->set_name(plugin.name());
  }
}

void compare_policies(Comparison& comparison) {
  const model::ClusterSpec& now = comparison.now.spec();
  const model::ClusterSpec& wanted = comparison.wanted.spec();
  const std::string changed = differences(now.policies(), wanted.policies());
  if (changed.empty() && now.has_policies() == wanted.has_policies()) return;
  const std::string what = !wanted.has_policies() ? "policies are removed, and those of its tenant apply"
                           : !now.has_policies()  ? "policies are set in place of those of its tenant"
                                                  : "policies are changed";
  model::SetPolicies& request =
      *comparison.add(changed.empty() ? what : what + ": " + changed, "spec.policies", "policies").mutable_policies();
  if (wanted.has_policies()) *request.mutable_policies() = wanted.policies();
}

}  // namespace

Result<void> compare_spec(Comparison& comparison) {
  const model::ClusterSpec& now = comparison.now.spec();
  const model::ClusterSpec& wanted = comparison.wanted.spec();
  if (const std::string version = model::engine_name(wanted.version()); !version.empty() && version != now.version()) {
    comparison.add("version from " + now.version() + " to " + version, "spec.version", "version")
        .mutable_upgrade()
        ->set_version(version);
  }
  if (const std::string platform(model::platform_of(now));
      !wanted.platform().empty() && wanted.platform() != platform) {
    comparison.add("platform from " + platform + " to " + wanted.platform(), "spec.platform", "platform")
        .mutable_move()
        ->set_platform(wanted.platform());
  }
  ESAAS_CHECK(compare_groups(comparison));
  compare_plugins(comparison);
  compare_policies(comparison);
  compare_labels(comparison);
  return {};
}

}  // namespace esaas::definition
