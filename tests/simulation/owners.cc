#include "tests/simulation/owners.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <iterator>

namespace esaas::simulation {
namespace {

using std::chrono::seconds;

}  // namespace

std::string shared_folder(const std::string& tenant) { return std::string(kRepositoryRoot) + "/" + tenant + "/shared"; }

Owners::Owners(test::SimulationClock& clock, test::Prng prng, const Ledger& ledger, ModelElasticsearch& elasticsearch,
               Journal& journal)
    : clock_(clock), prng_(prng), ledger_(ledger), elasticsearch_(elasticsearch), journal_(journal) {}

void Owners::start() {
  acting_ = true;
  act_later();
}

void Owners::act_later() {
  clock_.after(prng_.between(seconds{5}, seconds{60}), [this] {
    if (!acting_) return;
    act();
    act_later();
  });
}

void Owners::act() {
  const auto& clusters = ledger_.state().clusters;
  if (clusters.empty()) return;
  auto chosen = clusters.begin();
  std::advance(chosen, static_cast<std::ptrdiff_t>(prng_.below(clusters.size())));
  const std::string& name = chosen->first;
  ElectedCluster* led = elasticsearch_.led_cluster(name);
  if (led == nullptr || !led->state_recovered()) return;
  switch (prng_.below(4)) {
    case 0: return hold_allocation(name, *led);
    case 1:
      if (led->register_repository("direct", shared_folder(chosen->second.tenant()), false)) {
        journal_.note("the owner of " + name + " registers a shared repository");
      }
      return;
    default: return exclude(name, *led, "machine-" + std::to_string(++machines_));
  }
}

/// Persistent, because a transient one is lost when all nodes stop.
void Owners::exclude(const std::string& cluster, ElectedCluster& led, const std::string& name) {
  if (!led.put_setting(true, kExcludeSetting, name)) return;
  journal_.note("the owner of " + cluster + " excludes " + name);
  exclusions_[cluster] = {.cluster_uuid = led.metadata().uuid, .name = name};
  clock_.after(seconds{60}, [this, cluster] { look_again(cluster); });
}

/// What is in place of a transient setting (2.x takes none away) may hide it until the controller's next look.
void Owners::look_again(const std::string& cluster) {
  const auto found = exclusions_.find(cluster);
  const ElectedCluster* led = elasticsearch_.led_cluster(cluster);
  if (found == exclusions_.end() || led == nullptr || led->metadata().uuid != found->second.cluster_uuid) return;
  found->second.is_settled = led->excluded_names().contains(found->second.name);
}

void Owners::hold_allocation(const std::string& cluster, ElectedCluster& led) {
  constexpr const char* kValues[] = {"none", "primaries", "new_primaries"};
  if (!led.put_setting(true, kAllocationSetting, kValues[prng_.below(std::size(kValues))])) return;
  journal_.note("the owner of " + cluster + " holds allocation");
  const Duration lasts = prng_.between(seconds{1}, seconds{60});
  released_at_ = std::max(released_at_, clock_.now() + lasts);
  clock_.after(lasts, [this, cluster, uuid = led.metadata().uuid] { release_allocation(cluster, uuid); });
}

/// A cluster that has formed anew does not have the setting, but a kept volume may bring it back.
void Owners::release_allocation(const std::string& cluster, std::uint64_t cluster_uuid) {
  if (ledger_.state().find_cluster(cluster) == nullptr) return;
  ElectedCluster* led = elasticsearch_.led_cluster(cluster);
  const bool answers = led != nullptr && led->state_recovered() && led->metadata().uuid == cluster_uuid;
  const bool can_remove = answers && led->oldest_version().major >= 5;
  const bool is_released = answers && (can_remove ? led->remove_setting(true, kAllocationSetting)
                                                  : led->put_setting(true, kAllocationSetting, "all"));
  if (!is_released) {
    clock_.after(seconds{5}, [this, cluster, cluster_uuid] { release_allocation(cluster, cluster_uuid); });
    return;
  }
  journal_.note("the owner of " + cluster + " releases allocation");
  released_at_ = std::max(released_at_, clock_.now());
}

void Owners::check(const std::string& cluster) {
  const auto found = exclusions_.find(cluster);
  const ElectedCluster* led = elasticsearch_.led_cluster(cluster);
  if (found == exclusions_.end() || !found->second.is_settled || led == nullptr) return;
  if (led->metadata().uuid != found->second.cluster_uuid) return;
  if (led->excluded_names().contains(found->second.name)) return;
  journal_.violate(fmt::format("cluster {} is at rest and excludes {}, and not {}, as its owner wants", cluster,
                               fmt::join(led->excluded_names(), ","), found->second.name));
}

}  // namespace esaas::simulation
