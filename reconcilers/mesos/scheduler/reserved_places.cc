#include "reconcilers/mesos/scheduler/reserved_places.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/base/backoff.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "core/model/task_state.h"
#include "core/state/kept.h"
#include "reconcilers/mesos/scheduler/disk_source.h"
#include "reconcilers/nodes/volumes/adoption.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/nodes/volumes/ledger.h"
#include "store/backup/restore.h"

namespace esaas::mesos {
namespace {

using reconcile::ReservedPart;
using Resources = google::protobuf::RepeatedPtrField<wire::Resource>;

constexpr Duration kEver = std::chrono::years{100};
constexpr Duration kRefusedPauseMax = std::chrono::seconds{1024};

/// Mesos holds the node's task for running, or may say so any moment: what an offer of another agent shows is no proof
/// yet.
bool is_held_for_running(const state::Node& node) {
  switch (node.task().state()) {
    case model::TASK_STATE_INTENDED:
    case model::TASK_STATE_STAGING:
    case model::TASK_STATE_STARTING:
    case model::TASK_STATE_RUNNING:
    case model::TASK_STATE_KILLING: return true;
    default: return false;
  }
}

/// Of the volume `volume_id`; nothing for one of the agent's root disk.
std::optional<model::DiskSource> source_of(const Resources& resources, const std::string& volume_id) {
  for (const auto& resource : resources) {
    if (resource.disk().persistence().id() == volume_id) return to_disk_source(resource.disk().source());
  }
  return std::nullopt;
}

/// Of before installations had names: its id alone does not tell whose it is.
bool is_unnamed(const state::Fleet& head, const ReservedPart& part) {
  const auto id = model::parse_id(part.place);
  return !head.installation().empty() && id && model::installation_of(id->incarnation).empty() &&
         reconcile::origin_of(head, *id) == reconcile::Origin::kThisLog;
}

std::string why_adopted(const state::Node& node) {
  if (!node.has_place()) return "Node " + node.name() + " has no other reservation.";
  return "The other reservation of node " + node.name() + ", " + node.place().volume_id() + ", was never completed.";
}

}  // namespace

const state::Node* ReservedPlaces::owner_of(const ReservedPart& part) const {
  const state::Cluster* cluster = journal_.state().find_cluster(part.cluster);
  if (cluster == nullptr) return nullptr;
  // Not by the label: a volume that was restored is another node's.
  const auto found = std::ranges::find_if(cluster->nodes(), [&](const state::Node& node) {
    return node.has_place() && node.place().volume_id() == part.place;
  });
  return found == cluster->nodes().end() ? nullptr : &*found;
}

bool ReservedPlaces::owns(const ReservedPart& part) const {
  if (owner_of(part) != nullptr) return true;
  return std::ranges::any_of(journal_.state().head.orphan_releases(), [&](const state::OrphanRelease& release) {
    return release.volume_id() == part.place;  // being given back already
  });
}

void ReservedPlaces::follow(const PooledOffer& offer, Time now) {
  for (const ReservedPart& part : offer.view.reserved) {
    const state::Node* node = owner_of(part);
    if (node == nullptr || node->place().agent_id() == offer.view.agent_id || !part.has_volume) continue;
    if (node->place_status() != state::PLACE_STATUS_RESERVED || is_held_for_running(*node)) continue;
    event::Event event;
    auto& payload = *event.mutable_place_moved();
    payload.set_node(node->name());
    payload.set_volume_id(part.place);
    payload.set_agent_id_before(node->place().agent_id());
    payload.set_agent_id(offer.view.agent_id);
    payload.set_hostname(offer.view.hostname);
    payload.set_address(offer.view.address);
    payload.set_agent_port(offer.view.agent_port);
    journal_.append(part.cluster, {std::move(event)}, event::ACTOR_KIND_MESOS, node->place_seq(), now);
  }
}

void ReservedPlaces::adopt_all(const PooledOffer& offer, Time now) {
  for (const ReservedPart& part : offer.view.reserved) {
    const auto source = source_of(offer.wire.resources(), part.place);
    if (!adopt(offer.view, part, source ? &*source : nullptr, now))
      keep(offer.view, part, source ? &*source : nullptr, now);
  }
}

reconcile::OrphanFate ReservedPlaces::fate_of(const ReservedPart& part) const {
  if (owns(part)) return {};
  const state::Cluster* cluster = journal_.state().find_cluster(part.cluster);
  const bool is_kept = cluster != nullptr && state::find_kept(*cluster, part.place) != nullptr;
  // What this log did not make may be all that is left of something: only a person can tell.
  if (!is_kept && (options_.orphans == reconcile::OrphanPolicy::kKeep || !journal_.made(part.place))) return {};
  return reconcile::fate_of(journal_.state(), part, options_.orphans, context_.options.settings.keep_for);
}

void ReservedPlaces::keep(const reconcile::Offer& agent, const ReservedPart& part, const model::DiskSource* source,
                          Time now) {
  if (fate_of(part).kind != reconcile::OrphanFate::kKeep) return;
  model::Place place = reconcile::place_of(agent, part, source).value_or(model::Place());
  place.set_volume_id(part.place);
  place.set_agent_id(agent.agent_id);
  place.set_hostname(agent.hostname);
  place.mutable_resources()->set_disk_mib(static_cast<std::uint32_t>(part.volume_mib));
  if (source != nullptr) *place.mutable_disk_source() = *source;
  const std::string why = "It has no owner: " + reconcile::why_without_owner(journal_.state(), part) + ".";
  journal_.append(part.cluster,
                  {reconcile::volume_kept(std::move(place), now + context_.options.settings.keep_for, why)},
                  event::ACTOR_KIND_CONTROLLER, journal_.cause_of(part.cluster), now);
}

bool ReservedPlaces::adopt(const reconcile::Offer& agent, const ReservedPart& part, const model::DiskSource* source,
                           Time now) {
  if (options_.orphans != reconcile::OrphanPolicy::kAdopt || owns(part)) return false;
  const auto place = reconcile::place_of(agent, part, source);
  const state::Node* node = place ? reconcile::node_that_lacks(journal_.state(), part, *place) : nullptr;
  if (node == nullptr) return false;
  // It may be another installation's, unless this log made it, or was restored and lacks the event.
  const bool may_be_foreign = is_unnamed(journal_.state().head, part) && !journal_.made(part.place);
  if (may_be_foreign && !store::was_restored_within(context_.log, kEver, now).value_or(true)) return false;
  event::Event event;
  auto& payload = *event.mutable_place_adopted();
  payload.set_node(node->name());
  *payload.mutable_place() = *place;
  payload.set_why(why_adopted(*node));
  if (reconcile::origin_of(journal_.state().head, *model::parse_id(part.place)) == reconcile::Origin::kTakenOver)
    payload.set_has_run(true);
  journal_.append(part.cluster, {std::move(event)}, event::ACTOR_KIND_CONTROLLER, journal_.cause_of(part.cluster), now);
  return true;
}

bool ReservedPlaces::release_orphans(const PooledOffer& offer, Time now) {
  std::vector<event::Event> intents;
  std::string cluster;
  for (const ReservedPart& part : offer.view.reserved) {
    const reconcile::OrphanFate fate = fate_of(part);
    if (fate.kind != reconcile::OrphanFate::kRelease && fate.kind != reconcile::OrphanFate::kTrim) continue;
    const auto pause = pauses_.find(part.place);
    if (pause != pauses_.end() && now < pause->second.until) continue;
    const std::uint64_t seq = journal_.next_seq();
    event::Event event;
    auto& payload = *event.mutable_orphan_release_intended();
    payload.set_node(part.node);
    payload.set_volume_id(part.place);
    payload.set_agent_id(offer.view.agent_id);
    payload.set_why(reconcile::why_without_owner(journal_.state(), part));
    if (fate.kind == reconcile::OrphanFate::kTrim) {
      payload.set_keeps_volume(true);
    } else if (part.has_volume) {
      *event.mutable_warrant() = fate.warrant;
      payload.set_destroy_operation(
          model::mesos_operation_id(part.cluster, part.node, "destroy", seq, context_.conditions.incarnation));
    }
    payload.set_unreserve_operation(
        model::mesos_operation_id(part.cluster, part.node, "unreserve", seq, context_.conditions.incarnation));
    event.set_cluster(part.cluster);
    event.set_tenant(model::tenant_of_role(offer.view.role));
    event.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
    intents.push_back(journal_.sequence(std::move(event), now));
    cluster = part.cluster;
  }
  if (intents.empty()) return false;
  journal_.when_durable([this, cluster, intents = std::move(intents), offer] {
    if (context_.conditions.stopped_reason.empty()) use_offer(cluster, {}, intents, offer);
  });
  return true;
}

void ReservedPlaces::note_refused(const std::string& volume_id, std::string why, Time now) {
  // The next offer shows it again at once, and what was refused will be refused again.
  Pause& pause = pauses_[volume_id];
  pause.until = now + doubled(std::chrono::seconds{1}, ++pause.failures, kRefusedPauseMax);
  pause.why = std::move(why);
}

std::string_view ReservedPlaces::refusal_of(const std::string& volume_id) const {
  const auto refused = pauses_.find(volume_id);
  return refused == pauses_.end() ? std::string_view{} : std::string_view(refused->second.why);
}

}  // namespace esaas::mesos
