#include "core/commands/contents.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/text.h"
#include "core/commands/attribution.h"
#include "core/commands/checks.h"
#include "core/commands/decide_operation.h"
#include "core/commands/validate.h"
#include "core/definition/outcome.h"
#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/model/content.h"
#include "core/model/saved_query.h"
#include "core/model/wildcard.h"
#include "core/state/contents.h"

namespace esaas::command {
namespace {

/// A number that was meant as days must not delete everything at once.
constexpr std::uint64_t kDeleteAfterSMin = 3600;
constexpr std::uint64_t kRolloverAfterSMin = 60;
/// Each is run with every sample.
constexpr std::ptrdiff_t kSavedQueriesMax = 20;

// ---- Lifecycle ----

Result<void> validate_order(const model::LifecycleRule& rule, const std::string& field) {
  if (rule.has_warm_after_s() && rule.has_cold_after_s() && rule.cold_after_s() <= rule.warm_after_s())
    return refuse(field + ".cold_after_s", "must be later than warm_after_s", "lifecycle_order");
  const std::uint32_t latest = std::max({rule.warm_after_s(), rule.cold_after_s(), rule.merge_after_s()});
  if (rule.has_delete_after_s() && rule.delete_after_s() <= latest)
    return refuse(field + ".delete_after_s", "must be later than the other steps", "lifecycle_order");
  if (rule.has_total_mib() && rule.total_mib() <= rule.rollover_mib())
    return refuse(field + ".total_mib", "must be more than rollover_mib", "lifecycle_order");
  return {};
}

Result<void> validate_rule(const model::LifecycleRule& rule, const std::string& field) {
  ESAAS_CHECK(validate_index(rule.indices(), field + ".indices"));
  const auto at_least = [&](bool is_given, std::uint32_t value, std::uint64_t least, const char* name) {
    return is_given ? in_range(value, least, UINT32_MAX, field + "." + name) : Result<void>();
  };
  ESAAS_CHECK(at_least(rule.has_rollover_after_s(), rule.rollover_after_s(), kRolloverAfterSMin, "rollover_after_s"));
  ESAAS_CHECK(at_least(rule.has_rollover_mib(), rule.rollover_mib(), 1, "rollover_mib"));
  ESAAS_CHECK(at_least(rule.has_delete_after_s(), rule.delete_after_s(), kDeleteAfterSMin, "delete_after_s"));
  ESAAS_CHECK(at_least(rule.has_total_mib(), rule.total_mib(), 1, "total_mib"));
  if (rule.has_repository()) {
    ESAAS_CHECK(validate_repository_name(rule.repository(), field + ".repository"));
    if (!state::deletes(rule))
      return refuse(field + ".repository", "needs delete_after_s or total_mib: the snapshot comes before the deletion",
                    "lifecycle_order");
  }
  return validate_order(rule, field);
}

/// The earlier rule that selects all that this one would; null: there is none.
const model::LifecycleRule* overruling(const LifecycleRules& rules, const model::LifecycleRule& rule) {
  for (const model::LifecycleRule& earlier : rules) {
    if (earlier.indices() == rule.indices()) break;
    if (earlier.indices() == "_all" || model::matches_wildcard(earlier.indices(), rule.indices())) return &earlier;
  }
  return nullptr;
}

/// A rule that an older version has accepted may stay as it is, so that the others can still be changed.
Result<void> check_all_rules_apply(const LifecycleRules& before, const LifecycleRules& rules) {
  for (int i = 0; i < rules.size(); ++i) {
    const model::LifecycleRule* winner = overruling(rules, rules[i]);
    if (winner == nullptr) continue;
    const auto old = std::ranges::find(before, rules[i].indices(), &model::LifecycleRule::indices);
    if (old != before.end() && overruling(before, *old) != nullptr &&
        old->SerializeAsString() == rules[i].SerializeAsString())
      continue;
    return refuse(
        fmt::format("rules[{}].indices", i),
        fmt::format("the rule for {} would never apply, because the one for {} comes first: put it before that",
                    rules[i].indices(), winner->indices()),
        "rule_can_apply");
  }
  return {};
}

Result<void> check_tier(const state::Cluster& cluster, std::string_view tier, const std::string& field) {
  const auto is_it = [&](const model::NodeGroup& group) { return state::tier_of(group) == tier && !group.removed(); };
  if (std::ranges::any_of(cluster.spec().node_groups(), is_it)) return {};
  return refuse(field, fmt::format("cluster {} has no group with the role {}", cluster.name(), tier), "has_tier");
}

// ---- Content ----

Result<void> validate_alias(const boost::json::object& body, const std::string& field) {
  if (body.contains("rollover")) {
    if (body.size() == 1 && is_true(body, {"rollover"})) return {};
    return refuse(field, "an alias that rolls over has only rollover: true", "alias_body");
  }
  constexpr auto kMembers = std::to_array<std::string_view>(
      {"indices", "filter", "routing", "index_routing", "search_routing", "is_write_index", "is_hidden"});
  for (const auto& member : body) {
    if (std::ranges::count(kMembers, std::string_view(member.key())) == 0)
      return refuse(field, "an alias takes only " + joined(kMembers), "alias_body");
  }
  const boost::json::array& indices = array_at(body, {"indices"});
  if (indices.empty() || std::ssize(indices) > kIndicesMax)
    return refuse(field, fmt::format("an alias needs a list of 1 to {} indices, or rollover: true", kIndicesMax),
                  "alias_body");
  for (const boost::json::value& one : indices) {
    const std::string name(string_at(one));
    ESAAS_CHECK(validate_index(name, field + ".indices"));
    if (name.starts_with('.') || name.starts_with('*') || name.starts_with('_'))
      return refuse(field + ".indices", "\"" + name + "\" could select the engine's own indices", "alias_body");
  }
  return {};
}

Result<void> validate_query(const model::ContentItem& item, const boost::json::object& body, const std::string& field) {
  constexpr auto kMembers = std::to_array<std::string_view>({"indices", "query", "time_field", "within_s", "limit"});
  // All of it has to fit into the line of a request.
  constexpr std::size_t kTextBytesMax = 1'000;
  for (const auto& member : body) {
    if (std::ranges::count(kMembers, std::string_view(member.key())) == 0)
      return refuse(field, "a query takes only " + joined(kMembers), "query_body");
  }
  const model::SavedQuery query = model::saved_query_of(item);
  for (const std::string_view name : split(query.indices, ','))
    ESAAS_CHECK(validate_index(std::string(name), field + ".indices"));
  if (trimmed(query.query).empty()) return refuse(field + ".query", "is missing", "required");
  if (query.indices.size() + query.query.size() > kTextBytesMax)
    return refuse(field + ".query", "is too long", "length");
  ESAAS_CHECK(validate_word(query.time_field, field + ".time_field", "._@", 100));
  ESAAS_CHECK(in_range(static_cast<std::uint64_t>(query.within_s), 10, 86'400, field + ".within_s"));
  return in_range(static_cast<std::uint64_t>(query.limit.value_or(0)), 0, UINT32_MAX, field + ".limit");
}

Result<void> validate_item(const model::ContentItem& item, const std::string& field) {
  if (item.kind() == model::CONTENT_KIND_UNSPECIFIED)
    return refuse(field + ".kind",
                  "must be pipeline, component_template, index_template, template, alias, file or query", "required");
  ESAAS_CHECK(validate_word(item.name(), field + ".name", "._@-", 200));
  if (item.name().starts_with('.') || item.name().starts_with('_') || item.name().starts_with("esaas-"))
    return refuse(field + ".name", "must not begin with a dot, an underscore or esaas-", "content_name");
  const auto body = parse_json(item.body());
  if (!body || !body->is_object()) return refuse(field + ".body", "must be an object", "type");
  if (model::is_file(item) && (body->get_object().size() != 1 || !json_at(*body, {"text"}).is_string()))
    return refuse(field + ".body", "a file has only its text", "file_body");
  if (model::is_query(item)) return validate_query(item, body->get_object(), field + ".body");
  return item.kind() == model::CONTENT_KIND_ALIAS ? validate_alias(body->get_object(), field + ".body")
                                                  : Result<void>();
}

bool is_known_to(std::string_view version, model::ContentKind kind) {
  if (kind == model::CONTENT_KIND_PIPELINE) return can::kPipelines.contains(version);
  const bool is_composable =
      kind == model::CONTENT_KIND_INDEX_TEMPLATE || kind == model::CONTENT_KIND_COMPONENT_TEMPLATE;
  return !is_composable || can::kComposableTemplates.contains(version);
}

}  // namespace

Result<void> validate_rules(const LifecycleRules& rules, const std::string& field) {
  if (rules.size() > kLifecycleRulesMax)
    return refuse(field, "has too many entries; the maximum is " + std::to_string(kLifecycleRulesMax), "rules_max");
  std::set<std::string_view> seen;
  for (int i = 0; i < rules.size(); ++i) {
    const std::string one = fmt::format("{}[{}]", field, i);
    ESAAS_CHECK(validate_rule(rules[i], one));
    if (!seen.insert(rules[i].indices()).second)
      return refuse(one + ".indices", "\"" + rules[i].indices() + "\" is given twice", "unique");
  }
  return {};
}

Result<void> validate(const model::SetLifecycle& request) { return validate_rules(request.rules(), "rules"); }

event::Event lifecycle_changed(const state::Cluster& cluster, const LifecycleRules& after) {
  event::Event event;
  *event.mutable_lifecycle_changed()->mutable_before() = cluster.spec().lifecycle();
  *event.mutable_lifecycle_changed()->mutable_after()->mutable_rules() = after;
  return event;
}

Result<void> check_tiers_of_rules(const state::FleetState& state, const state::Cluster& cluster,
                                  const LifecycleRules& rules) {
  if (rules.empty()) return {};
  const state::Cluster to_be = definition::cluster_to_be(state, cluster);
  for (int i = 0; i < rules.size(); ++i) {
    if (rules[i].has_warm_after_s()) ESAAS_CHECK(check_tier(to_be, "warm", fmt::format("rules[{}].warm_after_s", i)));
    if (rules[i].has_cold_after_s()) ESAAS_CHECK(check_tier(to_be, "cold", fmt::format("rules[{}].cold_after_s", i)));
  }
  return {};
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetLifecycle& request) {
  event::Event event = lifecycle_changed(cluster, request.rules());
  if (event.lifecycle_changed().after().SerializeAsString() == cluster.spec().lifecycle().SerializeAsString())
    return refuse("rules", "cluster " + cluster.name() + " already has these values", "changes_something");
  ESAAS_CHECK(check_all_rules_apply(cluster.spec().lifecycle().rules(), request.rules()));
  // Any change counts: without one rule, its indices fall to the next.
  if (std::ranges::any_of(request.rules(), state::deletes))
    ESAAS_CHECK(validate_confirm(request.confirm(), cluster.name(), "these rules delete indices"));
  return Events{started(id), std::move(event)};
}

Result<void> validate(const model::SetContent& request) {
  if (request.items_size() > kContentItemsMax)
    return refuse("items", "has too many entries; the maximum is " + std::to_string(kContentItemsMax), "items_max");
  if (request.ByteSizeLong() > kContentBytesMax) return refuse("items", "must not exceed 256 KiB in all", "length");
  if (std::ranges::count_if(request.items(), model::is_query) > kSavedQueriesMax)
    return refuse("items", "must not have more than 20 queries", "items_max");
  for (int i = 0; i < request.items_size(); ++i) {
    const std::string field = fmt::format("items[{}]", i);
    ESAAS_CHECK(validate_item(request.items(i), field));
    if (model::find_item(request.items(), request.items(i)) != &request.items(i))
      return refuse(field + ".name", "\"" + request.items(i).name() + "\" is given twice", "unique");
  }
  return {};
}

Result<Events> begin(const state::Cluster& cluster, const std::string& id, const model::SetContent& request) {
  for (int i = 0; i < request.items_size(); ++i) {
    if (is_known_to(cluster.spec().version(), request.items(i).kind())) continue;
    return refuse(fmt::format("items[{}].kind", i),
                  fmt::format("{} has no content of the kind {}", model::engine_title(cluster.spec().version()),
                              model::name_of(request.items(i).kind())),
                  "engine_has_content");
  }
  return begin_asking(cluster, id);
}

Result<Events> decide(const state::FleetState& state, const NoteDocumentsRead& command, const Context& context) {
  const state::Cluster* cluster = state.find_cluster(command.cluster);
  if (cluster == nullptr || !may_see(context.caller, cluster->tenant()))
    return fail(ErrorCode::kNotFound, "there is no cluster " + command.cluster);
  event::Event event;
  event.mutable_documents_read()->set_indices(command.indices);
  event.mutable_documents_read()->set_endpoint(command.endpoint);
  event.set_cluster(cluster->name());
  event.set_tenant(cluster->tenant());
  attribute(event, context);
  return Events{std::move(event)};
}

}  // namespace esaas::command
