#include "tests/simulation/features/companions.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/base/text.h"
#include "core/commands/companions.h"
#include "core/model/address.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "core/state/security.h"
#include "tests/simulation/lacks.h"

namespace esaas::simulation {
namespace {

using std::chrono::seconds;

/// Each group is named as its kind.
constexpr char kExporter[] = "exporter";
constexpr char kIndexer[] = "indexer";
constexpr char kWorker[] = "worker";  ///< of the exporter
constexpr char kKafka[] = "logs";

}  // namespace

std::shared_ptr<const model::CompanionCatalogue> companion_catalogue() {
  model::CompanionKind kind;
  kind.command = kCompanionCommand;
  kind.parameters.push_back({.name = "mode", .default_value = kCompanionWorks});
  kind.health = {.type = model::HealthCheck::Type::kHttp, .ready_after = seconds{2}};
  kind.kill_grace_ms = 1500;
  model::CompanionCatalogue catalogue{.kinds = {kind, kind, kind}};
  catalogue.kinds[0].name = kExporter;
  catalogue.kinds[1].name = kIndexer;
  catalogue.kinds[1].consumes_kafka = true;
  catalogue.kinds[1].access = model::CompanionAccess::kWrite;
  catalogue.kinds[2].name = kWorker;
  catalogue.kinds[2].sibling_kind = kExporter;
  catalogue.kinds[2].parameters.push_back({.name = model::kSiblingParameter, .default_value = kExporter});
  model::KafkaCluster& kafka = catalogue.kafkas.emplace_back();
  kafka.name = kKafka;
  kafka.brokers = {"kafka.example:9092"};
  kafka.tenants = {"*"};
  return std::make_shared<const model::CompanionCatalogue>(std::move(catalogue));
}

void Companions::begin() {
  installation_.around.probe = [this](const loop::CompanionAddress& address) -> Result<void> {
    const auto& running = installation_.mesos.runner().companions();
    const auto found = running.find(address.task_id);
    if (found == running.end() || found->second.mode != kCompanionWorks)
      return fail(ErrorCode::kUnavailable, "It does not answer.");
    return {};
  };
  repeat(seconds{10}, seconds{70}, [this] { act(); });
}

/// Again and again: a broken definition may still wait in a queue.
void Companions::end() {
  for (const auto& [name, cluster] : fleet().clusters) {
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      const auto& parameters = group.companion().parameters();
      const bool is_broken = !parameters.empty() && parameters[0].value() != kCompanionWorks;
      const auto repairs_it = [&](const std::string& id) {
        const model::SetCompanion& wanted = fleet().find_operation(id)->request().set_companion();
        return wanted.name() == group.name() && wanted.parameters(0).value() == kCompanionWorks;
      };
      if (is_broken && group.count() > 0 && std::ranges::none_of(cluster.queued_operations(), repairs_it))
        set(name, group.name(), kCompanionWorks);
    }
  }
  clock_.after(seconds{60}, [this] { end(); });
}

void Companions::act() {
  const state::Cluster* cluster = some_cluster();
  if (cluster == nullptr) return;
  const bool has_exporter = command::installed_companion(*cluster, kExporter).has_value();
  const std::string kind = has_exporter && prng_.chance(1, 3) ? kWorker : prng_.chance(1, 2) ? kExporter : kIndexer;
  if (state::find_group(cluster->spec(), kind) != nullptr && prng_.chance(1, 4)) {
    model::Request request;
    request.mutable_remove_companion()->set_name(kind);
    installation_.workload.ask(cluster->name(), std::move(request));
    return;
  }
  const bool works = prng_.chance(4, 5);
  set(cluster->name(), kind, works ? kCompanionWorks : prng_.chance(1, 2) ? kCompanionCrashes : "sick");
}

void Companions::set(const std::string& cluster, const std::string& kind, const std::string& mode) {
  model::Request request;
  model::SetCompanion& companion = *request.mutable_set_companion();
  companion.set_name(kind);
  companion.set_kind(kind);
  companion.set_count(static_cast<std::uint32_t>(prng_.between(1, 3)));
  model::Label& parameter = *companion.add_parameters();
  parameter.set_key("mode");
  parameter.set_value(mode);
  if (kind == kIndexer) {
    companion.mutable_kafka()->set_name(kKafka);
    companion.mutable_kafka()->add_topics("app");
  }
  installation_.workload.ask(cluster, std::move(request));
}

/// An indexer that ran during a last pass would commit messages whose writes are refused.
void Companions::check(const event::Event& event) {
  const model::Following& after = event.following_changed().after();
  if (after.stage() != model::COPY_STAGE_LAST_PASS) return;
  for (const auto& [id, launch] : installation_.mesos.runner().companions()) {
    if (!launch.consumes_kafka || (launch.cluster != event.cluster() && launch.cluster != after.source())) continue;
    const state::Node* node = state::find_node_by_task(*fleet().find_cluster(launch.cluster), id);
    if (node != nullptr && !state::is_out_of_sight(*node))
      journal_.violate("indexer " + id + " runs while writes to " + after.source() + " are blocked");
  }
}

void Companions::check_at_rest() {
  for (const auto& [id, launch] : installation_.mesos.runner().companions()) {
    const state::Cluster* cluster = fleet().find_cluster(launch.cluster);
    if (cluster == nullptr || state::find_node_by_task(*cluster, id) == nullptr) {
      journal_.violate("companion " + id + " belongs to nobody");
      continue;
    }
    const state::Cluster* serving = cluster->has_following() ? state::source_of(fleet(), *cluster) : cluster;
    if (serving != nullptr && runs_at_rest(*cluster) && runs_at_rest(*serving)) check_upstream(id, launch, *serving);
  }
}

/// It was told of data nodes that are there, and of the authority that they have now.
void Companions::check_upstream(const std::string& task_id, const CompanionLaunch& launch,
                                const state::Cluster& serving) {
  ++counts_["companion_at_rest"];
  if (launch.authority != (serving.spec().security() ? state::keys_of(serving) : ""))
    journal_.violate(
        fmt::format("companion {} trusts \"{}\" and cannot reach {}", task_id, launch.authority, serving.name()));
  for (const std::string_view address : split(launch.siblings, ',')) {
    const auto is_there = [&](const auto& entry) {
      const CompanionLaunch& other = entry.second;
      return other.cluster == launch.cluster && other.node.starts_with(kExporter) &&
             fmt::format("{}:{}", other.host, other.port) == address;
    };
    if (address.empty()) continue;
    ++counts_["sibling_at_rest"];
    if (std::ranges::none_of(installation_.mesos.runner().companions(), is_there))
      journal_.violate(fmt::format("companion {} works for {}, where no sibling runs", task_id, address));
  }
  for (const std::string& address : launch.addresses) {
    const bool is_there = std::ranges::any_of(installation_.elasticsearch.processes(), [&](const auto& entry) {
      const ElasticsearchLaunch& node = entry.second.launch;
      return node.cluster == serving.name() && node.holds_data &&
             fmt::format("{}:{}", node.host, node.http_port) == address;
    });
    if (!is_there)
      journal_.violate(
          fmt::format("companion {} sends to {}, which is no data node of {}", task_id, address, serving.name()));
  }
}

}  // namespace esaas::simulation
