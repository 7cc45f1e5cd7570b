#include "api/cli/clusters/desired_changes.h"

#include <google/protobuf/util/message_differencer.h>
#include <re2/re2.h>
#include <boost/json/array.hpp>

#include <algorithm>
#include <map>
#include <utility>

#include "api/cli/clusters/cluster_definition.h"
#include "api/cli/clusters/settings_text.h"
#include "api/cli/output.h"
#include "core/base/proto_json.h"
#include "core/model/engine.h"
#include "core/model/platforms.h"
#include "core/state/fleet_state.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;
using google::protobuf::util::MessageDifferencer;

/// {name: value} becomes the list of a body.
Result<void> make_list(json::object& holder, std::string_view member) {
  auto* value = holder.if_contains(member);
  if (value != nullptr && value->is_null()) value->emplace_array();  // its last line was deleted
  if (value == nullptr || !value->is_object()) return {};
  ESAAS_TRY(*value, settings_of(*value));
  return {};
}

json::array* groups_in(json::object& wanted) {
  auto* spec = wanted.if_contains("spec");
  auto* groups = spec != nullptr && spec->is_object() ? spec->get_object().if_contains("node_groups") : nullptr;
  return groups == nullptr ? nullptr : groups->if_array();
}

bool has_named(const auto& list, const std::string& name) {
  return std::ranges::any_of(list, [&](const auto& member) { return member.name() == name; });
}

Error unchangeable(const std::string& field, const std::string& what) {
  return {ErrorCode::kInvalidArgument, what, field, "no_operation_changes_it"};
}

/// One cluster. The file's own object tells what it leaves out, which a message cannot.
class Comparison {
 public:
  Comparison(const json::object& file, const model::CreateCluster& wanted, const model::CreateCluster& now)
      : file_(file), wanted_(wanted), now_(now) {
    if (const auto* spec = file.if_contains("spec")) spec_ = &spec->as_object();
  }

  Result<std::vector<DesiredChange>> changes() {
    if (!wanted_.tenant().empty() && wanted_.tenant() != now_.tenant()) {
      return std::unexpected(
          unchangeable("tenant", "the cluster belongs to tenant " + now_.tenant() + " and cannot be moved"));
    }
    if (has("access")) {
      return std::unexpected(unchangeable("spec.access", "set passwords with: esaas cluster proxies"));
    }
    for (const char* section : {"content", "lifecycle"}) {
      if (has(section))
        return std::unexpected(unchangeable(std::string("spec.") + section, "it is a section of its own, beside spec"));
    }
    if (has("security") && wanted_.spec().security() != now_.spec().security()) {
      return std::unexpected(unchangeable("spec.security", "it needs a full restart: use esaas cluster security"));
    }
    compare_version();
    compare_platform();
    if (has("node_groups")) ESAAS_CHECK(compare_groups());
    if (has("plugins")) compare_plugins();
    if (has("policies")) compare_policies();
    if (file_.contains("labels")) compare_labels();
    return std::move(changes_);
  }

 private:
  [[nodiscard]] bool has(std::string_view member) const { return spec_ != nullptr && spec_->contains(member); }

  model::Request& add(std::string what, std::string path) {
    return changes_.emplace_back(std::move(what), model::Request(), std::move(path)).request;
  }

  void compare_version() {
    const std::string version = model::engine_name(wanted_.spec().version());
    if (version.empty() || version == now_.spec().version()) return;
    add("version " + version + ", now " + now_.spec().version(), "spec").mutable_upgrade()->set_version(version);
  }

  void compare_platform() {
    const std::string& wanted = wanted_.spec().platform();
    const std::string present(model::platform_of(now_.spec()));
    if (wanted.empty() || wanted == present) return;
    add("platform " + wanted + ", now " + present, "spec").mutable_move()->set_platform(wanted);
  }

  Result<void> compare_groups() {
    const auto& groups = wanted_.spec().node_groups();
    for (int at = 0; at < groups.size(); ++at) {
      const auto found = std::ranges::find(now_.spec().node_groups(), groups[at].name(), &model::NodeGroup::name);
      const std::string path = "spec.node_groups[" + std::to_string(at) + "]";
      if (found == now_.spec().node_groups().end()) {
        return std::unexpected(
            unchangeable(path, "a group cannot be added to an existing cluster: " + groups[at].name()));
      }
      ESAAS_CHECK(compare_group(spec_->at("node_groups").as_array()[static_cast<std::size_t>(at)].as_object(),
                                groups[at], *found, path));
    }
    for (const model::NodeGroup& group : now_.spec().node_groups()) {
      // Companions have sections of their own.
      if (state::is_companion(group) || has_named(groups, group.name())) continue;
      return std::unexpected(
          unchangeable("spec.node_groups",
                       "the file lacks group " + group.name() + ", which cannot be removed from an existing cluster"));
    }
    return {};
  }

