// What the people of a simulated installation ask for, and when they think better of it.

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "tests/simulation/elasticsearch_launch.h"
#include "tests/simulation/owners.h"
#include "tests/simulation/workload.h"

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

std::string own_folder(const state::Cluster& cluster) {
  return std::string(kRepositoryRoot) + "/" + cluster.tenant() + "/" + cluster.name() + "/nas";
}

}  // namespace

model::NodeGroup* add_group(model::ClusterSpec& spec, const std::string& name, std::uint32_t count,
                            std::initializer_list<model::NodeRole> roles) {
  model::NodeGroup* group = spec.add_node_groups();
  group->set_name(name);
  group->set_count(count);
  for (const model::NodeRole role : roles) group->add_roles(role);
  group->mutable_resources()->set_cpus_milli(500);
  group->mutable_resources()->set_mem_mib(512);
  group->mutable_resources()->set_disk_mib(1024);
  return group;
}

void Workload::act_later() {
  clock_.after(prng_.between(seconds{1}, appetite_.pause_max), [this] {
    if (!acting_) return;
    act();
    act_later();
  });
}

void Workload::act() {
  const auto& clusters = ledger_.state().clusters;
  if (clusters.size() < appetite_.clusters_max && (clusters.empty() || prng_.chance(1, 4))) return create_cluster();
  if (prng_.chance(1, 5)) return control_operation();
  if (prng_.chance(1, 15)) return set_quota();
  if (clusters.empty()) return;
  auto chosen = clusters.begin();
  std::advance(chosen, static_cast<std::ptrdiff_t>(prng_.below(clusters.size())));
  change_cluster(chosen->second);
}

void Workload::create_cluster() {
  // Names are used again now and then.
  const std::uint64_t number = prng_.chance(1, 3) ? prng_.below(clusters_made_ + 1) : clusters_made_++;
  const std::string name = "c" + std::to_string(number);
  model::Request request;
  model::CreateCluster& create = *request.mutable_create();
  create.set_name(name);
  create.set_tenant(prng_.pick(tenants_));
  model::ClusterSpec& spec = *create.mutable_spec();
  constexpr const char* kVersions[] = {"2.3.3",  "2.3.3",  "2.3.3", "2.3.3",   "2.4.6",
                                       "6.8.23", "6.8.23", "7.0.1", "7.17.28", "7.17.28"};
  spec.set_version(kVersions[prng_.below(std::size(kVersions))]);
  if (appetite_.has_security && prng_.chance(5, 6)) {
    spec.set_version(kSecuredVersion);
    spec.set_security(prng_.chance(1, 2));
  }
  constexpr auto kMaster = model::NODE_ROLE_MASTER;
  constexpr auto kData = model::NODE_ROLE_DATA;
  switch (prng_.below(4)) {
    case 0: add_group(spec, "node", 1, {kMaster, kData}); break;
    case 1: add_group(spec, "node", 3, {kMaster, kData}); break;
    case 2: add_group(spec, "node", 2, {kMaster, kData}); break;
    default:
      add_group(spec, "master", 3, {kMaster});
      add_group(spec, "data", static_cast<std::uint32_t>(prng_.between(1, 2)), {kData});
  }
  if (appetite_.says_where && prng_.chance(1, 2)) {
    for (model::NodeGroup& group : *spec.mutable_node_groups()) say_where(group);
  }
  if (prng_.chance(1, 12)) set_cache(*spec.mutable_node_groups(0)->add_settings(), true);
  if (prng_.chance(1, 3)) {
    add_group(spec, "front", 1, {model::NODE_ROLE_COORDINATING})->set_preemptible(prng_.chance(2, 3));
  }
  ask(name, std::move(request));
}

/// A constraint or a kind of disk that some agents have, perhaps too few of them: then a hold says so.
void Workload::say_where(model::NodeGroup& group) {
  struct Wish {
    const char* attribute;
    model::ConstraintOperator how;
    const char* value;
  };
  constexpr Wish kWishes[] = {
      {"@zone", model::CONSTRAINT_OPERATOR_GROUP_BY, ""},  {"@zone", model::CONSTRAINT_OPERATOR_GROUP_BY, "2"},
      {"@zone", model::CONSTRAINT_OPERATOR_UNIQUE, ""},    {"rack", model::CONSTRAINT_OPERATOR_GROUP_BY, ""},
      {"rack", model::CONSTRAINT_OPERATOR_MAX_PER, "2"},   {"rack", model::CONSTRAINT_OPERATOR_CLUSTER, ""},
      {"rack", model::CONSTRAINT_OPERATOR_LIKE, "r[01]"},  {"rack", model::CONSTRAINT_OPERATOR_UNLIKE, "r1"},
      {"@hostname", model::CONSTRAINT_OPERATOR_UNIQUE, ""}};
  const Wish& wish = kWishes[prng_.below(std::size(kWishes))];
  model::Constraint& constraint = *group.add_constraints();
  constraint.set_attribute(wish.attribute);
  constraint.set_operator_(wish.how);
  constraint.set_value(wish.value);
  if (prng_.chance(1, 3)) group.set_disk_type(prng_.chance(1, 2) ? "mount" : "path");
}

