#include "reconcilers/nodes/volumes/kept.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/state/following.h"
#include "core/state/kept.h"
#include "reconcilers/plan/facts/warrants.h"

namespace esaas::reconcile {
namespace {

/// A purged volume whose agent stays away leaves the list. Should it come back, it is found and kept anew.
constexpr Duration kListedWhileAway = std::chrono::days{1};
/// A deletion waits so long for the agents of kept volumes. What comes later is destroyed as an orphan.
constexpr Duration kDeletionWaits = std::chrono::minutes{1};
constexpr Duration kLookAgain = std::chrono::seconds{10};

const LedgerLine* line_of(const View& view, const model::Kept& kept) {
  const auto ledger = view.input().ledger;
  const auto line = std::ranges::find(ledger, kept.name(), &LedgerLine::place);
  return line == ledger.end() ? nullptr : &*line;
}

/// Shards that are missing, or that a closed index hides, may be on the volume.
std::optional<model::Warrant> warrant_to_purge(const View& view, const model::Kept& kept) {
  const std::string why = "Its time is over.";
  if (state::is_released(view.cluster())) return gate::by_request(view.cluster().following().seq(), why);
  if (gate::prove_spare(view.cluster(), view.evidence(), kept.name()) != gate::Doubt::kNone) return std::nullopt;
  return seen_since(view, kept.since_at_us(), why + " The cluster has every primary shard without it.");
}

void reconcile_volume(const View& view, Draft& draft, const model::Kept& kept) {
  const state::Node* node = state::node_assigned_to(view.cluster(), kept.name());
  if (node != nullptr && node->place().volume_id() == kept.name()) return;
  const LedgerLine* line = line_of(view, kept);
  if (line != nullptr && line->status == LedgerStatus::kMissing)
    return draft.act(action::kEndKeeping, kept_ended(kept.name(), line->why));
  const Time until = from_us(kept.until_at_us());
  if (kept.purge_seq() != 0) {
    if (view.now() < until + kListedWhileAway) return draft.check_at(until + kListedWhileAway);
    return draft.act(action::kEndKeeping, kept_ended(kept.name(), "Its agent has not come back."));
  }
  if (node != nullptr || view.cluster().phase() != state::CLUSTER_PHASE_RUNNING) return;
  if (view.now() < until) return draft.check_at(until);
  auto warrant = warrant_to_purge(view, kept);
  if (!warrant) return draft.check_at(view.now() + kLookAgain);
  draft.act(action::kPurgeKept, kept_purged(view.cluster(), kept, std::move(*warrant)));
}

/// It never expires: nothing shows that its documents exist elsewhere.
void reconcile_index(const View& view, Draft& draft, const model::Kept& kept) {
  const state::Cluster& cluster = view.cluster();
  if (state::is_released(cluster))
    return draft.act(action::kEndKeeping, kept_ended(kept.name(), "The cluster is released."));
  if (!cluster.has_following())
    return draft.act(action::kEndKeeping, kept_ended(kept.name(), "The cluster no longer follows, and serves it."));
}

}  // namespace

event::Event volume_kept(model::Place place, Time until, std::string why) {
  place.mutable_resources()->clear_cpus_milli();
  place.mutable_resources()->clear_mem_mib();
  event::Event event;
  model::Kept& kept = *event.mutable_kept_began()->mutable_kept();
  kept.set_name(place.volume_id());
  *kept.mutable_volume() = std::move(place);
  kept.set_why(std::move(why));
  kept.set_until_at_us(to_us(until));
  return event;
}

void keep_place(Draft& draft, const state::Node& node, Time until, bool returns, std::string why) {
  if (draft.has_action(action::kGiveUpLostPlace)) return;  // perhaps this one: the next plan knows
  event::Event event = volume_kept(node.place(), until, std::move(why));
  event.mutable_kept_began()->set_node(node.name());
  event.mutable_kept_began()->set_returns(returns);
  draft.act(action::kKeepVolume, std::move(event));
}

model::Resources size_on_kept_volume(const state::Cluster& cluster, const state::Node& node) {
  model::Resources size = node.resources();
  if (const model::NodeGroup* group = state::find_group(cluster.spec(), node.group())) {
    size.set_cpus_milli(std::min(size.cpus_milli(), group->resources().cpus_milli()));
    size.set_mem_mib(std::min(size.mem_mib(), group->resources().mem_mib()));
  }
  return size;
}

event::Event kept_purged(const state::Cluster& cluster, const model::Kept& kept, model::Warrant warrant) {
  event::Event event;
  event.mutable_kept_purged()->set_name(kept.name());
  if (const state::Node* node = state::node_assigned_to(cluster, kept.name())) {
    event.mutable_kept_purged()->set_node(node->name());
    if (!has_place(*node) && gate::loses_metadata(cluster, *node))
      event.mutable_kept_purged()->set_loses_metadata(true);
  }
  *event.mutable_warrant() = std::move(warrant);
  return event;
}

event::Event kept_ended(const std::string& name, std::string why) {
  event::Event event;
  event.mutable_kept_ended()->set_name(name);
  event.mutable_kept_ended()->set_why(std::move(why));
  return event;
}

std::vector<event::Event> prolonged_after(const event::Event& restore, const state::Cluster& cluster, Time now,
                                          Duration keep_for) {
  std::vector<event::Event> events;
  const std::int64_t until_at_us = to_us(now + keep_for);
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING) return events;
  if (cluster.has_deleted()) {
    if (cluster.deleted().seq() > restore.seq() || cluster.deleted().until_at_us() >= until_at_us) return events;
    events.emplace_back().mutable_cluster_deletion_deferred()->set_keep_s(
        static_cast<std::uint32_t>(std::chrono::ceil<std::chrono::seconds>(keep_for).count()));
    return events;
  }
  for (const model::Kept& kept : cluster.kept().items()) {
    if (!kept.has_volume() || kept.purge_seq() != 0 || kept.since_at_us() > restore.time_at_us() ||
        kept.until_at_us() >= until_at_us)
      continue;
    model::Kept& prolonged = *events.emplace_back().mutable_kept_began()->mutable_kept() = kept;
    prolonged.set_until_at_us(until_at_us);
  }
  return events;
}

void reconcile_kept(const View& view, Draft& draft) {
  for (const model::Kept& kept : view.cluster().kept().items()) {
    (kept.has_volume() ? reconcile_volume : reconcile_index)(view, draft, kept);
  }
}

bool purge_all_kept(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  bool is_done = true;
  for (const model::Kept& kept : cluster.kept().items()) {
    const state::Node* node = state::node_assigned_to(cluster, kept.name());
    if (!kept.has_volume() || (node != nullptr && node->place().volume_id() == kept.name())) continue;
    const Time due = from_us(kept.until_at_us()) + kDeletionWaits;
    if (kept.purge_seq() != 0 && view.now() >= due) continue;
    is_done = false;
    if (kept.purge_seq() != 0) {
      draft.check_at(due);
    } else {
      draft.act(action::kPurgeKept,
                kept_purged(cluster, kept, gate::by_request(cluster.revision(), "The cluster is deleted.")));
    }
  }
  return is_done;
}

}  // namespace esaas::reconcile
