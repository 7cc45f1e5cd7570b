#include "tests/simulation/copies/copies.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/state/addresses.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "reconcilers/engines/copy/index_names.h"
#include "tests/simulation/lacks.h"

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

const state::Cluster* follower_of(const state::FleetState& fleet, const state::Cluster& leader) {
  for (const state::Cluster* follower : state::followers_of(fleet, leader)) {
    if (!state::is_released(*follower)) return follower;
  }
  return nullptr;
}

/// A follower's proxies name each server with its cluster.
bool leads_to_own_nodes(const ModelProxies& proxies, const std::string& cluster) {
  return std::ranges::any_of(proxies.processes(), [&](const auto& entry) {
    const ProxyProcess& proxy = entry.second;
    return proxy.launch.cluster == cluster && (proxy.servers.empty() || !proxy.servers.begin()->first.contains('/'));
  });
}

/// The controller itself lifts write blocks that a switch has left, and deletes the receipts after a detach.
bool is_about_contents(const HttpRequest& request) {
  return request.body.contains("index.blocks.write") || request.target.ends_with(copy::kReceipts);
}

}  // namespace

Copies::Copies(const Installation& installation, test::Prng prng)
    : Feature(installation, prng),
      contents_(clock_, installation.elasticsearch),
      promises_(clock_, installation.around.ledger, contents_, journal_, counts_),
      routes_(contents_, journal_,
              [this](const std::string& cluster, const StoredIndex& index) { promises_.check_drop(cluster, index); }),
      clients_(installation, prng_.fork(), contents_, promises_),
      link_(clock_, prng_.fork(), installation.process,
            [this](const loop::ClusterAddress& address, const std::string& method, const std::string& target,
                   const std::string& body) { return send(address, {method, target, body}); }) {
  installation.around.copies = &link_;
  installation.elasticsearch.add_routes(
      [this](ElectedCluster& cluster, const HttpRequest& request) -> std::optional<HttpAnswer> {
        const state::Cluster* known = fleet().find_cluster(cluster.name());
        if (known == nullptr || !is_about_contents(request)) return std::nullopt;
        return routes_.answer(cluster, known->spec().version(), request);
      });
}

/// The workload makes no clusters of its own, and changes these less often.
void Copies::shape(Appetite& appetite) const {
  appetite.clusters_max = 0;
  appetite.pause_max = seconds{90};
  appetite.has_indices = false;
}

Result<es::RequestAnswer> Copies::send(const loop::ClusterAddress& address, const HttpRequest& request) {
  for (const auto& [host, port] : address.nodes) {
    ElectedCluster* cluster = installation_.elasticsearch.serving(host, port);
    if (cluster == nullptr || cluster->name() != address.cluster) continue;
    HttpAnswer answer = routes_.answer(*cluster, address.version, request);
    if (journal_.verbose() && request.method != "GET") {
      journal_.note(fmt::format(
          "copier {} {} {} {}: {}", address.cluster, request.method, request.target.substr(0, request.target.find('?')),
          request.body.substr(0, std::min<std::size_t>(request.body.find('\n'), 80)), answer.status));
    }
    return es::RequestAnswer{.status = static_cast<unsigned>(answer.status), .body = std::move(answer.body)};
  }
  return fail(ErrorCode::kUnavailable, "Cluster " + address.cluster + " does not answer.");
}

void Copies::begin() {
  link_.set_rough(prng_.chance(2, 3));
  const auto tell = [this](const std::string& what) {
    if (!what.empty()) happen(what);
  };
  repeat(milliseconds{200}, seconds{2}, [this] { counts_["client_writes"] += clients_.write() ? 1 : 0; });
  repeat(seconds{5}, seconds{60}, [this, tell] { tell(clients_.change_an_index()); });
  repeat(seconds{60}, seconds{400}, [this, tell] { tell(clients_.get_in_the_way()); });
  repeat(seconds{3}, seconds{25}, [this] { act(); });
  watch();
}