  Result<void> compare_group(const json::object& file, const model::NodeGroup& wanted, const model::NodeGroup& now,
                             const std::string& path) {
    model::NodeGroup fixed = now;
    if (file.contains("roles")) *fixed.mutable_roles() = wanted.roles();
    if (file.contains("constraints")) *fixed.mutable_constraints() = wanted.constraints();
    if (file.contains("disk_type")) fixed.set_disk_type(wanted.disk_type());
    if (file.contains("preemptible")) fixed.set_preemptible(wanted.preemptible());
    std::ranges::sort(*fixed.mutable_roles());
    model::NodeGroup sorted = now;
    std::ranges::sort(*sorted.mutable_roles());
    if (!MessageDifferencer::Equals(fixed, sorted)) {
      return std::unexpected(unchangeable(path, "roles, constraints, disk_type and preemptible of group " + now.name() +
                                                    " cannot be changed after creation"));
    }
    compare_size(wanted, now, path);
    if (file.contains("settings")) compare_settings(wanted, now, path);
    return {};
  }

  void compare_size(const model::NodeGroup& wanted, const model::NodeGroup& now, const std::string& path) {
    const bool is_scaled = wanted.count() != 0 && wanted.count() != now.count();
    std::string what = now.name() + ":";
    if (is_scaled) what += " " + std::to_string(wanted.count()) + " nodes, now " + std::to_string(now.count());
    model::Resources sizes;
    const auto compare = [&](const char* name, std::uint32_t size, std::uint32_t size_now, auto set) {
      if (size == 0 || size == size_now) return;
      (sizes.*set)(size);
      what += (what.ends_with(':') ? " " : "; ") + std::string(name) + " " + std::to_string(size) + ", now " +
              std::to_string(size_now);
    };
    const model::Resources& size = wanted.resources();
    const model::Resources& size_now = now.resources();
    compare("cpus_milli", size.cpus_milli(), size_now.cpus_milli(), &model::Resources::set_cpus_milli);
    compare("mem_mib", size.mem_mib(), size_now.mem_mib(), &model::Resources::set_mem_mib);
    compare("disk_mib", size.disk_mib(), size_now.disk_mib(), &model::Resources::set_disk_mib);
    if (sizes.ByteSizeLong() != 0) {
      auto& resize = *add(what, path).mutable_resize();
      resize.set_group(now.name());
      *resize.mutable_resources() = sizes;
      if (is_scaled) resize.set_count(wanted.count());
    } else if (is_scaled) {
      auto& scale = *add(what, path).mutable_scale();
      scale.set_group(now.name());
      scale.set_count(wanted.count());
    }
  }

  void compare_settings(const model::NodeGroup& wanted, const model::NodeGroup& now, const std::string& path) {
    std::map<std::string, std::string> before;
    for (const model::Setting& setting : now.settings()) before[setting.key()] = setting.value();
    model::ConfigureNodeGroup configure;
    std::string what = now.name() + ":";
    for (const model::Setting& setting : wanted.settings()) {
      const auto found = before.find(setting.key());
      const bool is_there = found != before.end();
      const bool is_same = setting.unset() ? !is_there : is_there && found->second == setting.value();
      if (!is_same) {
        *configure.add_settings() = setting;
        what += " " + setting.key() + "=" + setting.value() + (is_there ? " (now " + found->second + ")" : "");
      }
      if (is_there) before.erase(found);
    }
    for (const auto& [key, value] : before) {
      auto& setting = *configure.add_settings();
      setting.set_key(key);
      setting.set_unset(true);
      what += " " + key + "= (now " + value + ")";
    }
    if (configure.settings().empty()) return;
    configure.set_group(now.name());
    *add(what, path).mutable_configure() = std::move(configure);
  }

  void compare_plugins() {
    const auto& before = now_.spec().plugins();
    const auto& after = wanted_.spec().plugins();
    for (int at = 0; at < after.size(); ++at) {
      const model::Plugin& plugin = after[at];
      if (has_named(before, plugin.name())) continue;
      *add("plugin " + plugin.name() + " is installed", "spec.plugins[" + std::to_string(at) + "]")
           .mutable_install_plugin()
           ->mutable_plugin() = plugin;
    }
    for (const model::Plugin& plugin : before) {
      if (has_named(after, plugin.name())) continue;
      add("plugin " + plugin.name() + " is removed", "spec.plugins").mutable_remove_plugin()->set_name(plugin.name());
    }
  }

