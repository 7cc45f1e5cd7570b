#include "reconcilers/plan/requests/questions.h"

#include <algorithm>
#include <chrono>

#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "core/model/rule_ids.h"
#include "core/state/contents.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_facts.h"
#include "core/state/node_files.h"
#include "core/state/outside.h"
#include "core/state/security.h"
#include "reconcilers/engines/rest/content.h"
#include "reconcilers/engines/rest/parcels.h"
#include "reconcilers/plan/requests/policy_requests.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {
namespace {

/// A shard that is about to be assigned needs no explanation.
constexpr Duration kExplainAfter = std::chrono::seconds{30};
/// A repository that can be read has told of a snapshot by then.
constexpr Duration kToldWithin = std::chrono::minutes{1};
/// Every node is asked about its users for this long after its start.
constexpr Duration kLoginsWithin = std::chrono::minutes{5};
/// Elasticsearch's word for the snapshots that are being taken. It knows them without reading the repository.
constexpr std::string_view kRunning = "_current";

/// A machine that is switched off delays each poll, so they are not asked while an operation works.
std::vector<NodeAddress> former_masters(const state::Cluster& cluster,
                                        std::span<const state::Operation* const> operations) {
  std::vector<NodeAddress> masters;
  if (cluster.spec().outside() || !std::ranges::all_of(operations, &state::Operation::paused)) return masters;
  for (const state::FormerNode& former : cluster.outside().former_nodes()) {
    const auto has_its_address = [&](const state::Node& node) {
      return node.place().address() == former.address() && node.place().http_port() == former.http_port();
    };
    if (former.is_master() && std::ranges::none_of(cluster.nodes(), has_its_address))
      masters.push_back({former.name(), former.address(), former.http_port()});
  }
  return masters;
}

bool asks_about_nodes(const state::Cluster& cluster, std::span<const state::Operation* const> operations) {
  if (cluster.spec().outside() || state::has_outside_nodes(cluster)) return true;
  if (cluster.has_full_restart() || std::ranges::any_of(cluster.kept().items(), &model::Kept::has_volume)) return true;
  const auto is_changing = [&](const state::Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    const bool is_resized = group != nullptr && !equal(node.resources(), group->resources());
    const bool is_to_stop =
        node.task().kill_intended() && node.task().joined() && cluster.phase() == state::CLUSTER_PHASE_RUNNING;
    return node.removing() || node.has_restart() || node.has_growth() || is_resized || is_to_stop ||
           !state::runs_as_wanted(cluster, node);
  };
  if (std::ranges::any_of(cluster.nodes(), is_changing)) return true;
  // Whatever it is that wants to stop a node, it would wait for an answer to what nobody asks.
  if (std::ranges::find(cluster.holds(), rule::kNoSnapshotInProgress, &state::Hold::rule) != cluster.holds().end())
    return true;
  return std::ranges::any_of(operations, [](const state::Operation* operation) {
    const model::Request& request = operation->request();
    return request.has_upgrade() || request.has_install_plugin() || request.has_remove_plugin();
  });
}

/// It has sent a request, and the last one is not known to be accepted.
bool is_in_doubt(const state::Cluster& cluster, const state::Operation& operation) {
  bool is_open = false;
  for (const state::ElasticsearchRequest& request : cluster.requests()) {
    if (request.operation() == operation.id()) is_open = !request.accepted();
  }
  return is_open;
}

bool has_been_unassigned(const state::Cluster& cluster, Time now) {
  const model::Health& health = cluster.health();
  return health.unassigned_shards() > 0 && now - from_us(cluster.health_since_at_us()) > kExplainAfter;
}

/// The next step of the active operation depends on it, however long its start takes.
const state::Node* last_started_node(const state::Cluster& cluster,
                                     std::span<const state::Operation* const> operations) {
  const auto active = std::ranges::find(operations, cluster.active_operation(), &state::Operation::id);
  if (active == operations.end()) return nullptr;
  const state::Node* last = nullptr;
  std::int64_t launched_at_us = (*active)->started_at_us();
  for (const state::Node& node : cluster.nodes()) {
    if (!state::runs_secured(cluster, node) || node.task().launched_at_us() < launched_at_us) continue;
    last = &node;
    launched_at_us = node.task().launched_at_us();
  }
  return last;
}

std::vector<NodeAddress> nodes_loading_users(const state::Cluster& cluster, const state::Node* awaited, Time now) {
  std::vector<NodeAddress> nodes;
  for (const state::Node& node : cluster.nodes()) {
    if (!state::may_run(node)) continue;
    if (&node != awaited && now - from_us(node.task().state_since_at_us()) >= kLoginsWithin) continue;
    if (!state::runs_secured(cluster, node) || !can::kSecurityPlugin.contains(cluster.spec().version())) continue;
    nodes.push_back({node.name(), std::string(model::address_of(node.place())), node.place().http_port()});
  }
  return nodes;
}

void add_question(Questions& questions, const std::string& repository, const std::string& snapshot) {
  const std::pair asked(repository, snapshot);
  if (std::ranges::find(questions.snapshots, asked) == questions.snapshots.end()) questions.snapshots.push_back(asked);
}

/// "REPOSITORY/SNAPSHOT", as requests and policies name it.
void add_question(Questions& questions, const std::string& subject) {
  const auto slash = subject.find('/');
  if (slash != std::string::npos) add_question(questions, subject.substr(0, slash), subject.substr(slash + 1));
}

void add_definitions(const model::ContentItems& items, Questions& questions) {
  for (const model::ContentItem& item : items) {
    if (!model::is_in_engine(item)) continue;
    std::string path = es::path_of(item);
    if (std::ranges::count(questions.definitions, path) == 0) questions.definitions.push_back(std::move(path));
  }
}

}  // namespace

