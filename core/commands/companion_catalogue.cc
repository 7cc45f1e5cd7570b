#include "core/commands/companion_catalogue.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/checks.h"
#include "core/commands/companions.h"
#include "core/commands/validate.h"
#include "core/definition/outcome.h"
#include "core/model/companion_kind.h"
#include "core/model/engine.h"
#include "core/model/platforms.h"
#include "core/state/companions.h"
#include "core/state/following.h"
#include "core/state/isolation.h"

namespace esaas::command {
namespace {

constexpr std::size_t kParameterBytesMax = 4096;

// ---- HAProxy and Kibana ----

Result<void> check_fixed_kind(const model::SetCompanion& wanted, std::string_view name) {
  if (wanted.name() != name) {
    return refuse("name", fmt::format("must be {} for the kind {}", name, wanted.kind()), "companion_name");
  }
  if (wanted.has_kafka()) return refuse("kafka", wanted.kind() + " does not consume from Kafka", "fits_kind");
  return {};
}

Result<model::SetProxies> as_proxies(const state::Cluster& cluster, const model::SetCompanion& wanted) {
  ESAAS_CHECK(check_fixed_kind(wanted, kProxyGroup));
  if (!wanted.parameters().empty()) return refuse("parameters", "haproxy has none", "known_parameter");
  if (wanted.preemptible()) return refuse("preemptible", "a proxy must keep its address", "preemptible_keeps_nothing");
  model::SetProxies proxies;
  proxies.set_count(companion_group(state::find_group(cluster.spec(), kProxyGroup), wanted).count());
  if (wanted.has_resources()) *proxies.mutable_resources() = wanted.resources();
  *proxies.mutable_constraints() = wanted.constraints();
  return proxies;
}

Result<model::InstallKibana> as_kibana(const model::SetCompanion& wanted) {
  ESAAS_CHECK(check_fixed_kind(wanted, kKibanaGroup));
  if (wanted.has_count() && wanted.count() != 1) return refuse("count", "must be 1 for Kibana", "range");
  if (!wanted.constraints().empty()) return refuse("constraints", "Kibana takes none", "fits_kind");
  model::InstallKibana kibana;
  for (const model::Label& parameter : wanted.parameters()) {
    if (parameter.key() != "version") return refuse("parameters", "kibana has only version", "known_parameter");
    kibana.set_version(parameter.value());
  }
  *kibana.mutable_resources() = wanted.resources();
  kibana.set_preemptible(wanted.preemptible());
  return kibana;
}

// ---- The kinds of the catalogue ----

template <typename Items>
std::string names_or_none(const Items& items) {
  std::vector<std::string_view> names;
  for (const auto& item : items) names.emplace_back(item.name);
  return names.empty() ? "none" : joined(names);
}

/// `before` is null for a companion that is new to this kind.
Result<void> settle_parameters(const model::CompanionKind& kind, const model::Companion* before,
                               model::SetCompanion& wanted) {
  std::set<std::string> given;
  for (const model::Label& one : wanted.parameters()) {
    ESAAS_CHECK(validate_word(one.key(), "parameters.key", "_"));
    const std::string field = "parameters." + one.key();
    const auto known = std::ranges::find(kind.parameters, one.key(), &model::CompanionParameter::name);
    if (known == kind.parameters.end()) {
      return refuse(field, "is not known; " + kind.name + " has " + names_or_none(kind.parameters), "known_parameter");
    }
    if (!given.insert(one.key()).second) return refuse(field, "is given twice", "unique");
    if (one.value().size() > kParameterBytesMax) return refuse(field, "is too long", "length");
    if (!known->accepts(one.value()))
      return refuse(field, "must be one line that matches " + known->pattern, "pattern");
  }
  for (const model::CompanionParameter& known : kind.parameters) {
    if (given.contains(known.name)) continue;
    if (known.former_value && before != nullptr &&
        std::ranges::count(before->parameters(), known.name, &model::Label::key) == 0)
      continue;
    if (!known.default_value) return refuse("parameters." + known.name, "is missing. " + known.description, "required");
    model::Label& label = *wanted.add_parameters();
    label.set_key(known.name);
    label.set_value(*known.default_value);
  }
  std::ranges::sort(*wanted.mutable_parameters(), {}, [](const model::Label& label) { return label.key(); });
  return {};
}

Result<void> settle_kafka(const state::Cluster& cluster, const model::CompanionCatalogue& catalogue,
                          const model::CompanionKind& kind, model::SetCompanion& wanted) {
  model::KafkaInput& input = *wanted.mutable_kafka();
  const model::KafkaCluster* kafka = model::find_kafka(&catalogue, input.name());
  if (kafka == nullptr || !kafka->admits(cluster.tenant())) {
    auto usable = catalogue.kafkas;
    std::erase_if(usable, [&](const model::KafkaCluster& one) { return !one.admits(cluster.tenant()); });
    return refuse(
        "kafka.name",
        fmt::format("must name a Kafka cluster; tenant {} may use {}", cluster.tenant(), names_or_none(usable)),
        "known_kafka");
  }
  if (kind.has_artifact && kafka->shares_credentials()) {
    return refuse("kafka.name",
                  "has credentials that other tenants share, and your code would get them: have an administrator add "
                  "a [[kafka]] entry for this tenant alone",
                  "own_kafka_credentials");
  }
  std::ranges::sort(*input.mutable_topics());
  // Another group would read the topics again from their start.
  if (const auto before = installed_companion(cluster, wanted.name()); before && input.group().empty()) {
    input.set_group((*before)->companion().kafka().group());
    if (!input.group().empty()) return {};
  }
  const std::string own = "esaas." + state::unshared_tenant_name(cluster) + ".";
  if (input.group().empty()) input.set_group(own + cluster.name() + "." + wanted.name());
  if (!input.group().starts_with("esaas.") || input.group().starts_with(own)) return {};
  return refuse("kafka.group", "must begin with " + own + " if it begins with esaas.", "own_consumer_group");
}

Result<void> settle_kind(const state::Cluster& cluster, const model::CompanionCatalogue* catalogue,
                         model::SetCompanion& wanted) {
  if (catalogue == nullptr) return refuse("kind", "must be haproxy or kibana", "known_kind");
  const model::CompanionKind* kind = model::find_companion_kind(catalogue, wanted.kind());
  if (kind == nullptr) {
    return refuse("kind", "must be one that the configuration has: haproxy, kibana, " + names_or_none(catalogue->kinds),
                  "known_kind");
  }
  const auto before = installed_companion(cluster, wanted.name());
  const bool is_new = !before || (*before)->companion().kind() != kind->name;
  ESAAS_CHECK(settle_parameters(*kind, is_new ? nullptr : &(*before)->companion(), wanted));
  if (is_new) {
    model::Resources defaults;
    defaults.set_cpus_milli(kind->cpus_milli);
    defaults.set_mem_mib(kind->mem_mib);
    defaults.set_disk_mib(kind->disk_mib);
    *wanted.mutable_resources() = with(defaults, wanted.resources());
  }
  if (!kind->folder_root.empty() && !model::platform_kind(cluster.spec()).has_lasting_folders)
    return refuse("kind", kind->name + " needs a lasting folder, which the cluster's platform does not have",
                  "fits_kind");
  if (kind->consumes_kafka) return settle_kafka(cluster, *catalogue, *kind, wanted);
  if (wanted.has_kafka()) return refuse("kafka", kind->name + " does not consume from Kafka", "fits_kind");
  return {};
}

// ---- Engines ----

/// Companions and engines that meet now, or will when the open operations are done or an address is switched.
struct Pairing {
  std::set<std::pair<std::string, std::string>> companions;  ///< name and kind
  std::set<std::string> engines;

