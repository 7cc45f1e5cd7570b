#include "store/billing/quote.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "core/state/fleet_state.h"

namespace esaas::store {
namespace {

/// Placement decides the zones, so a cluster without nodes is quoted for one.
std::uint32_t zones_with_data(const state::Cluster& cluster) {
  std::set<std::string_view> zones;
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group != nullptr && state::holds_data(*group) && node.has_place()) zones.insert(node.place().zone());
  }
  return std::max(1U, static_cast<std::uint32_t>(zones.size()));
}

}  // namespace

Quote::Quote(const state::Cluster& cluster, const model::PriceList* prices) : prices_(prices) {
  using enum billing::BillKind;
  if (cluster.phase() == state::CLUSTER_PHASE_DELETING) return;
  const auto add = [](Amounts& amounts, billing::BillKind kind, std::uint64_t more) {
    amounts[std::to_underlying(kind)] += more;
  };
  const bool runs = cluster.phase() == state::CLUSTER_PHASE_RUNNING;
  if (!cluster.has_deleted()) add(own_, kCluster, 1);
  std::uint32_t masters = 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    const std::uint64_t count = group.count();
    const bool is_ssd = prices != nullptr && billing::is_ssd(*prices, group.disk_type());
    const bool has_volume = state::is_master_eligible(group) || state::holds_data(group) || state::is_proxy(group);
    if (runs || has_volume) add(own_, is_ssd ? kSsd : kStorage, count * group.resources().disk_mib());
    if (!runs) continue;
    add(group.preemptible() ? revocable_ : own_, kCpu, count * group.resources().cpus_milli());
    add(group.preemptible() ? revocable_ : own_, kMemory, count * group.resources().mem_mib());
    if (state::is_master_eligible(group) && !state::holds_data(group)) masters += group.count();
  }
  if (prices == nullptr || prices->high_availability().empty()) return;
  const auto zones = zones_with_data(cluster);
  availability_permille_ = billing::availability_permille(*prices, zones, masters);
}

std::uint64_t Quote::amount(billing::BillKind kind) const {
  return own_[std::to_underlying(kind)] + revocable_[std::to_underlying(kind)];
}

Result<std::int64_t> Quote::cost(std::uint64_t hours, std::uint32_t digits,
                                 std::optional<billing::BillKind> only) const {
  if (prices_ == nullptr) return 0;
  std::array<billing::Charge, 2 * billing::kBillKinds.size()> charges;
  std::size_t count = 0;
  for (const billing::BillKind kind : billing::kBillKinds) {
    if (only && kind != *only) continue;
    const auto charge = [&](std::uint64_t used, std::uint32_t factor) {
      if (used == 0) return;
      charges[count++] = {.quantity = billing::Quantity{used} * hours * billing::kUsPerHour,
                          .per_unit = billing::per_unit(kind),
                          .price_nanos = billing::price_of(kind, prices_->prices()),
                          .factor_permille = factor};
    };
    charge(own_[std::to_underlying(kind)], kind == billing::BillKind::kCluster ? 1'000 : availability_permille_);
    charge(revocable_[std::to_underlying(kind)], prices_->revocable_permille());
  }
  return billing::sum_of({charges.data(), count}, digits);
}

}  // namespace esaas::store
