#include "core/commands/operation_queue.h"

#include <algorithm>
#include <set>

#include <google/protobuf/util/message_differencer.h>
#include <iterator>
#include "core/commands/admission.h"
#include "core/commands/begin.h"
#include "core/commands/cancel.h"
#include "core/commands/cluster_security.h"
#include "core/commands/companions.h"
#include "core/commands/copies.h"
#include "core/commands/corrections.h"
#include "core/commands/kinds.h"
#include "core/commands/outside.h"
#include "core/commands/second_chance.h"
#include "core/events/event.pb.h"
#include "core/model/request.h"

namespace esaas::command {
namespace {

/// The one that changes topology now; null: none does.
const state::Operation* active_of(const state::FleetState& state, const state::Cluster& cluster) {
  return cluster.active_operation().empty() ? nullptr : state.find_operation(cluster.active_operation());
}

/// What takes back the active operation, or corrects it, takes its place: behind it, it would wait for what it is to
/// end.
bool takes_place_of(const state::Cluster& cluster, const state::Operation& active, const model::Request& request) {
  if (model::runs_alongside(request)) return false;
  if (request.has_undelete()) return true;
  if (model::may_add_masters(request) && joining_master(cluster) != nullptr) return false;
  // The group that takes over may be in the queue.
  if (request.scale().remove() && request.undoes().empty() && !cluster.queued_operations().empty()) return false;
  return request.undoes() == active.id() || !why_corrects(active, request).empty();
}

/// The end of the operation whose place the request takes.
event::Event end_of(const state::Cluster& cluster, const state::Operation& active, const std::string& operation_id,
                    const model::Request& request, const std::string& why_stuck) {
  if (request.undoes() == active.id()) {
    return finished(active.id(), model::OPERATION_STATUS_CANCELLED, "undone by " + operation_id);
  }
  const std::string why = why_corrects(active, request);
  return replaced(cluster, active, operation_id, request, why.empty() ? why_stuck : why);
}

Result<Events> begin_kind(const state::Cluster& cluster, const std::string& operation_id,
                          const model::Request& request) {
  const auto kind = find_kind(request);
  if (kind && kind->begin != nullptr) return kind->begin(cluster, operation_id, request);
  return fail(ErrorCode::kInvalidArgument, "the request does not specify an operation kind", "request", "required");
}

/// Of a rehearsal only what refuses it counts. A confirmation is for what cannot be taken back.
Result<Events> begin_rehearsal(const state::Cluster& cluster, const std::string& operation_id, model::Request request) {
  if (request.has_upgrade()) request.mutable_upgrade()->set_confirm(cluster.name());
  ESAAS_CHECK(begin_kind(cluster, operation_id, request));
  return Events{started(operation_id)};
}

/// Null unless both update the same companion.
const model::NodeGroup* companion_before(const state::Operation& active, const model::Request& request) {
  const std::string& name = request.set_companion().name();
  // What an undo has found is what it was meant to remove.
  if (!request.has_set_companion() || !request.undoes().empty() || !active.request().undoes().empty() ||
      active.request().set_companion().name() != name)
    return nullptr;
  const model::NodeGroup* group = state::find_group(active.spec_before(), name);
  return group != nullptr && group->count() != 0 ? group : nullptr;
}

/// `active` is the operation whose place this one takes; null: nobody has it.
Result<Events> begin_in_place_of(const state::Operation* active, const state::Cluster& cluster,
                                 const std::string& operation_id, const model::Request& request,
                                 const std::string& why_stuck) {
  if (model::is_rehearsal_only(request)) return begin_rehearsal(cluster, operation_id, request);
  ESAAS_TRY(Events events, begin_kind(cluster, operation_id, request));
  if (const model::NodeGroup* former = active == nullptr ? nullptr : companion_before(*active, request))
    events = begin_correction(cluster, operation_id, request.set_companion(), *former);
  if (active != nullptr && request.delete_().keep_s() > 0) {
    // An undelete has to start the nodes, and nobody would take the change back then.
    const Events back = configuration_back(cluster, *active);
    events.insert(events.begin(), back.begin(), back.end());
  }
  // A delete ends all the others by itself.
  if (active == nullptr || request.has_delete_() || model::runs_alongside(request)) return events;
  events.insert(events.begin(), end_of(cluster, *active, operation_id, request, why_stuck));
  return events;
}

/// The later request sets everything that the earlier one does.
bool overwrites(const model::Request& later, const model::Request& earlier) {
  const auto things = model::things_of(earlier);
  const auto later_things = model::things_of(later);
  if (things.empty() ||
      !std::ranges::all_of(things, [&](const auto& thing) { return std::ranges::contains(later_things, thing); }))
    return false;
  if (earlier.has_scale() || earlier.has_configure() || earlier.kind_case() != later.kind_case()) return true;
  // A size may be given in part.
  model::Request both = earlier;
  if (both.has_resize()) both.mutable_resize()->clear_placement();
  both.MergeFrom(later);
  return google::protobuf::util::MessageDifferencer::Equals(both, later);
}

/// A correction overtakes the queue. An earlier request for the same thing would run after it, and undo it.
Events end_overwritten(const state::FleetState& state, const state::Cluster& cluster, const std::string& operation_id,
                       const model::Request& request) {
  Events events;
  if (model::runs_alongside(request) || !request.undoes().empty()) return events;
  for (const std::string& id : cluster.queued_operations()) {
    if (id == operation_id) break;
    const state::Operation* queued = state.find_operation(id);
    if (queued != nullptr && overwrites(request, queued->request()))
      events.push_back(replaced(cluster, *queued, operation_id, request, ""));
  }
  return events;
}

Result<void> check_still_fits(const state::FleetState& state, const state::Cluster& cluster,
                              const model::Request& request) {
  ESAAS_CHECK(check_keeping(cluster, request));
  ESAAS_CHECK(check_following(state, cluster, request));
  ESAAS_CHECK(check_security(cluster, request));
  ESAAS_CHECK(check_outside(cluster, request));
  return admit(state, &cluster, request);
}

/// What the controller does for an operation that was queued.
void attribute(Events& events, const state::Cluster& cluster, const state::Operation& operation, Time now) {
  for (event::Event& event : events) {
    event.set_operation_id(event.has_operation_finished() ? event.operation_finished().id() : operation.id());
    event.set_cluster(cluster.name());
    event.set_tenant(cluster.tenant());
    event.set_cause_seq(operation.requested_seq());
    event.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
    event.set_time_at_us(to_us(now));
  }
}

/// A repeated request finds its work done by the first. A second Kibana has that rule whatever its version and size.
event::Event not_begun(const std::string& id, const model::Request& request, const Error& why) {
  const bool is_done = why.rule == "changes_something" && !request.has_install_kibana();
  return finished(id, is_done ? model::OPERATION_STATUS_SUCCEEDED : model::OPERATION_STATUS_FAILED, why.detail);
}

}  // namespace

Result<Events> begin_operation(const state::FleetState& state, const state::Cluster* cluster,
                               const std::string& operation_id, const model::Request& request) {
  if (request.has_create()) return begin_create(operation_id, request.create());
  if (cluster == nullptr) return fail(ErrorCode::kNotFound, "the cluster is gone");
  ESAAS_TRY(Events begun, begin_in_place_of(active_of(state, *cluster), *cluster, operation_id, request, ""));
  Events events = end_overwritten(state, *cluster, operation_id, request);
  std::ranges::move(begun, std::back_inserter(events));
  return events;
}

Result<Events> begin_operation(const state::Cluster* cluster, const std::string& operation_id,
                               const model::Request& request) {
  state::FleetState state;
  if (cluster != nullptr) state.operations[cluster->active_operation()].set_id(cluster->active_operation());
  return begin_operation(state, cluster, operation_id, request);
}

model::Request::KindCase lane_of(const model::Request& request) {
  if (request.has_remove_user()) return model::Request::kSetUser;
  if (request.has_close_indices()) return model::Request::kOpenIndices;
  return request.kind_case();
}

std::string why_waits(const state::FleetState& state, const state::Cluster& cluster, const model::Request& request) {
  if (waits_for_rescue(cluster, request)) return "the writes that the switch lost are rescued first";
  if (request.has_delete_() || request.switch_over().force()) return {};
  if (!model::runs_alongside(request)) {
    if (cluster.active_operation().empty()) return {};
    const state::Operation* active = active_of(state, cluster);
    if (active != nullptr && takes_place_of(cluster, *active, request)) return {};
    const std::string kind = active == nullptr ? "" : " (" + std::string(model::kind_of(active->request())) + ")";
    return cluster.active_operation() + kind + " is in progress: this one starts when it ends or gets stuck";
  }
  const auto is_in_the_lane = [&](const std::string& id) {
    const state::Operation* other = state.find_operation(id);
    return other != nullptr && lane_of(other->request()) == lane_of(request) && model::runs_alongside(other->request());
  };
  for (const auto& ids : {cluster.side_operations(), cluster.queued_operations()}) {
    const auto found = std::ranges::find_if(ids, is_in_the_lane);
    if (found != ids.end()) return *found + " is of the same kind and comes first";
  }
  return {};
}

bool must_wait(const state::FleetState& state, const state::Cluster& cluster, const model::Request& request) {
  return !why_waits(state, cluster, request).empty();
}

Events start_next_operation(const state::FleetState& state, const state::Cluster& cluster, const Context& context) {
  Events events;
  const auto& queued = cluster.queued_operations();
  if (queued.empty()) return events;
  std::set<int> running;
  for (const std::string& id : cluster.side_operations()) {
    if (const auto* operation = state.find_operation(id)) running.insert(lane_of(operation->request()));
  }
  const state::Operation* active = active_of(state, cluster);
  std::string stuck = active == nullptr ? std::string{} : why_stuck(state, cluster, *active, context.now);
  const auto why_gives_way = [&](const model::Request& request) {
    if (!stuck.empty() || active == nullptr || joining_master(cluster) != nullptr) return stuck;
    if (request.has_restore_kept()) return why_brings_data_back(cluster, *active, request);
    if (request.has_restart()) return why_repairs_task(cluster, *active, request);
    return why_makes_room(cluster, *active, request, context.now);
  };
  const auto may_start = [&](const state::Cluster& seen, const state::Operation* operation) {
    if (operation == nullptr) return false;
    if (waits_for_rescue(seen, operation->request())) return false;
    if (operation->request().has_delete_()) return true;
    if (model::runs_alongside(operation->request())) return !running.contains(lane_of(operation->request()));
    if (seen.active_operation().empty()) return true;
    return !why_gives_way(operation->request()).empty() && seen.active_operation() == active->id();
  };
  const auto may_start_now = [&](const std::string& id) { return may_start(cluster, state.find_operation(id)); };
  if (std::ranges::none_of(queued, may_start_now)) return events;  // the usual case, without a copy

  // One that starts changes what those behind it find.
  state::FleetState after;
  after.head = state.head;
  if (active != nullptr) after.operations.emplace(active->id(), *active);
  const state::Cluster& now = after.clusters.emplace(cluster.name(), cluster).first->second;
  for (const std::string& id : queued) {
    const state::Operation* operation = state.find_operation(id);
    if (operation != nullptr) after.operations.emplace(id, *operation);
    if (!may_start(now, operation)) continue;
    const model::Request& request = operation->request();
    const Result<void> admitted = check_still_fits(state, cluster, request);
    auto begun = admitted ? begin_in_place_of(active_of(after, now), now, id, request, why_gives_way(request))
                          : std::unexpected(admitted.error());
    // What does not fit beside what the stuck one has changed may fit when that is over.
    if (!begun && !model::runs_alongside(request) && !request.has_delete_() && !now.active_operation().empty()) {
      // The same request would be refused now. Unseen in the queue, it would keep its owner from asking for less.
      if (stuck.empty() || begun.error().rule != "tenant_quota") continue;
      begun.error().detail += ". It waited behind " + active->id() + ", which is stuck " + stuck;
    }
    const bool ends_the_others = begun && request.has_delete_();
    Events more = begun ? std::move(*begun) : Events{not_begun(id, request, begun.error())};
    if (begun && model::runs_alongside(request)) running.insert(lane_of(request));
    if (begun) {
      const Events ended = end_overwritten(after, now, id, request);
      more.insert(more.begin(), ended.begin(), ended.end());
    }
    attribute(more, cluster, *operation, context.now);
    for (event::Event& event : more) {
      event::Event folded = event;
      folded.set_seq(after.seq() + 1);
      state::evolve(after, folded);
      events.push_back(std::move(event));
    }
    if (ends_the_others) break;
  }
  return events;
}

}  // namespace esaas::command