  void add(const model::Request& request) {
    if (request.has_upgrade()) engines.insert(request.upgrade().version());
    if (request.has_set_companion()) companions.emplace(request.set_companion().name(), request.set_companion().kind());
  }

  void add(const state::FleetState& state, const state::Cluster& cluster) {
    if (!state::is_released(cluster)) engines.insert(cluster.spec().version());
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      if (group.has_companion() && group.count() != 0) companions.emplace(group.name(), group.companion().kind());
    }
    if (const auto* active = state.find_operation(cluster.active_operation())) add(active->request());
    for (const std::string& id : cluster.queued_operations()) {
      if (const auto* queued = state.find_operation(id)) add(queued->request());
    }
  }
};

/// Its workers would wait for it for ever, and so would the operations on them.
Result<void> check_no_workers(const state::FleetState& state, const state::Cluster& cluster, const std::string& name,
                              const std::string& new_kind, const Context& context) {
  const state::Cluster to_be = definition::cluster_to_be(state, cluster);
  for (const model::NodeGroup& group : to_be.spec().node_groups()) {
    const model::CompanionKind* kind = model::find_companion_kind(context.companions, group.companion().kind());
    if (group.count() == 0 || kind == nullptr || kind->sibling_kind.empty() || kind->sibling_kind == new_kind ||
        state::parameter_of(group.companion(), model::kSiblingParameter) != name)
      continue;
    return fail(ErrorCode::kConflict, fmt::format("companion {} works for {}: remove it first", group.name(), name), "",
                "known_sibling");
  }
  return {};
}

}  // namespace

