// The number of replicas of indices that are there, named by themselves or by an alias, a data stream or a pattern.
// What nobody here knows is left to Elasticsearch, which takes or refuses it. Closed ones keep theirs, and so do those
// whose replicas follow the number of nodes by themselves; the outcome names them.

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/requests/index_patterns.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/steps/side_operation.h"

namespace esaas::reconcile {
namespace {

struct Selection {
  std::vector<const IndexInfo*> differ;
  std::size_t matching = 0;
  std::vector<std::string> left_alone;
  std::vector<std::string> missing;  ///< named, not by a pattern, and not there
};

Selection select(const model::SetReplicas& wanted, const Observation& seen) {
  Selection selection;
  const IndexPatterns patterns(wanted.indices());
  std::set<std::string_view> unseen(wanted.indices().begin(), wanted.indices().end());
  for (const IndexInfo& index : seen.indices) {
    if (!patterns.select(index)) continue;
    unseen.erase(index.name);
    for (const std::string& alias : index.aliases) unseen.erase(alias);
    if (!index.open || expands_by_itself(index)) {
      selection.left_alone.push_back(index.name + (index.open ? " (auto-expands)" : " (closed)"));
      continue;
    }
    ++selection.matching;
    if (index.replicas != wanted.replicas()) selection.differ.push_back(&index);
  }
  for (const std::string& name : wanted.indices()) {
    if (unseen.contains(name) && !has_wildcard(name) && name != kAllIndices) selection.missing.push_back(name);
  }
  return selection;
}

std::string detail_of(const SideOperation& operation, const Selection& selection, const Observation& seen) {
  const std::uint32_t replicas = operation.request().replicas().replicas();
  std::string detail =
      fmt::format("{} {} {} replica{}.", selection.matching, selection.matching == 1 ? "index has" : "indices have",
                  replicas, replicas == 1 ? "" : "s");
  if (!selection.missing.empty()) detail += " Elasticsearch has set the replicas of " + listed(selection.missing) + ".";
  if (!selection.left_alone.empty()) detail += " Left alone: " + listed(selection.left_alone) + ".";
  const std::uint32_t others = seen.health.data_nodes() == 0 ? 0 : seen.health.data_nodes() - 1;
  if (replicas > others) {
    const std::uint32_t nodes = seen.health.data_nodes();
    detail += fmt::format(" There {} {} data node{}, so {} cop{} of each shard cannot be assigned.",
                          nodes == 1 ? "is" : "are", nodes, nodes == 1 ? "" : "s", replicas - others,
                          replicas - others == 1 ? "y" : "ies");
  }
  return detail;
}

/// Waits for each request of the operation. True: all are answered and none was refused.
bool are_accepted(SideOperation& operation, std::int64_t& answered_at_us) {
  bool all = true;
  for (const state::ElasticsearchRequest& request : operation.view().cluster().requests()) {
    if (request.operation() != operation.record().id() || request.purpose() != kSetReplicas) continue;
    if (request.answered() && !request.accepted()) {
      operation.fail(request.why());
      return false;
    }
    answered_at_us = std::max(answered_at_us, request.answered_at_us());
    if (request.answered()) continue;
    operation.ask({.purpose = request.purpose(), .subject = request.subject()});
    all = false;
  }
  return all;
}

}  // namespace

void reconcile_replicas(SideOperation& operation) {
  std::int64_t answered_at_us = 0;
  if (!are_accepted(operation, answered_at_us)) return;
  const Observation* seen = operation.seen_after(answered_at_us);
  if (seen == nullptr) return;
  const model::SetReplicas& wanted = operation.request().replicas();
  if (auto why = refuse_costly_patterns(wanted.indices(), operation.view(), operation.record()))
    return operation.fail(*why);
  const Selection selection = select(wanted, *seen);
  operation.step("replicas", selection.matching - selection.differ.size(), selection.matching);
  RequestSeries series = operation.series(kSetReplicas);
  for (const std::string& name : selection.missing) {
    if (series.find(name) != nullptr) continue;  // it was taken
    // Elasticsearch says best what is wrong with it.
    operation.ask({.purpose = std::string(kSetReplicas),
                   .subject = name,
                   .method = "PUT",
                   .path = es::with_timeouts("/" + path_escaped(name) + "/_settings"),
                   .body = es::replicas_body(wanted.replicas())});
    return;
  }
  if (selection.differ.empty()) return operation.succeed(detail_of(operation, selection, *seen));
  auto requests = replicas_requests(kSetReplicas, selection.differ, wanted.replicas());
  if (auto why = refuse_many_requests(series.size() + requests.size())) return operation.fail(*why);
  for (WantedRequest& request : requests) {
    if (series.find(request.subject) != nullptr) {
      return operation.fail("Elasticsearch accepted the change, but something else has changed the replicas of " +
                            request.subject + " since.");
    }
    request.operation = operation.record().id();
    series.ask(request);
  }
}

}  // namespace esaas::reconcile
