#include "reconcilers/loop/parts/journal.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "reconcilers/loop/attribution.h"

namespace esaas::loop {

Journal::Journal(state::FleetState state, const store::EventLog& log, store::LogWriter& writer,
                 PublishedState& published, Ports& ports, Changed changed)
    : log_(log), sequencer_(std::move(state), writer, published, ports), changed_(std::move(changed)) {}

void Journal::append_fleet(event::Event event, event::ActorKind actor, Time now) {
  event.mutable_actor()->set_kind(actor);
  sequencer_.sequence(std::move(event), now);
}

void Journal::attribute(event::Event& event, const state::Cluster& cluster, event::ActorKind actor,
                        std::uint64_t cause_seq) const {
  // A switch changes several clusters of one tenant at once.
  if (event.cluster().empty()) event.set_cluster(cluster.name());
  event.set_tenant(cluster.tenant());
  if (event.operation_id().empty() && !is_of_a_policy(event)) event.set_operation_id(cluster.active_operation());
  event.mutable_actor()->set_kind(actor);
  if (event.cause_seq() != 0) return;
  const bool is_of_another = !event.operation_id().empty() && event.operation_id() != cluster.active_operation();
  const state::Operation* operation = is_of_another ? state().find_operation(event.operation_id()) : nullptr;
  event.set_cause_seq(operation != nullptr ? operation->started_seq() : cause_seq);
}

void Journal::append(const std::string& cluster_name, std::vector<event::Event> events, event::ActorKind actor,
                     std::uint64_t cause_seq, Time now) {
  if (events.empty()) return;
  const state::Cluster* cluster = state().find_cluster(cluster_name);
  if (cluster == nullptr) return;
  // All before the first is folded: one of them may end the operation, or the cluster.
  for (event::Event& event : events) attribute(event, *cluster, actor, cause_seq);
  for (event::Event& event : events) sequencer_.sequence(std::move(event), now);
  changed_(cluster_name, now);
}

/// What the controller does on its own is caused by what is wanted: the start of the active operation, else the last
/// change of the cluster's desired state.
std::uint64_t Journal::cause_of(const std::string& name) const {
  const state::Cluster* cluster = state().find_cluster(name);
  if (cluster == nullptr) return 0;
  const state::Operation* operation = state().find_operation(cluster->active_operation());
  return operation != nullptr ? operation->started_seq() : cluster->revision();
}

bool Journal::made(const std::string& id) const {
  const auto parsed = model::parse_id(id);
  if (!parsed || parsed->seq == 0 || parsed->seq > durable_seq()) return false;
  auto cursor = log_.read(parsed->seq);
  if (!cursor) return false;
  const auto event = (*cursor)->next();
  if (!event || *event == nullptr) return false;
  return (*event)->task_launch_intended().task_id() == id || (*event)->place_intended().place().volume_id() == id;
}

std::uint64_t Journal::restored_seq() const {
  const auto found =
      log_.read_index({.kind = store::IndexKind::kBook, .value = "restore", .newest_first = true, .limit = 1});
  return found && !found->empty() ? found->front() : 0;
}

std::optional<event::Event> Journal::restore() const {
  const std::uint64_t seq = restored_seq();
  if (seq == 0) return std::nullopt;
  auto event = log_.read_one(seq);
  return event ? std::optional(std::move(*event)) : std::nullopt;
}

const event::Event& Journal::sequence(event::Event event, Time now) {
  return sequencer_.sequence(std::move(event), now);
}

}  // namespace esaas::loop