Result<model::Request> settle_companion(const state::Cluster& cluster, model::Request request, const Context& context) {
  if (request.has_remove_companion()) {
    const std::string name = request.remove_companion().name();
    if (name == kProxyGroup) request.mutable_proxies()->set_count(0);
    if (name == kKibanaGroup) request.mutable_remove_kibana();
  } else if (request.set_companion().kind() == model::kHaproxyKind) {
    ESAAS_TRY(*request.mutable_proxies(), as_proxies(cluster, request.set_companion()));
  } else if (request.set_companion().kind() == model::kKibanaKind) {
    ESAAS_TRY(*request.mutable_install_kibana(), as_kibana(request.set_companion()));
  } else {
    ESAAS_CHECK(settle_kind(cluster, context.companions, *request.mutable_set_companion()));
  }
  return request;
}

Result<void> check_companion_group(const state::FleetState& state, const state::Cluster& cluster,
                                   const model::Request& request, const Context& context) {
  if (request.has_remove_companion())
    return check_no_workers(state, cluster, request.remove_companion().name(), "", context);
  const std::string& name = request.has_set_companion() ? request.set_companion().name()
                            : request.has_resize()      ? request.resize().group()
                                                        : request.scale().group();
  const model::NodeGroup* before = state::find_group(cluster.spec(), name);
  if (!request.has_set_companion() && before == nullptr) return {};
  const model::NodeGroup group =
      request.has_set_companion() ? companion_group(before, request.set_companion()) : *before;
  const model::CompanionKind* kind = model::find_companion_kind(context.companions, group.companion().kind());
  if (kind == nullptr) return {};
  const std::uint32_t count =
      std::max({request.has_set_companion() ? group.count() : 0, request.scale().count(), request.resize().count()});
  if (count > kind->instances_max.value_or(count))
    return refuse("count", fmt::format("must be at most {} for the kind {}", *kind->instances_max, kind->name),
                  "range");
  if (!request.has_set_companion()) return {};
  if (before != nullptr && before->companion().kind() != kind->name)
    ESAAS_CHECK(check_no_workers(state, cluster, name, kind->name, context));
  if (kind->sibling_kind.empty()) return {};
  const state::Cluster to_be = definition::cluster_to_be(state, cluster);
  const std::string sibling(state::parameter_of(group.companion(), model::kSiblingParameter));
  const auto found = installed_companion(to_be, sibling);
  if (sibling != name && found && (*found)->companion().kind() == kind->sibling_kind) return {};
  return refuse("parameters.sibling", "must name a companion of the kind " + kind->sibling_kind + ": set that first",
                "known_sibling");
}

Result<void> check_companion_engines(const state::FleetState& state, const state::Cluster& cluster,
                                     const model::Request& request, const Context& context) {
  if (!request.has_set_companion() && !request.has_upgrade() && !request.has_copy()) return {};
  const state::Cluster* source =
      request.has_copy() ? state.find_cluster(request.copy().source()) : state::source_of(state, cluster);
  const state::Cluster& leader = source == nullptr ? cluster : *source;
  Pairing pairing;
  pairing.add(state, cluster);
  pairing.add(state, leader);
  for (const state::Cluster* follower : state::followers_of(state, leader)) pairing.add(state, *follower);
  // Only what the request brings is judged.
  if (request.has_set_companion()) pairing.companions.clear();
  if (request.has_upgrade()) pairing.engines.clear();
  pairing.add(request);
  for (const auto& [name, kind_name] : pairing.companions) {
    const model::CompanionKind* kind = model::find_companion_kind(context.companions, kind_name);
    for (const std::string& engine : pairing.engines) {
      if (kind == nullptr || kind->works_with(engine)) continue;
      return fail(ErrorCode::kConflict,
                  fmt::format("companion {} ({}) works with {}, not with {}{}", name, kind_name, joined(kind->engines),
                              model::engine_title(engine), request.has_set_companion() ? "" : ": remove it first"),
                  "", "companion_works_with_engine");
    }
  }
  return {};
}

}  // namespace esaas::command
