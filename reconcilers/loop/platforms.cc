#include "reconcilers/loop/platforms.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/state/outside.h"
#include "core/state/platforms.h"
#include "reconcilers/loop/intent_parts.h"

namespace esaas::loop {
namespace {

using reconcile::Ledger;

constexpr std::string_view kNotConfigured =
    "A platform of the cluster is missing from the controller's configuration. Nothing is done there.";

/// All but its lines.
void add_sums(Ledger& sum, const Ledger& one) {
  sum.asked_at = sum.asked_at == Time{} ? one.asked_at : std::min(sum.asked_at, one.asked_at);
  sum.seq = std::max(sum.seq, one.seq);
  reconcile::add(sum.ours, one.ours);
  reconcile::add(sum.theirs, one.theirs);
  sum.imbalances += one.imbalances;
  for (const auto& [status, count] : one.by_status) {
    const auto known = std::ranges::find(sum.by_status, status, [](const auto& entry) { return entry.first; });
    (known == sum.by_status.end() ? sum.by_status.emplace_back(status, 0) : *known).second += count;
  }
  if (one.stock == nullptr) return;
  auto stock = std::make_shared<reconcile::Stock>(*one.stock);
  if (sum.stock != nullptr) {
    stock->asked_at = std::min(stock->asked_at, sum.stock->asked_at);
    stock->agents.insert(stock->agents.begin(), sum.stock->agents.begin(), sum.stock->agents.end());
  }
  sum.stock = std::move(stock);
}

/// By node: the platform of what the intents ask for it.
std::map<std::string, std::string, std::less<>> platforms_by_node(const state::Cluster& cluster,
                                                                  const std::vector<event::Event>& intents) {
  std::map<std::string, std::string, std::less<>> platforms;
  for (const event::Event& intent : intents) {
    const std::string_view name = node_of_intent(intent);
    const state::Node* node = state::find_node(cluster, name);
    const std::string* agent_id = node == nullptr ? nullptr : &node->place().agent_id();
    if (intent.has_place_intended()) agent_id = &intent.place_intended().place().agent_id();
    if (intent.has_rehearsal_intended()) agent_id = &intent.rehearsal_intended().place().agent_id();
    if (intent.has_task_kill_intended() && node != nullptr) agent_id = &node->task().agent_id();
    if (agent_id != nullptr) platforms.try_emplace(std::string(name), model::platform_of_agent(*agent_id));
  }
  return platforms;
}

}  // namespace

Platforms::Platforms(PlatformContext context, const PlatformMakers& makers) : context_(std::move(context)) {
  for (const auto& [name, make] : makers) all_.emplace(name, make(context_));
  mesos_ = find(model::kMesos);
}

Platform* Platforms::find(std::string_view name) const {
  const auto found = all_.find(name);
  return found == all_.end() ? nullptr : found->second.get();
}

void Platforms::begin(Time away_since, Time now) {
  for (const auto& [name, platform] : all_) platform->begin(away_since, now);
}

void Platforms::connect() {
  for (const auto& [name, platform] : all_) platform->connect();
}

void Platforms::before_plans(Time now) {
  lines_.clear();
  if (mesos_ == nullptr) apply_quotas(now);
  for (const auto& [name, platform] : all_) platform->before_plans(now);
}

void Platforms::after_plans(Time now) {
  for (const auto& [name, platform] : all_) platform->after_plans(now);
}

/// Only a Mesos master can refuse a quota. The others follow the one that is in force.
void Platforms::apply_quotas(Time now) {
  std::vector<event::Event> events;
  for (const state::Tenant& tenant : context_.journal.state().head.tenants()) {
    if (!tenant.has_quota_intended()) continue;
    event::Event& event = events.emplace_back();
    event.mutable_tenant_quota_applied()->set_name(tenant.name());
    *event.mutable_tenant_quota_applied()->mutable_quota() = tenant.quota_intended();
    event.set_tenant(tenant.name());
    event.set_cause_seq(tenant.quota_seq());
  }
  for (event::Event& event : events) context_.journal.append_fleet(std::move(event), event::ACTOR_KIND_CONTROLLER, now);
}

std::optional<Time> Platforms::next() const {
  std::optional<Time> first;
  for (const auto& [name, platform] : all_) first = earliest({first, platform->next()});
  return first;
}

Platform* Platforms::sole_platform_of(const state::Cluster& cluster) const {
  const auto names = state::platforms_of(cluster);
  return names.size() == 1 && !state::has_outside_nodes(cluster) ? find(*names.begin()) : nullptr;
}

Capacity Platforms::capacity_for(const state::Cluster& cluster) const {
  if (const Platform* sole = sole_platform_of(cluster)) return sole->capacity_for(cluster);
  Capacity sum;
  // Whoever has borrowed the lines since the last input keeps them.
  const auto [lines, is_new] = lines_.try_emplace(cluster.name());
  for (const std::string_view name : state::platforms_of(cluster)) {
    const Platform* platform = find(name);
    const Capacity one = platform == nullptr ? Capacity{.problem = kNotConfigured} : platform->capacity_for(cluster);
    if (is_new) lines->second.insert(lines->second.end(), one.ledger.begin(), one.ledger.end());
    if (!one.refusal.empty()) sum.refusal = one.refusal;
    if (!one.problem.empty()) sum.problem = one.problem;
    if (one.claims != nullptr) sum.claims = one.claims;
  }
  sum.ledger = lines->second;
  return sum;
}

const reconcile::OfferSet* Platforms::offers_for(const state::Cluster& cluster) const {
  const bool is_there = mesos_ != nullptr && state::platforms_of(cluster).contains(model::kMesos);
  return is_there ? mesos_->offers_for(cluster) : nullptr;
}

void Platforms::add_readiness(const state::Cluster& cluster, reconcile::Readiness& ready) const {
  for (const std::string_view name : state::platforms_of(cluster)) {
    if (const Platform* platform = find(name)) platform->add_readiness(cluster, ready);
  }
}

void Platforms::vet(const state::Cluster& cluster, std::function<void(Refusals)> answer) {
  Platform* platform = find(model::platform_of(cluster.spec()));
  platform == nullptr ? answer({}) : platform->vet(cluster, std::move(answer));
}

Platform::Effect Platforms::prepare(const std::string& name, const std::vector<event::Event>& intents) {
  const state::Cluster* cluster = context_.journal.state().find_cluster(name);
  if (cluster == nullptr) return [](const model::Place&, const std::vector<event::Event>&) {};
  if (Platform* sole = sole_platform_of(*cluster)) return sole->prepare(name, intents);
  const auto share_of = [by_node = platforms_by_node(*cluster, intents)](std::string_view platform,
                                                                         std::vector<event::Event> all) {
    std::erase_if(all, [&](const event::Event& intent) {
      const auto owner = by_node.find(node_of_intent(intent));
      return owner != by_node.end() && owner->second != platform;
    });
    return all;
  };
  std::vector<std::pair<std::string, Effect>> effects;
  for (const std::string_view platform : state::platforms_of(*cluster)) {
    if (find(platform) != nullptr)
      effects.emplace_back(platform, find(platform)->prepare(name, share_of(platform, intents)));
  }
  return [share_of, effects = std::move(effects)](const model::Place& place, const std::vector<event::Event>& durable) {
    for (const auto& [platform, effect] : effects) effect(place, share_of(platform, durable));
  };
}

void Platforms::planned(const std::string& name, const reconcile::OfferSet& seen, Time now) {
  const state::Cluster* cluster = context_.journal.state().find_cluster(name);
  for (const auto& [platform_name, platform] : all_) {
    // Mesos would keep offers coming for a cluster that waits elsewhere.
    if (platform.get() == mesos_ && cluster != nullptr && !state::platforms_of(*cluster).contains(platform_name)) {
      platform->forget(name);
    } else {
      platform->planned(name, seen, now);
    }
  }
}

void Platforms::forget(const std::string& cluster) {
  for (const auto& [name, platform] : all_) platform->forget(cluster);
}

void Platforms::tenants_changed(Time now) {
  for (const auto& [name, platform] : all_) platform->tenants_changed(now);
}

Result<void> Platforms::check(const command::Command& command, const std::vector<event::Event>& events) const {
  if (events.empty()) return {};
  const Platform* platform = find(model::platform_of_agent(events.front().node_declared_lost().agent_id()));
  return platform == nullptr ? Result<void>() : platform->check(command, events);
}

void Platforms::compare(std::function<void(Result<Ledger>)> answer, Time now) {
  struct Gathering {
    std::size_t awaited;
    std::function<void(Result<Ledger>)> answer;
    std::optional<Result<Ledger>> sum = {};
  };
  const auto gathering = std::make_shared<Gathering>(Gathering{all_.size(), std::move(answer)});
  const auto take = [gathering](Result<Ledger> one) {
    std::optional<Result<Ledger>>& sum = gathering->sum;
    if (!sum || !*sum) {
      sum = std::move(one);
    } else if (one) {
      add_sums(**sum, *one);
      std::ranges::move(one->lines, std::back_inserter((*sum)->lines));
      std::ranges::stable_sort((*sum)->lines, {}, &reconcile::LedgerLine::cluster);
    }
    if (--gathering->awaited == 0) gathering->answer(std::move(*sum));
  };
  for (const auto& [name, platform] : all_) platform->compare(take, now);
}

PlatformStatus Platforms::status() const {
  if (all_.size() == 1) return all_.begin()->second->status();
  bool is_connected = false;
  std::optional<Time> use_known_until;
  std::vector<Time> asked_at;
  for (const auto& [name, platform] : all_) {
    const PlatformStatus one = platform->status();
    is_connected = is_connected || (one.connected && (mesos_ == nullptr || platform.get() == mesos_));
    use_known_until = earliest({use_known_until, one.use_known_until});
    asked_at.push_back(one.ledger.asked_at);
  }
  if (asked_at != summed_at_) {
    summed_at_ = std::move(asked_at);
    sums_ = {};
    for (const auto& [name, platform] : all_) {
      if (const Ledger& one = platform->status().ledger; one.asked_at != Time{}) add_sums(sums_, one);
    }
  }
  return {is_connected, use_known_until, sums_};
}

}  // namespace esaas::loop
