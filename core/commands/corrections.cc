#include "core/commands/corrections.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>
#include <vector>

#include "core/commands/checks.h"
#include "core/commands/operation_holds.h"
#include "core/commands/second_chance.h"
#include "core/events/event.pb.h"
#include "core/model/request.h"
#include "core/model/rule_ids.h"
#include "core/model/rule_names.h"
#include "core/model/task_state.h"
#include "core/state/companions.h"
#include "core/state/kept.h"
#include "core/state/launch_inputs.h"
#include "core/state/policies.h"
#include "core/state/timers.h"
#include "core/state/transfers.h"

namespace esaas::command {
namespace {

using state::Node;
using Things = std::vector<std::string>;

constexpr Duration kOrdinaryWait = std::chrono::minutes{10};
/// One failure may be the machine's.
constexpr std::uint32_t kFailedStartsMin = 2;

/// These wait until data was copied, which takes as long as there is much of it.
constexpr std::array<std::string_view, 10> kWaitForCopies{
    rule::kClusterIsNotRed,       rule::kDrainWaitsForShards, rule::kKeepsLastStartedCopy,   rule::kNoPrimaryIsStarting,
    rule::kNoSnapshotInProgress,  rule::kOneNodeAtATime,      rule::kShardsAreAssignedAgain, rule::kWaitsForHealth,
    rule::kWaitsForRecoveryGuard, rule::kWaitsForSnapshot};
/// Half of what Elasticsearch allows a node by itself.
constexpr std::uint32_t kCopiedMibPerSecond = 20;

/// As long as a node may take to stop and start, and the fullest node's disk to be copied.
/// The second part counts only where no progress is measured.
Duration ordinary_wait(const state::Cluster& cluster, const state::Tenant* tenant, const std::string& rule) {
  if (rule == rule::kWaitsForOtherNetwork) return {};  // it begins when the wait is over, and advises to cancel
  if (rule == rule::kWaitsForOffer) return kOrdinaryWait;
  const Duration restart = std::max(kOrdinaryWait, state::node_start_time(cluster, tenant)) +
                           std::chrono::seconds{state::policies_in_force(cluster, tenant).node_stop_s()};
  if (std::ranges::find(kWaitForCopies, rule) == kWaitForCopies.end()) return restart;
  std::uint32_t largest_mib = 0;
  for (const Node& node : cluster.nodes()) largest_mib = std::max(largest_mib, node.resources().disk_mib());
  return restart + std::chrono::seconds{largest_mib / kCopiedMibPerSecond};
}

bool has_waited(std::int64_t since_at_us, const state::Operation& active, Duration wait, Time now) {
  return now >= from_us(std::max(since_at_us, active.started_at_us())) + wait;
}

bool is_companion(const state::Cluster& cluster, const Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && state::is_companion(*group);
}

/// Nothing else is left to do for the operation than what concerns companions.
bool is_elasticsearch_done(const state::Cluster& cluster) {
  return std::ranges::all_of(cluster.nodes(), [&](const Node& node) {
    if (is_companion(cluster, node)) return true;
    return node.task().joined() && !node.removing() && !node.has_restart() && state::runs_as_wanted(cluster, node);
  });
}

/// After the second failure a configuration is taken back, as soon as the node's last words are read. A successor that
/// came first would keep that configuration, and stop other nodes for it.
std::uint32_t failures_until_stuck(const model::Request& request) {
  const bool may_be_taken_back = request.has_configure() || request.has_install_plugin() ||
                                 request.has_remove_plugin() || request.has_upgrade() || request.has_security() ||
                                 request.has_keystore();
  return may_be_taken_back ? kFailedStartsMin + 1 : kFailedStartsMin;
}

/// Failures are counted anew when an operation begins (evolve_operation.cc).
bool does_not_start(const state::Cluster& cluster, const state::Operation& active, const Node& node,
                    Duration start_time, Time now) {
  if (!node.has_task() || node.task().joined()) return false;
  // Only its own operations wait for a companion with a kind.
  const model::NodeGroup* own = state::companion_of(cluster, active.request());
  if (node.task().inputs().has_definition() && (own == nullptr || own->name() != node.group())) return false;
  const bool runs_alone =
      !node.removing() && !model::is_terminal(node.task().state()) &&
      has_waited(std::max(node.task().launched_at_us(), node.task().left_at_us()), active, start_time, now);
  if (node.failures() < failures_until_stuck(active.request()) && !runs_alone) return false;
  return !is_companion(cluster, node) || is_elasticsearch_done(cluster);
}

Things in_both(const model::Request& one, const model::Request& other) {
  const Things things = model::things_of(other);
  Things both;
  for (const std::string& thing : model::things_of(one)) {
    if (std::ranges::any_of(things, [&](const std::string& each) { return model::is_same_thing(thing, each); })) {
      both.push_back(thing);
    }
  }
  return both;
}

/// What the active operation has made part of what is wanted, and the successor leaves as it is.
std::string what_stays(const state::Cluster& cluster, const state::Operation& active, const model::Request& request) {
  const model::Request& asked = active.request();
  if (asked.has_upgrade() && cluster.spec().version() != asked.upgrade().version()) {
    return "The version was not changed.";
  }
  Things stays = model::things_of(asked);
  const Things changes = in_both(asked, request);
  std::erase_if(stays, [&](const std::string& thing) { return std::ranges::find(changes, thing) != changes.end(); });
  if (asked.restart().has_node()) {
    stays.push_back("the requested restart of node " + asked.restart().node());
  } else if (asked.has_restart()) {
    stays.emplace_back("the requested restart of every node");
  }
  if (asked.scale().has_add() && !changes.empty() && !request.scale().remove()) stays.emplace_back("the added group");
  if (asked.has_create()) stays.emplace_back("the cluster as requested");
  return stays.empty() ? "None of its other changes remain." : "These changes still apply: " + joined(stays) + ".";
}

/// Every new node waits for a moment before the first offers come.
constexpr Duration kOffersComeWithin = std::chrono::seconds{5};

bool is_less(std::uint32_t wanted, std::uint32_t now) { return wanted != 0 && wanted < now; }

bool asks_for_less(const model::NodeGroup& group, const model::Request& request) {
  const auto is_smaller = [&](const model::Resources& wanted) {
    const model::Resources& now = group.resources();
    return is_less(wanted.cpus_milli(), now.cpus_milli()) || is_less(wanted.mem_mib(), now.mem_mib()) ||
           is_less(wanted.disk_mib(), now.disk_mib());
  };
  if (request.has_scale()) return request.scale().group() == group.name() && request.scale().count() < group.count();
  if (request.has_proxies() && state::is_proxy(group))
    return request.proxies().count() < group.count() || is_smaller(request.proxies().resources());
  return request.has_resize() && request.resize().group() == group.name() &&
         (request.resize().has_placement() || is_less(request.resize().count(), group.count()) ||
          is_smaller(request.resize().resources()));
}

/// A removed group cannot be scaled up again, so the room for its shards has to come from another one.
bool takes_stranded_shards(const state::Cluster& cluster, const model::Request& request) {
  const model::NodeGroup* group =
      state::find_group(cluster.spec(), request.has_scale() ? request.scale().group() : request.resize().group());
  const bool grows = group != nullptr && state::holds_data(*group) &&
                     std::max(request.scale().count(), request.resize().count()) > group->count();
  return (grows || state::holds_data(request.scale().add())) &&
         std::ranges::any_of(cluster.holds(), [](const state::Hold& hold) {
           return hold.rule() == rule::kTooFewNodesForReplicas || hold.rule() == rule::kTooLittleDiskForShards;
         });
}

}  // namespace

std::string why_makes_room(const state::Cluster& cluster, const state::Operation& active, const model::Request& request,
                           Time now) {
  if (active.paused() || active.request().has_delete_() || model::runs_alongside(request)) return {};
  if (active.request().scale().remove() && takes_stranded_shards(cluster, request))
    return "because the shards need more nodes";
  for (const Node& node : cluster.nodes()) {
    if (now < state::timer_since(cluster, event::Timer::OFFER, node.name()).value_or(now) + kOffersComeWithin) continue;
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group != nullptr && asks_for_less(*group, request)) return "because " + node.name() + " fits on no agent";
  }
  return {};
}