/// In half of the lives closed indices and the one that cannot be copied stay: the others must be copied all the same.
void Copies::end() {
  link_.set_rough(false);
  strikes_ = false;
  ElectedCluster* led = leader() == nullptr ? nullptr : installation_.elasticsearch.led_cluster(leader()->name());
  if (led != nullptr && prng_.chance(1, 2)) clients_.tidy_up(*led);
  purge_indices_in_the_way();
}

/// A kept index never expires, and the source's index of its name is not copied until a person purges it.
void Copies::purge_indices_in_the_way() {
  for (const auto& [name, cluster] : fleet().clusters) {
    for (const model::Kept& kept : cluster.kept().items()) {
      if (kept.has_volume() || kept.purge_seq() != 0 ||
          contents_.find(cluster.following().source(), kept.name()) == nullptr)
        continue;
      model::Request request;
      request.mutable_purge_kept()->set_name(kept.name());
      request.mutable_purge_kept()->set_confirm(name);
      ask(name, std::move(request));
    }
  }
  clock_.after(seconds{60}, [this] { purge_indices_in_the_way(); });
}

/// Does what the refusal of a delete, or the hold of its rescue, tells people to do.
void Copies::allow_deletes() {
  for (const auto& [name, cluster] : fleet().clusters) {
    const state::Cluster* heir = state::heir_of(fleet(), cluster);
    if (heir != nullptr && state::wants_proxies(cluster) && cluster.has_addresses() &&
        !state::can_inherit(*heir, cluster)) {
      model::Request request;
      if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) {
        request.mutable_resume();
      } else {
        request.mutable_proxies()->set_count(0);
      }
      ask(name, std::move(request));
    }
    const state::Cluster* source = state::source_of(fleet(), cluster);
    if (source != nullptr && source->phase() == state::CLUSTER_PHASE_SUSPENDED &&
        cluster.following().stage() == model::COPY_STAGE_RESCUING) {
      model::Request request;
      request.mutable_resume();
      ask(source->name(), std::move(request));
    }
  }
}

void Copies::watch() {
  promises_.check_all();
  clock_.after(seconds{10}, [this] { watch(); });
}

// ---- What people ask for ----

const state::Cluster* Copies::leader() const {
  const state::Cluster* home = fleet().find_cluster(home_);
  if (home != nullptr && home->has_following()) home = state::source_of(fleet(), *home);
  return home == nullptr || home->phase() == state::CLUSTER_PHASE_DELETING ? nullptr : home;
}

void Copies::ask(const std::string& cluster, model::Request request) {
  installation_.workload.ask(cluster, std::move(request));
}

std::string Copies::create_cluster() {
  constexpr std::array kVersions{"2.3.3", "2.4.6", "6.8.23", "7.0.1", "7.17.28", "7.17.28"};
  constexpr std::array kSizes{1U, 1U, 3U};
  model::Request request;
  model::CreateCluster& create = *request.mutable_create();
  std::string name = "p" + std::to_string(++clusters_made_);
  create.set_name(name);
  create.set_tenant("team0");
  create.mutable_spec()->set_version(kVersions[prng_.below(kVersions.size())]);
  add_group(*create.mutable_spec(), "node", kSizes[prng_.below(kSizes.size())],
            {model::NODE_ROLE_MASTER, model::NODE_ROLE_DATA});
  ask(name, std::move(request));
  return name;
}

void Copies::act() {
  if (installation_.workload.unanswered() > 0) return;
  if (leader() == nullptr) {
    home_ = create_cluster();
    return clients_.use_address(home_);
  }
  const state::Cluster& leading = *leader();
  home_ = leading.name();
  for (const auto& [name, cluster] : fleet().clusters) look_after(cluster, leading);
  const state::Cluster* follower = follower_of(fleet(), leading);
  if (follower == nullptr) return find_follower(leading);
  if (follower->name() == spare_) spare_.clear();
  use_follower(leading, *follower);
}

