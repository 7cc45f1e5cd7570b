#include "core/definition/steps.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include "core/base/proto_json.h"
#include "core/commands/define_cluster.h"
#include "core/definition/changes.h"
#include "core/definition/comparison.h"
#include "core/definition/definition.h"
#include "core/definition/forms.h"
#include "core/model/engine.h"

namespace esaas::definition {
namespace {

Result<void> check_changeable(const state::Cluster& cluster, const model::Definition& wanted) {
  if (cluster.has_deleted()) {
    return fail(ErrorCode::kConflict,
                fmt::format("cluster {0} is deleted and kept until {1}: `esaas cluster undelete {0}` brings it back",
                            cluster.name(), to_rfc3339(from_us(cluster.deleted().until_at_us()))),
                "", "cluster_not_deleted");
  }
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING)
    return fail(ErrorCode::kConflict, "cluster " + cluster.name() + " is being deleted", "", "cluster_not_deleting");
  if (!wanted.tenant().empty() && wanted.tenant() != cluster.tenant())
    return unchangeable("tenant", "the cluster belongs to tenant " + cluster.tenant() + " and cannot be moved");
  const model::ClusterSpec& spec = wanted.spec();
  if (spec.has_access()) return unchangeable("spec.access", "it belongs to the section proxies");
  if (spec.has_keystore()) return unchangeable("spec.keystore", "set it with: esaas cluster keystore");
  if (spec.has_content() || spec.has_lifecycle())
    return unchangeable(spec.has_content() ? "spec.content" : "spec.lifecycle",
                        "it is a section of its own, beside spec");
  return {};
}

void compare_security(Comparison& comparison, bool enabled) {
  const model::ClusterSpec& wanted = comparison.wanted.spec();
  if (!wanted.has_security() || wanted.security() != enabled || comparison.now.spec().security() == enabled) return;
  comparison.add(enabled ? "security is turned on" : "security is turned off", "spec.security", "enabled")
      .mutable_security()
      ->set_enabled(enabled);
}

/// In an order in which no step is refused for lack of another. A secured cluster's proxies have no users, only a
/// secured cluster has users of its own, and a suspended one takes no change.
Result<void> compare(Comparison& comparison) {
  const model::Definition& now = comparison.now;
  const model::Definition& wanted = comparison.wanted;
  if (wanted.is_protected() != now.is_protected()) {
    comparison
        .add(wanted.is_protected() ? "is protected from deletion" : "is no longer protected from deletion",
             "is_protected")
        .mutable_protect()
        ->set_enabled(wanted.is_protected());
  }
  if (now.is_suspended() && !wanted.is_suspended()) comparison.add("is resumed", "is_suspended").mutable_resume();
  if (now.spec().security()) compare_users(comparison);
  compare_security(comparison, false);
  ESAAS_CHECK(compare_spec(comparison));
  ESAAS_CHECK(compare_sections(comparison));
  compare_security(comparison, true);
  if (!now.spec().security()) compare_users(comparison);
  if (wanted.is_suspended() && !now.is_suspended()) comparison.add("is suspended", "is_suspended").mutable_suspend();
  return compare_schedules(comparison);
}

/// The creation, and then the steps for all that a creation cannot say.
Result<std::vector<Step>> steps_to_create(const model::Definition& wanted,
                                          const model::CompanionCatalogue* companions) {
  model::Definition created;
  model::Definition rest = wanted;
  rest.clear_labels();
  rest.clear_spec();
  state::Cluster cluster;
  cluster.set_name(wanted.name());
  cluster.set_tenant(wanted.tenant());
  *cluster.mutable_spec()->mutable_node_groups() = wanted.spec().node_groups();
  Comparison comparison{cluster, created, rest, companions};
  model::CreateCluster& create =
      *comparison.add("is created with " + model::engine_title(wanted.spec().version()), "").mutable_create();
  create.set_name(wanted.name());
  create.set_tenant(wanted.tenant());
  if (wanted.has_spec()) *create.mutable_spec() = wanted.spec();
  *create.mutable_labels() = wanted.labels();
  ESAAS_CHECK(compare(comparison));
  return std::move(comparison.steps);
}

}  // namespace

std::string differences(const google::protobuf::Message& now, const google::protobuf::Message& wanted) {
  return changes_between(to_json(now), to_json(wanted));
}

std::string item_path(std::string_view list, int index) { return fmt::format("{}[{}]", list, index); }

std::unexpected<Error> unchangeable(std::string field, std::string what) {
  return fail(ErrorCode::kInvalidArgument, std::move(what), std::move(field), "no_operation_changes_it");
}

Result<std::vector<Step>> steps_to(const state::Cluster* cluster, const model::Definition& wanted,
                                   const model::CompanionCatalogue* companions) {
  if (cluster == nullptr) return steps_to_create(wanted, companions);
  ESAAS_CHECK(check_changeable(*cluster, wanted));
  const model::Definition now = definition_of(*cluster);
  Comparison comparison{*cluster, now, wanted, companions};
  ESAAS_CHECK(compare(comparison));
  return std::move(comparison.steps);
}

void name_in_definition(Error& error, const std::vector<Step>& steps) {
  const auto index = command::take_refused_step(error);
  if (!index || *index >= steps.size()) return;
  const Step& step = steps[*index];
  // These are not in the body.
  if (error.field == "confirm" || error.field == "emergency" || error.field == "reason") return;
  std::string rest = error.field;
  if (!step.member.empty()) {
    rest = rest.starts_with(step.member) ? rest.substr(step.member.size()) : "";
  } else if (!rest.empty() && !step.path.empty()) {
    rest.insert(0, ".");
  }
  static const RE2 kItem(R"(\[(\d+)\](.*))");
  std::size_t item = 0;
  if (std::string inner; RE2::FullMatch(rest, kItem, &item, &inner) && item < step.origins.size())
    rest = step.origins[item] < 0 ? "" : item_path("", step.origins[item]) + inner;
  rename_field(error, step.path + rest);
}

}  // namespace esaas::definition