std::string why_brings_data_back(const state::Cluster& cluster, const state::Operation& active,
                                 const model::Request& request) {
  if (!request.has_restore_kept() || model::runs_alongside(request)) return {};
  if (active.paused() || active.request().has_delete_()) return {};
  // Restores add up, except on the only master, where the second is the way back from the first.
  const model::Kept* kept = state::find_kept(cluster, request.restore_kept().name());
  if (active.request().has_restore_kept() && (kept == nullptr || node_that_swaps(cluster, *kept) == nullptr)) return {};
  const auto health = cluster.health().status();
  if (health == model::HEALTH_STATUS_GREEN || health == model::HEALTH_STATUS_YELLOW) return {};
  const auto holds = [&](const state::Hold& hold) { return holds_operation(hold, active, cluster); };
  return std::ranges::any_of(cluster.holds(), holds) ? "because the cluster may need the volume to go on" : "";
}

std::string why_repairs_task(const state::Cluster& cluster, const state::Operation& active,
                             const model::Request& request) {
  if (!request.has_restart() || request.restart().full() || active.paused() || active.request().has_delete_())
    return {};
  const Node* named = state::find_node(cluster, request.restart().node());
  if (named != nullptr && named->task().state() == model::TASK_STATE_RUNNING && named->task().has_left_at_us() &&
      !named->task().kill_intended() && !cluster.has_full_restart())
    return "because " + named->name() + " does not answer";
  for (const state::Hold& hold : cluster.holds()) {
    if (hold.rule() != rule::kCompanionDoesNotAnswer || !holds_operation(hold, active, cluster)) continue;
    const Node* node = state::find_node(cluster, hold.node());
    if (node != nullptr && node->group() == request.restart().group())
      return "because " + node->name() + " does not answer";
  }
  return {};
}