  void compare_policies() {
    if (MessageDifferencer::Equals(wanted_.spec().policies(), now_.spec().policies())) return;
    *add("policies are changed", "spec").mutable_policies()->mutable_policies() = wanted_.spec().policies();
  }

  void compare_labels() {
    std::map<std::string, std::string> before;
    for (const model::Label& label : now_.labels()) before[label.key()] = label.value();
    model::LabelCluster change;
    std::string what = "labels:";
    const auto set = [&](const std::string& key, const std::string& value) {
      auto& label = *change.add_labels();
      label.set_key(key);
      label.set_value(value);
      what += " " + key + "=" + value;
    };
    for (const model::Label& label : wanted_.labels()) {
      const auto found = before.find(label.key());
      if (found == before.end() ? !label.value().empty() : found->second != label.value()) {
        set(label.key(), label.value());
      }
      if (found != before.end()) before.erase(found);
    }
    for (const auto& [key, value] : before) set(key, "");
    if (!change.labels().empty()) *add(what, "").mutable_label() = std::move(change);
  }

  const json::object& file_;
  const json::object* spec_ = nullptr;
  const model::CreateCluster& wanted_;
  const model::CreateCluster& now_;
  std::vector<DesiredChange> changes_;
};

}  // namespace

Result<void> make_lists(json::object& cluster) {
  ESAAS_CHECK(make_list(cluster, "labels"));
  if (json::array* groups = groups_in(cluster)) {
    for (json::value& group : *groups) {
      if (group.is_object()) ESAAS_CHECK(make_list(group.get_object(), "settings"));
    }
  }
  return {};
}

std::string field_of_cluster(const json::object& cluster, const DesiredChange& change, std::string_view field) {
  static const re2::RE2 kOfRequest(R"((?:request\.\w+\.(?:plugin\.)?|policy\.)(.+))");
  static const re2::RE2 kKeyed(R"((settings|labels)\[(\d+)\](.*))");
  std::string inner;
  if (!re2::RE2::FullMatch({field.data(), field.size()}, kOfRequest, &inner)) return change.path;
  const std::string above = change.path.empty() ? "" : change.path + ".";
  std::string list;
  std::string rest;
  int index = 0;
  if (change.request.has_create() || !re2::RE2::FullMatch(inner, kKeyed, &list, &index, &rest)) return above + inner;
  // The request has only those that differ.
  const std::string& key = change.request.has_label() ? change.request.label().labels(index).key()
                                                      : change.request.configure().settings(index).key();
  std::string pointer = "/" + above + list;
  re2::RE2::GlobalReplace(&pointer, R"(\]?\.|\[)", "/");
  const json::value whole = cluster;
  const json::array& all = whole.at_pointer(pointer).as_array();
  const auto* found = std::ranges::find(all, key, [](const json::value& one) { return cell(one.as_object(), "key"); });
  return above + list + (found == all.end() ? "" : "[" + std::to_string(found - all.begin()) + "]" + rest);
}

namespace {

Result<std::vector<DesiredChange>> changes_of_body(json::object wanted, const json::object* now) {
  for (const std::string_view section : kSections) wanted.erase(section);
  ESAAS_CHECK(make_lists(wanted));
  model::CreateCluster read;
  ESAAS_CHECK(from_json(wanted, read));
  std::vector<DesiredChange> changes;
  if (now == nullptr) {
    DesiredChange& change =
        changes.emplace_back("is created with " + model::engine_title(read.spec().version()), model::Request());
    *change.request.mutable_create() = std::move(read);
    return changes;
  }
  model::CreateCluster known;
  ESAAS_CHECK(from_json(json::object{{"name", now->at("name")},
                                     {"tenant", now->at("tenant")},
                                     {"spec", now->at("spec")},
                                     {"labels", now->at("labels")}},
                        known));
  return Comparison(wanted, read, known).changes();
}

}  // namespace

Result<std::vector<DesiredChange>> desired_changes(const json::object& wanted, const json::object* now) {
  ESAAS_TRY(auto changes, changes_of_body(wanted, now));
  const json::object of_none{{"companions", json::array()}, {"autoscaling", json::object()}};
  ESAAS_TRY(const auto more, section_changes(wanted, now == nullptr ? of_none : definition_of(*now)));
  // Such a request has all of its part, as that is before the queue.
  if (!more.empty() && now != nullptr && !now->at("queued_operations").as_array().empty()) {
    return fail(ErrorCode::kConflict,
                "it has queued operations, which the file could take back: apply it when " +
                    cell(*now, "queued_operations") + " have ended",
                "", "queue_is_empty");
  }
  changes.insert(changes.end(), more.begin(), more.end());
  return changes;
}

}  // namespace esaas::api::cli