/// The clusters of the address run and have proxies; what was detached or released goes after a while.
void Copies::look_after(const state::Cluster& cluster, const state::Cluster& leader) {
  if (!cluster.active_operation().empty() || cluster.phase() == state::CLUSTER_PHASE_DELETING) return;
  const bool follows = cluster.following().source() == leader.name();
  if (follows && !leads_to_own_nodes(installation_.proxies, cluster.name())) clients_.use_address(cluster.name());
  const bool is_needed = &cluster == &leader || cluster.name() == spare_ || (follows && !state::is_released(cluster));
  model::Request request;
  if (cluster.has_deleted()) {
    request.mutable_undelete()->set_detach(prng_.chance(1, 4));
  } else if (!is_needed) {
    request.mutable_delete_()->set_confirm(cluster.name());
  } else if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED) {
    request.mutable_resume();
  } else if (!state::wants_proxies(cluster)) {
    request.mutable_proxies()->set_count(static_cast<std::uint32_t>(prng_.between(1, 2)));
  } else {
    return;
  }
  if (request.has_proxies() || request.has_undelete() || prng_.chance(1, 4)) ask(cluster.name(), std::move(request));
}

void Copies::find_follower(const state::Cluster& leader) {
  const state::Cluster* spare = fleet().find_cluster(spare_);
  if (spare == nullptr || !contents_.indices_of(spare_).empty()) {
    spare_ = create_cluster();
    return;
  }
  if (!spare->bootstrapped() || !state::side_operations_of(fleet(), *spare).empty()) return;
  model::Request request;
  model::CopyCluster& copy = *request.mutable_copy();
  copy.set_source(leader.name());
  copy.set_standby(prng_.chance(3, 4));
  copy.set_failover(copy.standby() && prng_.chance(5, 6));
  copy.set_accept_differences(prng_.chance(1, 3));
  if (copy.failover() && prng_.chance(3, 4)) copy.set_lag_max_s(static_cast<std::uint32_t>(prng_.between(5, 20)));
  if (!copy.standby() && prng_.chance(1, 2)) copy.set_max_block_s(static_cast<std::uint32_t>(prng_.between(1, 3)));
  ask(spare_, std::move(request));
}

void Copies::use_follower(const state::Cluster& leader, const state::Cluster& follower) {
  model::Request request;
  const auto& kept = follower.kept().items();
  switch (prng_.below(24)) {
    case 0:
    case 1:
    case 2:
      request.mutable_switch_over()->set_accept_differences(prng_.chance(1, 2));
      if (prng_.chance(1, 2)) request.mutable_switch_over()->set_max_block_s(1);
      break;
    case 3:
      request.mutable_switch_over()->set_force(true);
      request.mutable_switch_over()->set_confirm(follower.name());
      break;
    case 4:
      request.mutable_release()->set_confirm(follower.name());
      request.mutable_release()->set_detach(prng_.chance(1, 3));
      break;
    case 5:
    case 6:
    case 7: return strike(leader.name());
    case 8:
    case 9:
    case 10:
      if (kept.empty()) return;
      request.mutable_restore_kept()->set_name(kept.rbegin()->name());
      break;
    case 11:
      if (kept.empty()) return;
      request.mutable_purge_kept()->set_name(kept.rbegin()->name());
      request.mutable_purge_kept()->set_confirm(follower.name());
      break;
    case 12:
      request.mutable_delete_()->set_confirm(follower.name());
      request.mutable_delete_()->set_keep_s(static_cast<std::uint32_t>(prng_.between(20, 120)));
      break;
    case 13: request.mutable_limit_copy()->set_rate_max_mib(static_cast<std::uint32_t>(prng_.below(3))); break;
    default: return;
  }
  // A volume that is restored hides the writes since it was given up, which Contents cannot model.
  if (request.has_restore_kept() && kept.rbegin()->has_volume()) return;
  ask(follower.name(), std::move(request));
}

// ---- The death of a source ----

void Copies::strike(const std::string& cluster) {
  if (prng_.chance(1, 4)) return stop_machines(cluster, prng_.between(seconds{60}, seconds{150}));
  happen("source_killed " + cluster);
  kill_nodes(cluster, clock_.now() + prng_.between(seconds{0}, seconds{20}));
}

