#include "core/gate/node_steps.h"

#include <algorithm>
#include <set>

#include "core/model/capabilities.h"
#include "core/model/ids.h"
#include "core/state/fleet_state.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "core/state/node_phase.h"

namespace esaas::gate {
namespace {

using model::ShardCopy;
using model::ShardState;
using state::Node;

/// A node that has run for so long without joining may lack the node that waits for it.
constexpr Duration kTimeToJoin = std::chrono::minutes{1};

bool has_role(const state::Cluster& cluster, const Node& node, bool (*role)(const model::NodeGroup&)) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && role(*group);
}

bool is_running(const Node& node) { return node.task().state() == model::TASK_STATE_RUNNING; }
bool is_drained(const Node& node) { return node.removing() && node.drain() == state::DRAIN_STATUS_FINISHED; }

/// The state is no older than the last join in the log, and lists no process that has ended since.
bool is_current(const state::Cluster& cluster, const Evidence& evidence, std::string_view volume_id) {
  if (evidence.members.empty() || evidence.state_version < cluster.joined_state_version()) return false;
  const model::Kept* kept = state::find_kept(cluster, volume_id);
  if (kept != nullptr && to_us(evidence.asked_at) < kept->since_at_us()) return false;
  return std::ranges::all_of(cluster.nodes(), [&](const Node& node) {
    const bool is_listed = evidence.members.contains(node.name());
    if (node.place().volume_id() != volume_id) return !is_listed || state::may_run(node);
    // It may have joined unseen, which no version in the log shows.
    return !is_listed && to_us(evidence.asked_at) > node.task().state_since_at_us();
  });
}

/// A volume that a person has declared lost is exempt.
bool is_older_than_metadata(const state::Cluster& cluster, std::string_view volume_id) {
  if (!cluster.has_metadata_lost_seq() || std::ranges::count(cluster.nodes(), volume_id, &Node::lost_volume_id) > 0)
    return false;
  const auto id = model::parse_id(volume_id);
  return !id || id->seq < cluster.metadata_lost_seq();
}

bool has_replicated_shard_without_primary(const Evidence& evidence) {
  std::set<std::string_view> red;
  for (const ShardCopy& copy : evidence.shards) {
    if (copy.primary && copy.state == ShardState::kUnassigned) red.insert(copy.index);
  }
  return std::ranges::any_of(evidence.shards,
                             [&](const ShardCopy& copy) { return !copy.primary && red.contains(copy.index); });
}

/// Before 7, the last but one master can stop only under a quorum of one.
bool allows_two_masters(const state::Cluster& cluster, std::uint32_t quorum) {
  std::uint32_t masters = 0;
  bool one_is_ready_to_stop = false;
  for (const Node& node : cluster.nodes()) {
    if (!state::may_run(node) || !has_role(cluster, node, state::is_master_eligible)) continue;
    ++masters;
    one_is_ready_to_stop |= has_role(cluster, node, state::holds_data) ? is_drained(node) : node.removing();
  }
  return 2 * quorum <= masters && !(masters == 2 && one_is_ready_to_stop);
}

bool lacks_proof(const state::Cluster& cluster, const Evidence& evidence, const event::Event& event) {
  if (event.warrant().ground() != model::GROUND_EVIDENCE) return false;
  if (event.has_kept_purged()) return prove_spare(cluster, evidence, event.kept_purged().name()) != Doubt::kNone;
  if (event.has_place_release_intended())
    return prove_spare(cluster, evidence, event.place_release_intended().volume_id()) != Doubt::kNone;
  const Node* node = state::find_node(cluster, event.place_failed().node());
  if (node == nullptr) return false;
  const Doubt doubt = prove_spare(cluster, evidence, node->place().volume_id());
  if (!has_role(cluster, *node, state::holds_data)) return doubt == Doubt::kOutdated;
  return doubt != Doubt::kNone && doubt != Doubt::kHolderIsSilent;
}

bool keeps_a_volume(const Node& node) {
  return !node.declared_lost() && (state::has_place(node) || node.has_kept_volume());
}

}  // namespace