bool needs_upkeep(const state::Cluster& cluster) {
  return !cluster.has_following() && (cluster.spec().has_lifecycle() || cluster.spec().has_content());
}

void ask_for_upkeep(const state::Cluster& cluster, Questions& questions) {
  if (cluster.spec().has_lifecycle()) questions.uses_in = cluster.spec().version();
  add_definitions(cluster.spec().content().items(), questions);
  for (const state::PolicyRun& run : cluster.policy_runs()) {
    if (!run.finished() && run.policy() == state::kLifecycleSnapshot) add_question(questions, run.subject());
  }
}

Questions questions_for(const state::Cluster& cluster, std::span<const state::Operation* const> operations, Time now,
                        std::span<const std::string> repositories) {
  Questions questions;
  questions.nodes =
      asks_about_nodes(cluster, operations) || (cluster.has_outage() && has_been_unassigned(cluster, now));
  questions.explain = has_been_unassigned(cluster, now);
  questions.files = questions.explain && cluster.has_outage();
  questions.former_masters = former_masters(cluster, operations);
  questions.logins = nodes_loading_users(cluster, last_started_node(cluster, operations), now);
  if (!state::outcome_of_reload(cluster)) questions.definitions.push_back(es::parcels_path(cluster));
  for (const state::Operation* operation : operations) {
    const model::Request& request = operation->request();
    if (request.has_content()) {
      if (state::has_node_files(cluster.spec())) questions.definitions.emplace_back(es::kFilesInUsePath);
      add_definitions(request.content().items(), questions);
      add_definitions(cluster.spec().content().items(), questions);
    }
    if (request.has_take_snapshot())
      add_question(questions, request.take_snapshot().repository(), request.take_snapshot().snapshot());
    if (request.has_delete_snapshot()) {
      add_question(questions, request.delete_snapshot().repository(), request.delete_snapshot().snapshot());
    }
    if (request.has_restore_snapshot()) {
      add_question(questions, request.restore_snapshot().repository(), request.restore_snapshot().snapshot());
      questions.restores |= is_in_doubt(cluster, *operation);
    }
    const std::string& repository =
        request.has_take_snapshot() ? request.take_snapshot().repository() : request.delete_snapshot().repository();
    const bool is_late = operation->started_at_us() > 0 && now - from_us(operation->started_at_us()) > kToldWithin;
    if (is_late && !repository.empty()) add_question(questions, repository, std::string(kRunning));
  }
  for (const state::ElasticsearchRequest& request : cluster.requests()) {
    if (request.purpose() == kTakeSnapshot) add_question(questions, request.subject());
  }
  for (const state::PolicyRun& run : cluster.policy_runs()) {
    if (!run.finished() && run.policy() == kPolicySnapshots) {
      add_question(questions, run.subject().substr(0, run.subject().find('/')), {});
    }
  }
  const model::Drill& drill = cluster.drill();
  if (state::is_drill_twin(cluster) && drill.finished_at_us() == 0 && !cluster.repositories().empty() &&
      cluster.side_operations().empty()) {
    add_question(questions, drill.repository(), drill.snapshot());
    questions.uses_in = cluster.spec().version();  // to count what was restored
  }
  if (questions.nodes) {
    for (const std::string& repository : repositories) {
      if (!asks_for_running_snapshots(questions, repository))
        add_question(questions, repository, std::string(kRunning));
    }
  }
  return questions;
}

bool asks_for_running_snapshots(const Questions& asked, const std::string& repository) {
  return std::ranges::any_of(asked.snapshots, [&](const auto& one) {
    return one.first == repository && (one.second == kRunning || one.second.empty());
  });
}

}  // namespace esaas::reconcile
