#include "tests/simulation/previews/witness.h"

#include <fmt/format.h>

#include "core/base/network.h"
#include "core/model/address.h"
#include "core/state/following.h"

namespace esaas::simulation::previews {
namespace {

using reconcile::Outage;

/// Longer than the model's election, and shorter than its start of a node.
constexpr Duration kUnnoticed = std::chrono::milliseconds{1'900};

std::uint32_t count_of(const state::Cluster& cluster, const std::string& group) {
  const model::NodeGroup* found = state::find_group(cluster.spec(), group);
  return found == nullptr ? 0 : found->count();
}

}  // namespace

Witness::Witness(Simulation& simulation, Furnishings& engine, std::string cluster)
    : simulation_(simulation), engine_(engine), name_(std::move(cluster)) {
  if (const ElectedCluster* led = simulation.elasticsearch().led_cluster(serving())) {
    for (const auto& [name, index] : led->metadata().indices) {
      if (!index.closed) open_indices_.insert(name);
    }
  }
  note_starts_and_copies();
  seen_ = {};
}

const state::Cluster& Witness::logged() const {
  const state::Cluster* cluster = simulation_.state().find_cluster(name_);
  return cluster == nullptr ? state::Cluster::default_instance() : *cluster;
}

std::string Witness::serving() const {
  return state::leads_to_source(logged()) ? logged().following().source() : name_;
}

bool Witness::has_proxy_up() const {
  return std::ranges::any_of(simulation_.proxies().processes(), [&](const auto& entry) {
    return entry.second.launch.cluster == name_ && entry.second.is_up && !entry.second.servers.empty();
  });
}

Outage Witness::outage_now() const {
  const ElectedCluster* led = simulation_.elasticsearch().led_cluster(serving());
  if (led == nullptr || !led->state_recovered()) return open_indices_.empty() ? Outage::kNone : Outage::kFull;
  bool serves = false;
  bool lacks = false;
  bool blocks = led->is_read_only();
  for (const auto& [name, index] : led->metadata().indices) {
    const StoredIndex* stored = engine_.contents.find(led->name(), name);
    blocks |= stored != nullptr && stored->blocks_writes();
    for (std::uint32_t shard = 0; shard < index.shards && open_indices_.contains(name); ++shard)
      (index.closed || primary_of(*led, name, shard).empty() ? lacks : serves) = true;
  }
  return lacks ? (serves ? Outage::kPartial : Outage::kFull) : blocks ? Outage::kWrites : Outage::kNone;
}

void Witness::watch() {
  const Outage before = outage_now();
  simulation_.pass(std::chrono::milliseconds{100});
  const Time now = simulation_.clock().now();
  const Outage outage = outage_now();
  if (outage != before) down_since_ = now;
  if (down_since_ && (outage == Outage::kWrites || now - *down_since_ >= kUnnoticed))
    seen_.outage = std::max(seen_.outage, outage);
  if (had_proxies_ && count_of(logged(), "proxy") > 0 && !has_proxy_up()) seen_.outage = Outage::kFull;
  note_starts_and_copies();
}

void Witness::note_starts_and_copies() {
  for (const auto& [id, process] : simulation_.elasticsearch().processes()) {
    if (process.launch.cluster != name_) continue;
    const std::string earlier = std::exchange(processes_[process.launch.node], id);
    seen_.restarts += !earlier.empty() && earlier != id ? 1U : 0U;
  }
  const ElectedCluster* led = simulation_.elasticsearch().led_cluster(name_);
  if (led == nullptr) return;
  for (const auto& [key, copies] : led->routing()) {
    for (const RoutedCopy& copy : copies) {
      if (!copy.active() || !open_indices_.contains(key.index)) continue;
      if (copies_.emplace(key, led->members().at(copy.node).name).second) seen_.bytes_max += kCopyBytes;
    }
  }
}

Witness::Inventory Witness::inventory() const {
  Inventory all;
  for (const auto& [key, snapshot] : engine_.snapshots) all.insert({{"snapshot", key}, 0});
  const auto& directories = simulation_.elasticsearch().directories();
  if (std::ranges::none_of(directories, [&](const auto& entry) { return entry.first.starts_with(name_ + "."); }))
    return all;
  all.insert({{"cluster", name_}, 0});
  for (const model::Kept& kept : logged().kept().items()) {
    if (directories.contains(kept.name())) all.insert({{"volume", kept.name()}, 0});
  }
  for (const auto& [name, index] : engine_.contents.indices_of(name_)) {
    if (!name.contains("esaas")) all.insert({{"index", name}, engine_.restores[name]});
  }
  if (const ElectedCluster* led = simulation_.elasticsearch().led_cluster(name_)) {
    for (const auto& one : engine_.contents.of(*led).templates) all.insert({{"template", one.key()}, 0});
  }
  return all;
}

std::size_t Witness::documents_in(const std::string& cluster) const {
  const StoredIndex* books = engine_.contents.find(cluster, "books");
  if (books == nullptr) return 0;
  std::size_t count = 0;
  for (const StoredShard& shard : books->shards) count += shard.documents.size();
  return count;
}

std::set<std::string> Witness::addresses() const {
  std::set<std::string> all;
  for (const state::Node& node : logged().nodes()) {
    const model::NodeGroup& group = *state::find_group(logged().spec(), node.group());
    if (node.has_place() && (had_proxies_ ? state::is_proxy(group) : !state::is_companion(group))) {
      all.insert(fmt::format("{} {} {}:{}", node.name(), logged().spec().security(), model::address_of(node.place()),
                             node.place().http_port()));
    }
  }
  return all;
}

/// The model's proxies check nobody, so some callers are tried on the logged rules.
std::set<std::string> Witness::ways_in() const {
  std::set<std::string> all;
  if (!logged().spec().security()) all.insert("anybody at a node");
  if (count_of(logged(), "kibana") > 0) all.insert("kibana");
  for (const auto& [path, body] : engine_.users) {
    if (body.contains("esaas_reader") || body.contains("esaas_admin")) all.insert(path + " reads");
    if (body.contains("esaas_admin")) all.insert(path + " administers");
  }
  const model::ProxyAccess& access = logged().spec().access();
  for (const std::string from : {"10.0.0.1", "10.1.0.1", "192.0.2.1"}) {
    const auto admits = [&](const std::string& network) { return Network::parse(network)->contains(from); };
    if (count_of(logged(), "proxy") > 0 && (access.allowed().empty() || std::ranges::any_of(access.allowed(), admits)))
      all.insert(from);
  }
  return all;
}

reconcile::Impact Witness::impact() const {
  reconcile::Impact impact = seen_;
  impact.bytes_min = impact.bytes_max;
  const Inventory left = inventory();
  for (const auto& one : inventory_) {
    if (left.contains(one) || simulation_.elasticsearch().directories().contains(one.first.name)) continue;
    impact.deleted.push_back(one.first);
    if (one.first.kind == "cluster") break;  // it stands for all that it held
  }
  // It has taken over from its source.
  if (logged().has_followers() && first_serving_ != name_ && documents_in(name_) < documents_)
    impact.deleted.push_back({"writes", first_serving_});
  impact.address_changed = !std::ranges::includes(addresses(), addresses_);
  impact.access_widened = !std::ranges::includes(ways_in_, ways_in());
  return impact;
}

}  // namespace esaas::simulation::previews
