#include "reconcilers/plan/offers/offer_rules.h"

#include <algorithm>
#include <array>
#include <vector>

#include "reconcilers/plan/offers/disks.h"
#include "reconcilers/plan/offers/revocable.h"

namespace esaas::reconcile {
namespace {

/// Asked of every offer for every node: nothing is allocated.
bool has_two_ports(const Offer& offer) {
  std::optional<std::uint32_t> first;
  for (const PortRange& range : offer.ports) {
    if (range.end > range.begin) return true;
    if (range.end < range.begin) continue;
    if (first && *first != range.begin) return true;
    first = range.begin;
  }
  return false;
}

std::int64_t cpus_offered(const OfferSubject& subject) { return usable(subject.offer, subject.preemptible).cpus_milli; }

std::int64_t mem_offered(const OfferSubject& subject) { return usable(subject.offer, subject.preemptible).mem_mib; }

bool is_elsewhere(const OfferSubject& subject) {
  if (subject.any_region) return false;
  return subject.region.empty() ? subject.offer.is_remote : subject.offer.region != subject.region;
}

bool lacks_disk(const OfferSubject& subject) {
  return largest_disk_mib(subject.offer, subject.disk_type) &&
         !choose_disk(subject.offer, subject.disk_type, subject.resources.disk_mib());
}

bool is_under_maintenance(const OfferSubject& subject) {
  const auto& window = subject.offer.unavailability;
  if (!window || window->begins_at - subject.now > kMaintenanceNear) return false;
  return !window->lasts || window->begins_at + *window->lasts > subject.now;
}

constexpr std::array kRules{
    OfferRule{"agent_already_has_a_node_of_this_cluster", "Losing one machine must not cost more than one node.",
              [](const OfferSubject& subject) { return subject.agent_in_use; }, nullptr, nullptr, ""},
    OfferRule{"lacks_cpus", "The node needs all its CPUs, either all revocable or all non-revocable.",
              [](const OfferSubject& subject) {
                return cpus_offered(subject) < std::int64_t{subject.resources.cpus_milli()};
              },
              cpus_offered, [](const OfferSubject& subject) { return std::int64_t{subject.resources.cpus_milli()}; },
              "milli"},
    OfferRule{
        "lacks_mem", "The node needs memory for the Java heap and the file cache.",
        [](const OfferSubject& subject) { return mem_offered(subject) < std::int64_t{subject.resources.mem_mib()}; },
        mem_offered, [](const OfferSubject& subject) { return std::int64_t{subject.resources.mem_mib()}; }, "mib"},
    OfferRule{"lacks_disk_type", "The group needs a disk type that is not free on the agent.",
              [](const OfferSubject& subject) { return !largest_disk_mib(subject.offer, subject.disk_type); }, nullptr,
              nullptr, ""},
    OfferRule{
        "lacks_disk", "The node needs disk space for its persistent volume or sandbox.", lacks_disk,
        [](const OfferSubject& subject) { return largest_disk_mib(subject.offer, subject.disk_type).value_or(0); },
        [](const OfferSubject& subject) { return std::int64_t{subject.resources.disk_mib()}; }, "mib"},
    OfferRule{"lacks_ports", "HTTP and transport need a port each, for as long as the node lives.",
              [](const OfferSubject& subject) { return !has_two_ports(subject.offer); }, nullptr, nullptr, ""},
    OfferRule{"agent_in_another_region",
              "Every write waits for other nodes, so nodes stay in the region of the first node, or of the master, "
              "unless a constraint on @region says otherwise.",
              is_elsewhere, nullptr, nullptr, ""},
    OfferRule{"agent_under_maintenance", "A new node would have to be drained, or be unavailable, within a day.",
              is_under_maintenance, nullptr, nullptr, ""},
    OfferRule{"agent_is_evacuated", "The agent is being evacuated.",
              [](const OfferSubject& subject) { return subject.offer.is_evacuated; }, nullptr, nullptr, ""},
    OfferRule{"agent_on_another_platform", "New nodes go to the platform that their cluster shall run on.",
              [](const OfferSubject& subject) {
                return model::platform_of_agent(subject.offer.agent_id) != subject.platform;
              },
              nullptr, nullptr, ""},
};
static_assert(kRules.size() <= kOfferRulesMax);

}  // namespace

const std::span<const OfferRule> kOfferRules = kRules;

OfferRefusals refusals_of(const OfferSubject& subject) {
  OfferRefusals refusals;
  if (subject.agent_in_use) return kAgentInUse;
  for (std::size_t i = 1; i < kRules.size(); ++i) {
    if (kRules[i].refuses(subject)) refusals.set(i);
  }
  return refusals;
}

std::optional<std::pair<std::uint32_t, std::uint32_t>> two_ports(const Offer& offer, std::uint64_t choice) {
  std::vector<PortRange> ranges = offer.ports;
  std::ranges::sort(ranges, {}, &PortRange::begin);
  std::vector<PortRange> apart;  // not empty, and not overlapping
  std::uint64_t count = 0;
  for (PortRange range : ranges) {
    if (range.end < range.begin || (!apart.empty() && range.end <= apart.back().end)) continue;
    if (!apart.empty()) range.begin = std::max(range.begin, apart.back().end + 1);
    apart.push_back(range);
    count += std::uint64_t{range.end} - range.begin + 1;
  }
  if (count < 2) return std::nullopt;
  const auto nth = [&](std::uint64_t index) {
    auto range = apart.begin();
    for (; index > range->end - range->begin; ++range) index -= std::uint64_t{range->end} - range->begin + 1;
    return static_cast<std::uint32_t>(range->begin + index);
  };
  const std::uint64_t first = 2 * (choice % (count / 2));
  return std::pair(nth(first), nth(first + 1));
}

}  // namespace esaas::reconcile