void Copies::kill_nodes(const std::string& cluster, Time until) {
  std::vector<std::string> tasks;
  for (const auto& [id, process] : installation_.elasticsearch.processes()) {
    if (process.launch.cluster == cluster) tasks.push_back(id);
  }
  for (const std::string& task : tasks) installation_.mesos.runner().crash_process(task);
  if (clock_.now() >= until) return;
  clock_.after(seconds{2}, [this, cluster, until] {
    if (strikes_) kill_nodes(cluster, until);
  });
}

/// Mesos reports these only after 75 s.
void Copies::stop_machines(const std::string& cluster, Duration duration) {
  happen("source_machines_down " + cluster);
  MesosSide& mesos = installation_.mesos;
  for (const std::string& agent : mesos.agent_names()) {
    const auto volumes = mesos.volumes_on(agent);
    const bool has_node = std::ranges::any_of(volumes, [&](const auto& one) { return one.second == cluster; });
    if (!has_node || mesos.agents_away().contains(agent)) continue;
    mesos.lose_agent(agent);
    mesos.stop_agent(agent);
    clock_.after(duration, [&mesos, agent] {
      if (mesos.agents_away().contains(agent)) mesos.return_agent(agent);
    });
  }
}

// ---- At rest ----

bool Copies::is_settled() const {
  return std::ranges::all_of(fleet().clusters, [](const auto& entry) {
    const state::Cluster& cluster = entry.second;
    const bool follows = cluster.following().stage() == model::COPY_STAGE_FOLLOWING;
    return cluster.kept().items().empty() && (!cluster.has_following() || follows || state::is_released(cluster));
  });
}

bool Copies::is_healthy(const state::Cluster& cluster) const {
  const ElectedCluster* led = installation_.elasticsearch.led_cluster(cluster.name());
  return runs_at_rest(cluster) && led != nullptr && led->health().status() != model::HEALTH_STATUS_RED;
}

/// No switch commits later than its limit allows. That the block is then lifted is checked at rest.
void Copies::check_block_limit(const event::Event& event) {
  const model::CopyStage stage = event.following_changed().after().stage();
  if (stage == model::COPY_STAGE_LAST_PASS) {
    blocked_since_.try_emplace(event.cluster(), from_us(event.time_at_us()));
    return;
  }
  const auto began = blocked_since_.extract(event.cluster());
  const state::Operation* operation = fleet().find_operation(event.operation_id());
  if (began.empty() || operation == nullptr) return;
  const model::Request& request = operation->request();
  const seconds limit{std::max(request.copy().max_block_s(), request.switch_over().max_block_s())};
  if (limit.count() == 0 || from_us(event.time_at_us()) < began.mapped() + limit) return;
  ++counts_["blocks_at_their_limit"];
  if (stage != model::COPY_STAGE_UNBLOCKING)
    journal_.violate(fmt::format("{} took over after the limit of its write block", event.cluster()));
}

void Copies::check(const event::Event& event) {
  if (event.has_following_changed()) check_block_limit(event);
  promises_.check(event);
}

void Copies::check_at_rest() {
  promises_.check_all();
  for (const auto& [name, cluster] : fleet().clusters) {
    if (cluster.has_following() || !is_healthy(cluster)) continue;
    const state::Cluster* follower = follower_of(fleet(), cluster);
    if (follower != nullptr && !is_healthy(*follower)) continue;
    for (const auto& [index_name, index] : contents_.indices_of(name)) {
      if (index.blocks_writes())
        journal_.violate(fmt::format("cluster {} is at rest, and writes to {} are blocked", name, index_name));
    }
    for (const auto& [task, proxy] : installation_.proxies.processes()) {
      if (proxy.leads_to == name && proxy.defers_bulks) journal_.violate("proxy " + task + " still defers bulks");
    }
    if (follower == nullptr) continue;
    // A first copy waits for the indices that cannot be copied.
    const model::CopyStage stage = follower->following().stage();
    if (stage != model::COPY_STAGE_FOLLOWING && stage != model::COPY_STAGE_COPYING)
      journal_.violate(fmt::format("follower {} stays in {}", follower->name(), model::CopyStage_Name(stage)));
    promises_.check_caught_up(name, follower->name());
  }
}

}  // namespace esaas::simulation