void Workload::change_cluster(const state::Cluster& cluster) {
  model::Request request;
  switch (prng_.below(21)) {
    case 18:
    case 19:
    case 20: return use_repository(cluster);
    case 16:
    case 17: return set_proxies(cluster);
    case 0: request.mutable_delete_()->set_confirm(cluster.name()); break;
    case 1: request.mutable_suspend(); break;
    case 2:
    case 3: request.mutable_resume(); break;
    case 4: return label(cluster);
    case 5:
    case 6: return resize(cluster);
    case 7:
    case 8: return change_indices(cluster);
    case 9:
    case 10:
    case 11:
    case 12: return roll_out(cluster);
    default: return scale(cluster);
  }
  ask(cluster.name(), std::move(request));
}

void Workload::scale(const state::Cluster& cluster) {
  const auto& groups = cluster.spec().node_groups();
  const auto& group = groups[static_cast<int>(prng_.below(static_cast<std::uint64_t>(groups.size())))];
  model::Request request;
  request.mutable_scale()->set_group(group.name());
  request.mutable_scale()->set_count(static_cast<std::uint32_t>(prng_.between(1, group.name() == "front" ? 2 : 4)));
  ask(cluster.name(), std::move(request));
}

void Workload::resize(const state::Cluster& cluster) {
  model::Request request;
  const auto& groups = cluster.spec().node_groups();
  const model::NodeGroup& group = groups[prng_.chance(1, 2) ? 0 : groups.size() - 1];
  request.mutable_resize()->set_group(group.name());
  model::Resources& wanted = *request.mutable_resize()->mutable_resources();
  if (prng_.chance(2, 3)) {  // larger, so that places grow where they are
    wanted.set_mem_mib(std::min(group.resources().mem_mib() + 128, 1024U));
    if (prng_.chance(1, 2)) wanted.set_disk_mib(std::min(group.resources().disk_mib() + 512, 4096U));
  } else {
    wanted.set_mem_mib(static_cast<std::uint32_t>(512 + 128 * prng_.below(3)));
  }
  ask(cluster.name(), std::move(request));
  if (!prng_.chance(1, 4)) return;
  clock_.after(prng_.between(milliseconds{100}, seconds{8}),
               [this, name = cluster.name()] { think_better_of_it(name); });
}

void Workload::set_proxies(const state::Cluster& cluster) {
  model::Request request;
  request.mutable_proxies()->set_count(static_cast<std::uint32_t>(prng_.chance(1, 6) ? 0 : prng_.between(1, 2)));
  ask(cluster.name(), std::move(request));
}

/// Where an upgrade leads; of the newest it is refused, and now and then of others.
std::string Workload::next_version(const std::string& version) {
  if (version == "2.3.3" && prng_.chance(1, 4)) return "5.6.16";
  const std::map<std::string, std::string> next = {
      {"2.3.3", "2.4.6"}, {"2.4.6", "5.6.16"}, {"5.6.16", "6.8.23"}, {"6.8.23", "7.17.28"}, {"7.0.1", "7.17.28"}};
  const auto found = next.find(version);
  return found == next.end() || prng_.chance(1, 12) ? "2.4.6" : found->second;
}

/// What nodes are launched with changes: a restart of some or of all, a setting, a version.
void Workload::roll_out(const state::Cluster& cluster) {
  const auto& groups = cluster.spec().node_groups();
  const model::NodeGroup& group = groups[static_cast<int>(prng_.below(static_cast<std::uint64_t>(groups.size())))];
  model::Request request;
  switch (prng_.below(7)) {
    case 0: request.mutable_restart(); break;
    case 1:
      if (const auto nodes = static_cast<std::uint64_t>(cluster.nodes_size());
          nodes > 0 && cluster.revision() % 2 == 0) {
        request.mutable_restart()->set_node(cluster.nodes(static_cast<int>(cluster.revision() / 2 % nodes)).name());
      } else {
        request.mutable_restart()->set_group(group.name());
      }
      break;
    case 2:
      request.mutable_restart()->set_full(true);
      request.mutable_restart()->set_confirm(cluster.name());
      break;
    case 3:
    case 4: {
      request.mutable_upgrade()->set_version(next_version(cluster.spec().version()));
      request.mutable_upgrade()->set_confirm(cluster.name());
      ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
      const bool saves =
          led != nullptr && prng_.chance(1, 3) &&
          (!cluster.repositories().empty() || led->register_repository("nas", own_folder(cluster), false));
      if (saves) request.mutable_upgrade()->set_repository("nas");
      break;
    }
    default: return configure(cluster, group.name());
  }
  ask(cluster.name(), std::move(request));
}

/// A share of the heap; or a value or a key that no node takes, or only an old one.
void Workload::set_cache(model::Setting& setting, bool is_wrong) {
  const bool is_misspelt = is_wrong && prng_.chance(1, 2);
  setting.set_key(is_misspelt ? kMisspeltSetting : kCacheSetting);
  setting.set_value(is_wrong && !is_misspelt ? "lots" : std::to_string(10 * prng_.between(1, 6)) + "%");
}

