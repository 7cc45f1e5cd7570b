#include "reconcilers/fleet/preview/impact.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace esaas::reconcile {
namespace {

constexpr std::size_t kDeletionsInSumMax = 1'000;
constexpr std::size_t kClustersNamedInSum = 5;

}  // namespace

void Impact::add(const Impact& other) {
  outage = std::max(outage, other.outage);
  restarts += other.restarts;
  bytes_min += other.bytes_min;
  bytes_max += other.bytes_max;
  deleted.insert(deleted.end(), other.deleted.begin(), other.deleted.end());
  deleted_more += other.deleted_more;
  access_widened |= other.access_widened;
  address_changed |= other.address_changed;
  reversible &= other.reversible;
  takes += other.takes;
  unknown.insert(other.unknown.begin(), other.unknown.end());
}

void Impact::delete_for_good(std::string kind, std::string name) {
  deleted.push_back({std::move(kind), std::move(name)});
  reversible = false;
}

void Impact::doubt_deletions() {
  unknown.emplace("data_deleted");
  unknown.emplace("reversible");
}

void ImpactSum::Hit::add(const std::string& cluster) {
  ++count;
  if (count <= kClustersNamedInSum) names += (count == 1 ? "" : ", ") + cluster;
  if (count == kClustersNamedInSum + 1) names += ", ...";
}

void ImpactSum::add(const std::string& cluster, Impact impact, std::optional<bool> fits) {
  by_outage_[std::to_underlying(impact.outage)].add(cluster);
  if (!impact.deleted.empty()) deleting_.add(cluster);
  if (impact.access_widened) widened_.add(cluster);
  if (impact.address_changed) readdressed_.add(cluster);
  if (!impact.reversible) irreversible_.add(cluster);
  if (fits != true) (fits ? lacking_room_ : unfitted_).add(cluster);
  if (impact.unknown.contains("data_deleted") || impact.unknown.contains("outage")) uncertain_.add(cluster);
  const std::size_t listed = std::min(impact.deleted.size(), kDeletionsInSumMax - total_.deleted.size());
  impact.deleted_more += impact.deleted.size() - listed;
  impact.deleted.resize(listed);
  for (Deletion& one : impact.deleted) one.cluster = cluster;
  // Clusters change side by side.
  impact.takes = std::max(impact.takes - total_.takes, Duration{});
  total_.add(impact);
}

std::vector<std::string> ImpactSum::sentences() const {
  std::vector<std::string> all;
  const auto tell = [&](const Hit& hit, fmt::format_string<const std::size_t&, const std::string&> sentence) {
    if (hit.count > 0) all.push_back(fmt::format(sentence, hit.count, hit.names));
  };
  const auto& [available, refusing_writes, partly_down, down] = by_outage_;
  tell(deleting_, "Clusters in which something is deleted: {} ({}).");
  tell(down, "Clusters that become unavailable: {} ({}).");
  tell(partly_down, "Clusters in which some indices become unavailable: {} ({}).");
  tell(refusing_writes, "Clusters that refuse writes: {} ({}).");
  tell(widened_, "Clusters with wider access: {} ({}).");
  tell(readdressed_, "Clusters with an address that ends or changes: {} ({}).");
  tell(irreversible_, "Clusters where it cannot be undone: {} ({}).");
  tell(lacking_room_, "Clusters that would wait for room: {} ({}).");
  tell(unfitted_, "Clusters of which it is not known whether they fit: {} ({}).");
  tell(uncertain_, "Clusters whose outage or deletions are not known: {} ({}).");
  return all;
}

}  // namespace esaas::reconcile
