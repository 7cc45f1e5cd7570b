#include "reconcilers/fleet/campaigns/forecast.h"

#include <algorithm>
#include <map>
#include <queue>
#include <set>
#include <unordered_map>

#include "core/state/node_facts.h"
#include "core/state/timetable.h"
#include "reconcilers/fleet/campaigns/ground.h"
#include "reconcilers/fleet/campaigns/sizes.h"

namespace esaas::campaigns {
namespace {

/// What nobody knows: how long the operator takes for a machine whose nodes have moved.
constexpr Duration kServiceTakes = std::chrono::minutes{10};

/// Something of which only so many steps may have a share at once, and when each share is free again.
class Shares {
 public:
  using Claims = std::vector<std::pair<std::string_view, std::uint32_t>>;

  [[nodiscard]] Time free_at(const Claims& claims, Time from) const {
    for (const auto& [name, most] : claims) {
      const auto found = ends_.find(name);
      if (found != ends_.end() && found->second.size() >= most) from = std::max(from, *found->second.begin());
    }
    return from;
  }
  void take(const Claims& claims, Time until) {
    for (const auto& [name, most] : claims) {
      std::multiset<Time>& ends = ends_[name];
      if (ends.size() >= most) ends.erase(ends.begin());
      ends.insert(until);
    }
  }

 private:
  std::unordered_map<std::string_view, std::multiset<Time>> ends_;
};

Shares::Claims claims_of(const model::CampaignPlan& plan, const Slot& slot) {
  Shares::Claims claims;
  for (const state::Cluster* cluster : slot.clusters) {
    if (plan.has_agents()) {
      claims.emplace_back(cluster->name(), 1);
      continue;
    }
    claims.emplace_back(cluster->tenant(), plan.waves().per_tenant_max());
    for (const state::Node& node : cluster->nodes()) {
      const Shares::Claims::value_type claim{node.place().agent_id(), plan.waves().per_agent_max()};
      if (state::has_place(node) && std::ranges::count(claims, claim) == 0) claims.push_back(claim);
    }
  }
  return claims;
}

std::vector<Slot> slots_of(const model::CampaignPlan& plan, std::span<const model::Target* const> targets,
                           std::span<const state::Cluster* const> clusters, state::Timetable& timetable, Time now) {
  const Tenancy tenancy = plan.has_agents() ? tenancy_of(clusters) : Tenancy{};
  std::vector<Slot> slots(targets.size());
  for (std::size_t i = 0; i < targets.size(); ++i) {
    const model::Target& target = *targets[i];
    Slot& slot = slots[i];
    if (plan.has_agents()) {
      const auto there = clusters_on(tenancy, target.name());
      slot.clusters.assign(there.begin(), there.end());
      slot.reboots = plan.agents().has_reboot_s() &&
                     timetable.share_a_window(there, now, time_to_vacate(there, target.name(), true));
      slot.takes = time_to_vacate(there, target.name(), slot.reboots) +
                   (slot.reboots ? Duration{std::chrono::seconds{plan.agents().reboot_s()}} : kServiceTakes);
    } else if (const auto found = std::ranges::lower_bound(clusters, target.name(), {}, &state::Cluster::name);
               found != clusters.end()) {
      slot.clusters = {*found};
      slot.takes = time_for(**found, target.undo().empty() ? plan.request() : target.undo(0));
    }
  }
  return slots;
}

class Scheduler {
 public:
  Scheduler(const model::Campaign& campaign, std::span<const model::Target* const> targets, const state::Fleet& head,
            std::span<const state::Cluster* const> clusters, Time now)
      : plan_(campaign.plan()), targets_(targets), timetable_(head, campaign) {
    forecast_ = {.slots = slots_of(plan_, targets, clusters, timetable_, now), .ends_at = now};
    for (std::size_t i = 0; i < targets.size(); ++i) open_.insert(open_.end(), i);
    canaries_ = std::ranges::count_if(targets, [&](const model::Target* one) { return is_canary(plan_, *one); });
  }

  Forecast run() && {
    Time at = forecast_.ends_at;
    while (!open_.empty() || !closed_.empty()) {
      for (; !closed_.empty() && closed_.top().first <= at; closed_.pop()) open_.insert(closed_.top().second);
      if (const auto end = fill_wave(at)) {
        at = forecast_.ends_at = *end + std::chrono::seconds{plan_.waves().watch_s()};
      } else if (!closed_.empty()) {
        at = std::max(at, closed_.top().first);
      } else {
        canaries_ = 0;  // their calendars never open
      }
    }
    return std::move(forecast_);
  }

 private:
  /// When the wave's last step ends; nothing: none can begin.
  std::optional<Time> fill_wave(Time at) {
    Shares shares;
    std::optional<Time> end;
    const std::string* group = nullptr;
    const bool is_of_canaries = canaries_ > 0;
    std::uint32_t room = wave_size(plan_, changed_);
    for (auto next = open_.begin(); next != open_.end() && room > 0;) {
      const std::size_t index = *next;
      const model::Target& target = *targets_[index];
      if ((is_of_canaries && !is_canary(plan_, target)) || (group != nullptr && target.group() != *group)) break;
      next = open_.erase(next);
      Slot& slot = forecast_.slots[index];
      const Shares::Claims claims = claims_of(plan_, slot);
      const Time free = shares.free_at(claims, at);
      const std::optional<Time> opens = opening_of(slot, free);
      if (opens != free) {
        slot.waits_for_calendar = true;
        if (opens) closed_.emplace(*opens, index);
        continue;
      }
      if (!end) ++forecast_.waves;
      slot.wave = forecast_.waves;
      slot.begins_at = free;
      shares.take(claims, free + slot.takes);
      end = std::max(end.value_or(at), free + slot.takes);
      group = &target.group();
      --room;
      ++changed_;
      if (is_of_canaries) --canaries_;
    }
    return end;
  }

  /// Nodes that move wait for their own windows, so their agent is free with the last of them.
  std::optional<Time> opening_of(Slot& slot, Time from) {
    if (!plan_.has_agents() || slot.reboots) return timetable_.opening(slot.clusters, from, slot.takes);
    Time last = from;
    for (const state::Cluster* const& cluster : slot.clusters) {
      const auto opens = timetable_.opening({&cluster, 1}, from);
      if (!opens) return std::nullopt;
      last = std::max(last, *opens);
    }
    slot.waits_for_calendar = last > from;
    slot.takes += last - from;
    return from;
  }

  const model::CampaignPlan& plan_;
  std::span<const model::Target* const> targets_;
  state::Timetable timetable_;
  Forecast forecast_;
  std::set<std::size_t> open_;
  using Opening = std::pair<Time, std::size_t>;
  std::priority_queue<Opening, std::vector<Opening>, std::greater<>> closed_;
  std::ptrdiff_t canaries_ = 0;  // that have no slot yet
  std::uint32_t changed_ = 0;
};

}  // namespace

Forecast forecast(const model::Campaign& campaign, std::span<const model::Target* const> targets,
                  const state::Fleet& head, std::span<const state::Cluster* const> clusters, Time now) {
  return Scheduler(campaign, targets, head, clusters, now).run();
}

}  // namespace esaas::campaigns