void Workload::configure(const state::Cluster& cluster, const std::string& group) {
  model::Request request;
  request.mutable_configure()->set_group(group);
  const bool is_wrong = prng_.chance(1, 3);
  set_cache(*request.mutable_configure()->add_settings(), is_wrong);
  if (prng_.chance(1, 6)) request.set_rehearsal(model::REHEARSAL_NONE);
  ask(cluster.name(), std::move(request));
  if (!prng_.chance(is_wrong ? 2 : 1, 4)) return;
  clock_.after(prng_.between(milliseconds{100}, seconds{90}), [this, name = cluster.name(), group] {
    if (acting_) correct(name, group);
  });
}

bool Workload::correct(const std::string& name, const std::string& group_name) {
  const state::Cluster* cluster = ledger_.state().find_cluster(name);
  const model::NodeGroup* group = cluster == nullptr ? nullptr : state::find_group(cluster->spec(), group_name);
  if (group == nullptr || state::is_companion(*group)) return false;
  model::Request request;
  request.mutable_configure()->set_group(group_name);
  for (const model::Setting& setting : group->settings()) {
    if (setting.key() == kCacheSetting && setting.value().ends_with('%')) continue;
    model::Setting& change = *request.mutable_configure()->add_settings();
    change.set_key(setting.key());
    change.set_unset(true);
  }
  if (request.configure().settings().empty()) return false;
  ask(name, std::move(request));
  return true;
}

/// Where clusters of one tenant may meet.
void Workload::use_repository(const state::Cluster& cluster) {
  model::Request request;
  if (cluster.repositories().empty() || prng_.chance(1, 3)) {
    request.mutable_register_repository()->set_repository("nas");
    if (prng_.chance(2, 3)) request.mutable_register_repository()->set_location(shared_folder(cluster.tenant()));
    request.mutable_register_repository()->set_read_only(prng_.chance(1, 8));
  } else {
    const auto& repositories = cluster.repositories();
    const auto chosen = static_cast<int>(prng_.below(static_cast<std::uint64_t>(repositories.size())));
    request.mutable_take_snapshot()->set_repository(repositories[chosen].name());
    request.mutable_take_snapshot()->set_snapshot("s-" + std::to_string(++snapshots_made_));
  }
  ask(cluster.name(), std::move(request));
}

/// A resize that has just begun is cancelled, and another size is asked for.
void Workload::think_better_of_it(const std::string& name) {
  const state::Cluster* cluster = ledger_.state().find_cluster(name);
  if (!acting_ || cluster == nullptr) return;
  const state::Operation* operation = ledger_.state().find_operation(cluster->active_operation());
  if (operation == nullptr || !operation->request().has_resize()) return;
  model::Request request;
  request.mutable_resize()->set_group(operation->request().resize().group());
  request.mutable_resize()->mutable_resources()->set_mem_mib(static_cast<std::uint32_t>(512 + 128 * prng_.below(4)));
  ask(command::ControlOperation{operation->id(), command::OperationVerb::kCancel});
  ask(name, std::move(request));
}

void Workload::label(const state::Cluster& cluster) {
  model::Request request;
  model::Label& added = *request.mutable_label()->add_labels();
  added.set_key("owner");
  added.set_value("team-" + std::to_string(prng_.below(3)));
  ask(cluster.name(), std::move(request));
}

void Workload::control_operation() {
  const auto& operations = ledger_.state().operations;
  if (operations.empty()) return;
  auto chosen = operations.begin();
  std::advance(chosen, static_cast<std::ptrdiff_t>(prng_.below(operations.size())));
  using command::OperationVerb;
  constexpr OperationVerb kVerbs[] = {OperationVerb::kCancel, OperationVerb::kPause, OperationVerb::kContinue,
                                      OperationVerb::kContinue};
  const OperationVerb verb = kVerbs[prng_.below(4)];
  journal_.note(fmt::format("ask {}: verb {}", chosen->first, static_cast<int>(verb)));
  ask(command::ControlOperation{chosen->first, verb});
}

/// From none to one that is too small for what is asked for.
void Workload::set_quota() {
  command::SetTenantQuota command{
      .tenant = prng_.pick(tenants_), .quota = {}, .method = "PUT", .url = "/v1/tenants/t/quota", .reason = "budget"};
  if (prng_.chance(3, 4)) {
    command.quota.mutable_limit()->set_mem_mib(prng_.between(2, 24) * 512);
    if (prng_.chance(1, 2)) command.quota.mutable_limit()->set_cpus_milli(prng_.between(4, 24) * 500);
    if (prng_.chance(1, 2)) command.quota.mutable_guarantee()->set_mem_mib(prng_.between(1, 2) * 512);
  }
  journal_.note(fmt::format("ask quota of {}: {}", command.tenant, command.quota.ShortDebugString()));
  ask(command::Command(std::move(command)));
}

}  // namespace esaas::simulation