Doubt prove_spare(const state::Cluster& cluster, const Evidence& evidence, std::string_view volume_id) {
  if (!is_current(cluster, evidence, volume_id)) return Doubt::kOutdated;
  std::set<std::string_view> holders;
  for (const ShardCopy& copy : evidence.shards) {
    if (!copy.primary) continue;
    if (copy.state != ShardState::kStarted && copy.state != ShardState::kRelocating) return Doubt::kPrimaryIsMissing;
    holders.insert(copy.node);
  }
  bool have_all_answered = true;
  for (const Node& node : cluster.nodes()) {
    const auto member = evidence.members.find(node.name());
    if (member == evidence.members.end() || !is_running(node) || !node.task().joined()) continue;
    if (!node.start_id().empty() && node.start_id() != member->second.start_id) continue;
    if (holders.erase(node.name()) != 0) have_all_answered &= member->second.has_answered;
  }
  if (!holders.empty()) return Doubt::kOutdated;
  if (is_older_than_metadata(cluster, volume_id)) return Doubt::kMetadataIsNewer;
  if (evidence.hides_closed_indices) return Doubt::kClosedIndex;
  return have_all_answered ? Doubt::kNone : Doubt::kHolderIsSilent;
}

bool loses_most_masters(const state::Cluster& cluster, const Node& node) {
  if (!node.ever_joined() || !has_role(cluster, node, state::is_master_eligible)) return false;
  int masters = 1;
  int intact = 0;
  for (const Node& other : cluster.nodes()) {
    if (&other == &node || !other.ever_joined() || !has_role(cluster, other, state::is_master_eligible)) continue;
    if (other.removing() && !state::may_run(other)) continue;
    ++masters;
    if (keeps_a_volume(other) && (other.lost_volume_id().empty() || state::is_joined(other))) ++intact;
  }
  return 2 * intact < masters;
}

bool loses_metadata(const state::Cluster& cluster, const Node& node) {
  return loses_most_masters(cluster, node) && std::ranges::any_of(cluster.nodes(), [&](const Node& other) {
           return &other != &node && keeps_a_volume(other) && has_role(cluster, other, state::holds_data);
         });
}

/// A drain by Mesos comes without warning and may last for days. A drained node may have files of shards that moved on.
const Node* find_newer_node(const state::Cluster& cluster, const Evidence& evidence, const Node& node, Time now) {
  if (!can::kPromoteStaleCopies.contains(cluster.spec().version()) || !has_role(cluster, node, state::holds_data))
    return nullptr;
  if (!is_drained(node) && !state::was_ended_by_drain(node)) return nullptr;
  const bool is_needed = evidence.has_no_master || (!is_drained(node) && evidence.is_not_recovered);
  const bool is_harmless =
      is_current(cluster, evidence, node.place().volume_id()) && !has_replicated_shard_without_primary(evidence);
  const auto newer = std::ranges::find_if(cluster.nodes(), [&](const Node& other) {
    if (!has_role(cluster, other, state::holds_data) || !other.ever_joined() || is_drained(other)) return false;
    if (!state::is_reserved(other) || state::is_given_up(other)) return false;
    const Time since = from_us(other.task().state_since_at_us());
    if (is_harmless && evidence.asked_at > since) return false;
    if (other.task().state() == model::TASK_STATE_KILLING) return true;
    if (!is_drained(node) && since <= from_us(node.task().state_since_at_us())) return false;
    return !is_running(other) || (!other.task().joined() && (!is_needed || now < since + kTimeToJoin));
  });
  return newer == cluster.nodes().end() ? nullptr : &*newer;
}

Result<void> check_step(const state::Cluster& cluster, const Evidence& evidence, const event::Event& event, Time now) {
  const auto refuse = [](std::string why) { return fail(ErrorCode::kInternal, std::move(why), "", "warrant"); };
  const auto [transition, node] = state::step_of(cluster, event);
  if (node != nullptr && std::ranges::count(transition->from, state::phase_of(*node)) == 0)
    return refuse("the node's phase does not allow it");
  if (lacks_proof(cluster, evidence, event)) return refuse("the volume is not proven spare");
  if (event.has_task_launch_intended() && node != nullptr && find_newer_node(cluster, evidence, *node, now) != nullptr)
    return refuse("another node may have newer writes");
  if (event.has_minimum_master_nodes_intended() &&
      allows_two_masters(cluster, event.minimum_master_nodes_intended().value()))
    return refuse("two masters could be elected");
  return {};
}

}  // namespace esaas::gate
