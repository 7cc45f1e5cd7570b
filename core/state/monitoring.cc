#include "core/state/monitoring.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/events/event.pb.h"

namespace esaas::state {
namespace {

Monitoring* monitoring_of(FleetState& state, const event::Event& event) {
  if (event.cluster().empty()) return state.head.mutable_monitoring();
  const auto cluster = state.clusters.find(event.cluster());
  return cluster == state.clusters.end() ? nullptr : cluster->second.mutable_monitoring();
}

template <typename Item>
void erase_where(google::protobuf::RepeatedPtrField<Item>* items, auto matches) {
  items->erase(std::remove_if(items->begin(), items->end(), matches), items->end());
}

using LossKey = std::tuple<std::string, std::string, std::uint32_t>;
LossKey key_of(const model::LostRange& range) { return {range.group(), range.topic(), range.partition()}; }

std::map<LossKey, model::LostRange> last_losses(const Cluster& cluster) {
  std::map<LossKey, model::LostRange> last;
  for (const model::LostRange& range : cluster.monitoring().losses()) last.emplace(key_of(range), range);
  return last;
}

}  // namespace

const model::Alert* find_alert(const Monitoring& monitoring, std::string_view fingerprint) {
  const auto found = std::ranges::find(monitoring.alerts(), fingerprint, &model::Alert::fingerprint);
  return found == monitoring.alerts().end() ? nullptr : &*found;
}

const model::Silence* find_silence(const Monitoring& monitoring, std::string_view alert, Time now) {
  const auto found = std::ranges::find(monitoring.silences(), alert, &model::Silence::alert);
  return found == monitoring.silences().end() || found->expires_at_us() <= to_us(now) ? nullptr : &*found;
}

const Scaler* find_scaler(const Cluster& cluster, std::string_view group) {
  const auto& scalers = cluster.monitoring().scalers();
  const auto found = std::ranges::find(scalers, group, &Scaler::group);
  return found == scalers.end() ? nullptr : &*found;
}

std::vector<model::LostRange> unlogged_losses(const Cluster& cluster, std::span<const model::LostRange> ranges) {
  std::vector<model::LostRange> unlogged;
  auto last = last_losses(cluster);
  for (model::LostRange range : ranges) {
    model::LostRange& before = last[key_of(range)];
    if (range.found_at_us() <= before.found_at_us()) continue;
    // A range grows while Kafka's retention keeps overtaking the indexer.
    const std::int64_t logged = before.first() + before.count() - range.first();
    if (logged > 0 && logged < range.count()) {
      range.set_first(range.first() + logged);
      range.set_count(range.count() - logged);
    }
    unlogged.push_back(before = std::move(range));
  }
  return unlogged;
}

bool has_open_advice(const Cluster& cluster, const Scaler& scaler) {
  const model::NodeGroup* group = find_group(cluster.spec(), scaler.group());
  return scaler.decision().outcome() == model::SCALING_OUTCOME_ADVISED && group != nullptr &&
         group->count() == scaler.decision().count_before();
}

void apply(FleetState& state, const event::AlertFired& payload, const event::Event& event) {
  Monitoring* monitoring = monitoring_of(state, event);
  if (monitoring == nullptr || find_alert(*monitoring, payload.alert().fingerprint()) != nullptr) return;
  model::Alert& alert = *monitoring->add_alerts() = payload.alert();
  alert.set_seq(event.seq());
}

void apply(FleetState& state, const event::AlertResolved& payload, const event::Event& event) {
  Monitoring* monitoring = monitoring_of(state, event);
  if (monitoring == nullptr) return;
  erase_where(monitoring->mutable_alerts(),
              [&](const model::Alert& alert) { return alert.fingerprint() == payload.fingerprint(); });
}

void apply(FleetState& state, const event::AlertSilenced& payload, const event::Event& event) {
  Monitoring* monitoring = monitoring_of(state, event);
  if (monitoring == nullptr) return;
  erase_where(monitoring->mutable_silences(), [&](const model::Silence& old) {
    return old.alert() == payload.silence().alert() || old.expires_at_us() <= event.time_at_us();
  });
  model::Silence& silence = *monitoring->add_silences() = payload.silence();
  silence.set_by(event.actor().name());
  silence.set_seq(event.seq());
}

void apply(FleetState& state, const event::SilenceEnded& payload, const event::Event& event) {
  Monitoring* monitoring = monitoring_of(state, event);
  if (monitoring == nullptr) return;
  erase_where(monitoring->mutable_silences(),
              [&](const model::Silence& old) { return old.alert() == payload.alert(); });
}

void apply(Cluster& cluster, const event::MessagesLost& payload, const event::Event&) {
  auto last = last_losses(cluster);
  for (const model::LostRange& range : payload.ranges()) last[key_of(range)] = range;
  cluster.mutable_monitoring()->clear_losses();
  for (auto& [key, range] : last) {
    if (find_group(cluster.spec(), range.group()) != nullptr)
      *cluster.mutable_monitoring()->add_losses() = std::move(range);
  }
}

void apply(Cluster& cluster, const event::AutoscalingSet& payload, const event::Event& event) {
  auto* scalers = cluster.mutable_monitoring()->mutable_scalers();
  erase_where(scalers, [&](const Scaler& old) { return old.group() == payload.group(); });
  cluster.set_revision(event.seq());
  if (!payload.has_after()) return;
  Scaler& scaler = *scalers->Add();
  scaler.set_group(payload.group());
  *scaler.mutable_policy() = payload.after();
}

void apply(Cluster& cluster, const event::ScalingDecided& payload, const event::Event& event) {
  for (Scaler& scaler : *cluster.mutable_monitoring()->mutable_scalers()) {
    if (scaler.group() != payload.group()) continue;
    *scaler.mutable_decision() = payload;
    scaler.set_decision_seq(event.seq());
    scaler.set_decided_at_us(event.time_at_us());
  }
}

}  // namespace esaas::state
