#include "core/commands/validate_group.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <ranges>
#include <set>
#include <utility>

#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/commands/validate_settings.h"
#include "core/model/constraint_pattern.h"
#include "core/state/fleet_state.h"

namespace esaas::command {
namespace {

/// `instructions` counts those of the group's patterns so far.
Result<void> validate_pattern(const std::string& value, const std::string& field, int& instructions) {
  if (value.empty())
    return refuse(field, "is missing: give a regular expression that matches the whole value", "required");
  const re2::RE2 pattern(value, model::constraint_pattern_options());
  if (pattern.ok()) instructions += pattern.ProgramSize();
  if (pattern.error_code() == re2::RE2::ErrorPatternTooLarge) instructions += 2 * model::kConstraintInstructionsMax;
  if (instructions > model::kConstraintInstructionsMax) {
    return refuse(field,
                  "is too complex: the patterns of a group may compile to " +
                      std::to_string(model::kConstraintInstructionsMax) +
                      " RE2 instructions; use * or + for long repetitions",
                  "regular_expression");
  }
  if (!pattern.ok())
    return refuse(field, "is not a valid regular expression: " + pattern.error(), "regular_expression");
  return {};
}

int instructions_of(const Constraints& constraints) {
  int instructions = 0;
  for (const model::Constraint& one : constraints | std::views::take(kConstraintsMax)) {
    if (!model::is_pattern(one.operator_()) || one.value().size() > kConstraintLengthMax) continue;
    if (!validate_pattern(one.value(), {}, instructions)) break;
  }
  return instructions;
}

Result<void> validate_number(const std::string& value, const std::string& field) {
  std::uint32_t number = 0;
  const char* end = value.data() + value.size();
  const auto read = std::from_chars(value.data(), end, number);
  if (read.ec == std::errc() && read.ptr == end && number >= 1 && number <= kNodesPerClusterMax) return {};
  return refuse(field, "must be a number from 1 to " + std::to_string(kNodesPerClusterMax), "number");
}

/// What the operator wants for a value.
Result<void> validate_operand(const model::Constraint& constraint, const std::string& field, int& instructions) {
  const std::string& value = constraint.value();
  switch (constraint.operator_()) {
    case model::CONSTRAINT_OPERATOR_LIKE:
    case model::CONSTRAINT_OPERATOR_UNLIKE: return validate_pattern(value, field + ".value", instructions);
    case model::CONSTRAINT_OPERATOR_UNIQUE:
      if (value.empty()) return {};
      return refuse(field + ".value", "must be empty: unique takes no value", "no_value");
    case model::CONSTRAINT_OPERATOR_GROUP_BY:
      if (value.empty()) return {};
      return validate_number(value, field + ".value");
    case model::CONSTRAINT_OPERATOR_MAX_PER: return validate_number(value, field + ".value");
    case model::CONSTRAINT_OPERATOR_CLUSTER: return {};
    default:
      return refuse(field + ".operator", "is missing (like, unlike, unique, group_by, cluster or max_per)", "required");
  }
}

Result<void> validate_constraint(const model::Constraint& constraint, const std::string& field, int& instructions) {
  const std::string& attribute = constraint.attribute();
  if (attribute.empty()) return refuse(field + ".attribute", "is missing", "required");
  if (attribute.size() > kConstraintLengthMax) return refuse(field + ".attribute", "is too long", "length");
  if (constraint.value().size() > kConstraintLengthMax) return refuse(field + ".value", "is too long", "length");
  constexpr std::array kBuiltIn{"@hostname", "@zone", "@region"};
  if (attribute.front() == '@' && std::ranges::find(kBuiltIn, attribute) == kBuiltIn.end()) {
    return refuse(field + ".attribute", "\"" + attribute + "\" must be @hostname, @zone or @region", "known_attribute");
  }
  return validate_operand(constraint, field, instructions);
}

Result<void> validate_roles(const model::NodeGroup& group, const std::string& field) {
  if (group.roles().empty()) {
    return refuse(field, "must include master or data, or be exactly one of coordinating, proxy and kibana",
                  "required");
  }
  std::set<int> seen;
  for (const int role : group.roles()) {
    if (role == model::NODE_ROLE_UNSPECIFIED || !model::NodeRole_IsValid(role)) {
      return refuse(field, "may contain only master, data, hot, warm, cold, coordinating, proxy and kibana",
                    "known_values");
    }
    if (!seen.insert(role).second) return refuse(field, "names a role twice", "unique");
  }
  if (seen.size() == 1) return {};
  if (seen.contains(model::NODE_ROLE_COORDINATING)) {
    return refuse(field, "coordinating cannot be combined with another role", "coordinating_stands_alone");
  }
  if (seen.contains(model::NODE_ROLE_PROXY) || seen.contains(model::NODE_ROLE_KIBANA)) {
    return refuse(field, "proxy and kibana cannot be combined with another role", "companion_stands_alone");
  }
  if (seen.size() - seen.count(model::NODE_ROLE_MASTER) > 1) {
    return refuse(field, "may contain only one of data, hot, warm and cold", "one_tier");
  }
  return {};
}

/// Companions are found by the names of their groups.
Result<void> validate_companion(const model::NodeGroup& group, const std::string& field) {
  if (group.has_companion() || std::ranges::count(group.roles(), model::NODE_ROLE_COMPANION) != 0) {
    return refuse(field, "add companions when the cluster exists, with `esaas cluster companion set`",
                  "companion_is_added");
  }
  const std::string expected = state::is_proxy(group)    ? std::string(kProxyGroup)
                               : state::is_kibana(group) ? std::string(kKibanaGroup)
                                                         : std::string();
  if (expected.empty()) {
    if (group.name() == kProxyGroup || group.name() == kKibanaGroup) {
      return refuse(field + ".name", "\"" + group.name() + "\" is reserved for proxies or Kibana", "companion_name");
    }
    if (group.version().empty()) return {};
    return refuse(field + ".version", "must be empty: Elasticsearch nodes use the cluster's version",
                  "companion_version");
  }
  if (group.name() != expected) return refuse(field + ".name", "must be \"" + expected + "\"", "companion_name");
  if (!group.settings().empty()) {
    return refuse(field + ".settings", "proxies and Kibana do not take Elasticsearch settings", "companion_settings");
  }
  return in_range(group.count(), 0, kCompanionsMax, field + ".count");
}

}  // namespace

Result<void> validate_constraints(const Constraints& constraints, const std::string& field) {
  if (constraints.size() > static_cast<int>(kConstraintsMax)) {
    return refuse(field, "has too many entries; the maximum is " + std::to_string(kConstraintsMax), "constraints_max");
  }
  std::set<std::pair<std::string, int>> seen;
  int instructions = 0;
  for (int i = 0; i < constraints.size(); ++i) {
    const model::Constraint& constraint = constraints[i];
    const std::string one = field + "[" + std::to_string(i) + "]";
    ESAAS_CHECK(validate_constraint(constraint, one, instructions));
    if (!model::is_pattern(constraint.operator_()) &&
        !seen.emplace(constraint.attribute(), constraint.operator_()).second) {
      return refuse(one, "repeats a constraint given for \"" + constraint.attribute() + "\" before", "unique");
    }
  }
  return {};
}

Result<void> validate_disk_type(const std::string& type, const std::string& field) {
  if (type.empty()) return {};
  if (type.size() > kDiskTypeLengthMax) return refuse(field, "is too long", "length");
  if (type == "root") return refuse(field, "leave it empty for the root disk", "disk_type");
  if (type == "block" || type == "raw") {
    return refuse(field, "\"" + type + "\" disks have no file system: use path, mount or a profile", "disk_type");
  }
  const auto is_good = [](char c) {
    return is_lower(c) || is_digit(c) || (c >= 'A' && c <= 'Z') || c == '-' || c == '_' || c == '.';
  };
  if (std::ranges::all_of(type, is_good)) return {};
  return refuse(field, "must be path, mount or a profile: letters, digits, '-', '_' and '.'", "disk_type");
}

/// Nodes that keep nothing have transient places: nothing is reserved for them, and their disk is the sandbox's.
/// Proxies keep nothing either, but their address is what the cluster is known by.
Result<void> validate_place(const model::NodeGroup& group, const std::string& field) {
  const bool keeps_nothing = !state::is_master_eligible(group) && !state::holds_data(group) && !state::is_proxy(group);
  if (group.preemptible() && !keeps_nothing) {
    return refuse(field + ".preemptible", "only a coordinating group or Kibana can be preemptible",
                  "preemptible_keeps_nothing");
  }
  if (keeps_nothing && !group.disk_type().empty()) {
    return refuse(field + ".disk_type", "must be empty: a stateless node uses the disk of its sandbox", "sandbox_disk");
  }
  return {};
}

Result<void> validate_group(const model::NodeGroup& group, const std::string& field) {
  ESAAS_CHECK(validate_name(group.name(), field + ".name", 20));
  if (group.removed()) return refuse(field + ".removed", "is set by the server only", "read_only");
  ESAAS_CHECK(validate_roles(group, field + ".roles"));
  ESAAS_CHECK(validate_companion(group, field));
  if (!state::is_companion(group)) ESAAS_CHECK(in_range(group.count(), 1, kNodesPerClusterMax, field + ".count"));
  if (!group.has_resources()) return refuse(field + ".resources", "is missing", "required");
  ESAAS_CHECK(validate_resources(group.resources(), field + ".resources", false));
  ESAAS_CHECK(validate_constraints(group.constraints(), field + ".constraints"));
  ESAAS_CHECK(validate_disk_type(group.disk_type(), field + ".disk_type"));
  ESAAS_CHECK(validate_node_settings(group.settings(), field + ".settings", false));
  return validate_place(group, field);
}

int pattern_instructions(const model::Request& request) {
  int all = instructions_of(request.proxies().constraints()) + instructions_of(request.set_companion().constraints()) +
            instructions_of(request.scale().add().constraints()) +
            instructions_of(request.resize().placement().constraints());
  for (const model::NodeGroup& group : request.create().spec().node_groups() | std::views::take(kNodeGroupsMax))
    all += instructions_of(group.constraints());
  return all;
}

}  // namespace esaas::command
