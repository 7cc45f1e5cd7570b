#include "reconcilers/fleet/preview/contents_outlook.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "core/state/node_files.h"
#include "reconcilers/engines/rest/content.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using Sentences = std::vector<std::string>;

void add_rule(const model::LifecycleRule& rule, const std::vector<IndexStage>& stages, Sentences& told) {
  Sentences deleted;
  Sentences rolled;
  std::map<std::string, Sentences> left_alone;
  std::uint64_t documents = 0;
  std::size_t selected = 0;
  std::map<std::string, Sentences> overruled;
  for (const IndexStage& stage : stages) {
    if (stage.overruled == &rule) overruled[stage.rule->indices()].push_back(stage.index->name);
    if (stage.rule != &rule) continue;
    ++selected;
    if (stage.rolls_over) rolled.push_back(stage.rollover_name);
    if (!stage.left_alone.empty()) left_alone[stage.left_alone].push_back(stage.index->name);
    if (stage.deleted_because.empty()) continue;
    deleted.push_back(stage.index->name);
    documents += stage.use.documents;
  }
  told.push_back(
      fmt::format("The rule for {} selects {} {}.", rule.indices(), selected, selected == 1 ? "index" : "indices"));
  for (const auto& [winner, names] : overruled)
    told.push_back(fmt::format("The earlier rule for {} decides about {}.", winner, listed(names)));
  if (!deleted.empty()) {
    told.push_back(fmt::format("{}, with {} {}: {}.",
                               rule.has_repository() ? "Deleted after a snapshot" : "Deleted at once and for good",
                               documents, documents == 1 ? "document" : "documents", fmt::join(deleted, ", ")));
  }
  if (!rolled.empty()) told.push_back("Rolled over at once: " + listed(rolled) + ".");
  for (const auto& [why, names] : left_alone)
    told.push_back(fmt::format("Left alone, because {}: {}.", why, listed(names)));
}

}  // namespace

Sentences lifecycle_changes(state::Cluster cluster, const Observation* seen, Time now, Impact& impact) {
  const auto& rules = cluster.spec().lifecycle().rules();
  if (rules.empty()) return {"No index rolls over, moves or is deleted by a rule any more."};
  const auto moves = [](const model::LifecycleRule& rule) {
    return rule.has_warm_after_s() || rule.has_cold_after_s();
  };
  const auto deletes = [](const model::LifecycleRule& rule) {
    return rule.has_delete_after_s() || rule.has_total_mib();
  };
  if (std::ranges::any_of(rules, moves)) impact.unknown.emplace("data_moved");
  if (seen == nullptr || seen->asked.uses_in.empty()) {
    if (std::ranges::any_of(rules, deletes)) impact.doubt_deletions();
    if (seen == nullptr) return {};
    if (seen->why_no_uses.empty()) return {"The cluster has not said in time which indices would be deleted."};
    return {"It is not known which indices would be deleted: " + seen->why_no_uses};
  }
  // What a merge only delays is deleted all the same.
  cluster.clear_policy_runs();
  cluster.clear_requests();
  const auto stages = lifecycle_stages(cluster, *seen, now);
  if (!stages) {
    impact.doubt_deletions();
    return {stages.error().detail};
  }
  for (const IndexStage& stage : *stages) {
    if (stage.deleted_because.empty()) continue;
    impact.deleted.push_back({"index", stage.index->name});
    impact.reversible &= stage.rule->has_repository();
  }
  Sentences told;
  if (std::string rests = why_lifecycle_rests(cluster); !rests.empty()) told.push_back(std::move(rests));
  for (const model::LifecycleRule& rule : rules) add_rule(rule, *stages, told);
  Sentences kept;
  for (const IndexInfo* index : indices_without_rule(*seen, *stages)) kept.push_back(index->name);
  if (!kept.empty()) told.push_back("No rule selects these indices, so they are kept for ever: " + listed(kept) + ".");
  if (impact.deleted.empty()) told.emplace_back("No index is deleted now.");
  return told;
}

Sentences content_changes(const state::Cluster& cluster, const model::ContentItems& wanted, const Observation* seen) {
  Sentences told;
  Sentences unread;
  for (const model::ContentItem& item : wanted) {
    std::optional<std::string> drift = seen == nullptr ? std::nullopt : content_drift(item, *seen);
    if (const auto* before = model::find_item(cluster.spec().content().items(), item); !model::is_in_engine(item))
      drift = before == nullptr ? "is missing" : before->body() == item.body() ? "" : "has another text";
    if (!drift) {
      unread.push_back(model::title_of(item));
    } else if (drift == "is missing") {
      told.push_back("Created: " + model::title_of(item) + ".");
    } else if (!drift->empty()) {
      told.push_back(fmt::format("Replaced: {}, which {}.", model::title_of(item), *drift));
    }
  }
  if (!unread.empty()) told.push_back("Created or replaced: " + listed(unread) + ".");
  for (const model::ContentItem& item : cluster.spec().content().items()) {
    if (model::find_item(wanted, item) != nullptr) continue;
    told.push_back((es::rolls_over(item) ? "No longer declared, but kept: " : "Deleted: ") + model::title_of(item) +
                   ".");
  }
  if (!state::has_node_files(cluster.spec()) && std::ranges::any_of(wanted, model::is_file))
    told.emplace_back("For the cluster's first files, its nodes restart one at a time.");
  if (seen == nullptr) return told;
  told.emplace_back(told.empty() ? "The engine has all of it already."
                                 : "Templates shape only indices that are created later.");
  return told;
}

Questions questions_about(const state::Cluster& cluster, const model::Request& request, Questions questions) {
  if (request.has_lifecycle()) questions.uses_in = cluster.spec().version();
  for (const model::ContentItem& item : request.content().items()) {
    if (model::is_in_engine(item)) questions.definitions.push_back(es::path_of(item));
  }
  return questions;
}

std::optional<std::string> content_drift(const model::ContentItem& item, const Observation& seen) {
  const es::Found found = es::find_definition(seen, item);
  return found.is_known ? std::optional(es::drift_of(item, found, seen)) : std::nullopt;
}

}  // namespace esaas::reconcile