std::string why_corrects(const state::Operation& active, const model::Request& request) {
  if (model::runs_alongside(request)) return {};
  const Things both = in_both(active.request(), request);
  return both.empty() ? std::string{} : "which also changes: " + joined(both);
}

const state::Node* joining_master(const state::Cluster& cluster) {
  if (!cluster.bootstrapped()) return nullptr;
  const auto found = std::ranges::find_if(cluster.nodes(), [&](const Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    return group != nullptr && state::is_master_eligible(*group) && !node.removing() && !node.ever_joined() &&
           node.has_task() && !model::is_terminal(node.task().state()) && node.failures() < kFailedStartsMin;
  });
  return found == cluster.nodes().end() ? nullptr : &*found;
}

std::string why_stuck(const state::FleetState& state, const state::Cluster& cluster, const state::Operation& active,
                      Time now) {
  if (active.paused() || active.request().has_delete_()) return {};
  const state::Tenant* tenant = state.find_tenant(cluster.tenant());
  const std::chrono::seconds stop_time{state::policies_in_force(cluster, tenant).node_stop_s()};
  for (const Node& node : cluster.nodes()) {
    Duration wait = is_companion(cluster, node) ? kOrdinaryWait : state::node_start_time(cluster, tenant);
    if (node.task().kill_intended()) wait += stop_time;
    if (does_not_start(cluster, active, node, wait, now)) return "because " + node.name() + " does not start";
  }
  for (const state::Hold& hold : cluster.holds()) {
    if (!holds_operation(hold, active, cluster)) continue;
    const bool waits_for_data = std::ranges::count(kWaitForCopies, hold.rule()) != 0;
    if (waits_for_data && state::is_advancing(cluster, kOrdinaryWait, now)) continue;
    const bool is_stalled =
        waits_for_data && (cluster.transfers().shards().stalled() || cluster.transfers().snapshot().stalled());
    const Duration wait = is_stalled ? kOrdinaryWait : ordinary_wait(cluster, tenant, hold.rule());
    if (blocked_for(cluster, active, hold.rule(), now) < wait) continue;
    return "because " + std::string(model::block_name(hold.rule())) +
           (hold.node().empty() ? "" : " on " + hold.node()) + " blocked it for too long";
  }
  return {};
}

event::Event replaced(const state::Cluster& cluster, const state::Operation& active, const std::string& successor,
                      const model::Request& request, const std::string& why) {
  std::string detail = "replaced by " + successor + " (" + std::string(model::kind_of(request)) + ")";
  if (why.empty()) return finished(active.id(), model::OPERATION_STATUS_CANCELLED, detail);
  detail += ", " + why + ". ";
  return finished(active.id(), model::OPERATION_STATUS_CANCELLED, detail + what_stays(cluster, active, request));
}

}  // namespace esaas::command
