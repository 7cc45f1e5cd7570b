#include "reconcilers/fleet/preview/write_block.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/base/time.h"
#include "core/model/remote_cluster.h"
#include "core/model/rule_ids.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "reconcilers/engines/rest/http_clients.h"

namespace esaas::reconcile {
namespace {

/// Beyond those of an ordinary pass: to set the block, and to read and compare the definitions.
constexpr int kMasterRequests = 20;
/// For the log's commits and the proxies' move.
constexpr Duration kHandover = std::chrono::seconds{1};
constexpr Duration kClientsAreRecentFor = std::chrono::minutes{1};

}  // namespace

bool switch_blocks_writes(const state::Cluster& cluster, const model::Request& request) {
  if (request.has_copy()) return !request.copy().standby() && !model::is_url(request.copy().source());
  return request.has_switch_over() && !request.switch_over().force() && state::leads_to_source(cluster);
}

std::vector<std::string> write_block_outlook(const state::Cluster& cluster, const model::Request& request,
                                             const copy::Meter* meter) {
  if (!switch_blocks_writes(cluster, request)) return {};
  std::string estimate = "The write block can be estimated only once the copy follows as a standby.";
  if (meter != nullptr && meter->pass_us >= 0) {
    const Duration pass{meter->pass_us.load()};
    const Duration block = pass + kMasterRequests * Duration{meter->master_us.load()} + kHandover;
    estimate = fmt::format("Writes would be blocked for about {}; a recent pass took {}.",
                           to_text(std::chrono::ceil<std::chrono::seconds>(block)), to_text(pass));
  }
  const std::chrono::seconds limit{std::max(request.copy().max_block_s(), request.switch_over().max_block_s())};
  if (limit.count() == 0) return {estimate, "The write block has no time limit; --max-block sets one."};
  return {estimate,
          fmt::format("If the switch has not committed after {}, the block is lifted and the copy keeps following.",
                      to_text(limit))};
}

std::vector<std::string> older_proxies_outlook(const state::Cluster& cluster, const state::Cluster& source) {
  std::vector<std::string> names;
  for (const state::Cluster* front : {&source, &cluster}) {
    for (const state::Node& node : front->nodes()) {
      const model::NodeGroup* group = state::find_group(front->spec(), node.group());
      if (group != nullptr && state::is_proxy(*group) && state::may_run(node) &&
          !node.task().inputs().serves_gateways())
        names.push_back(front->name() + "/" + node.name());
    }
  }
  if (names.empty()) return {};
  return {fmt::format("These proxies are of an older version, and are restarted before the write block: {}.",
                      fmt::join(names, ", "))};
}

std::string cluster_with_direct_clients(const state::Cluster& cluster, const model::Request& request) {
  if (request.has_release()) return request.release().detach() ? "" : cluster.name();
  if (state::is_guarded(cluster.following()) && request.has_copy()) return cluster.name();
  if (request.has_copy()) return model::is_url(request.copy().source()) ? "" : request.copy().source();
  // A switch is forced when its source does not answer.
  return switch_blocks_writes(cluster, request) ? cluster.following().source() : "";
}

Questions questions_about_clients() {
  Questions questions;
  questions.definitions.emplace_back(es::kHttpClientsPath);
  return questions;
}

std::string direct_clients_outlook(const state::Cluster& cluster, const state::Cluster& used, const Observation* seen) {
  const auto held = std::ranges::find(used.holds(), rule::kDirectClientsAreSeen, &state::Hold::rule);
  if (held != used.holds().end()) return held->why().substr(0, held->why().find('\n'));
  std::set<std::string> own_hosts;
  for (const state::Cluster* one : {&cluster, &used}) state::add_companion_hosts(*one, own_hosts);
  const bool has_answer = seen != nullptr && seen->definitions.contains(es::kHttpClientsPath);
  const auto clients = es::parse_http_clients(has_answer ? seen->definitions.at(es::kHttpClientsPath) : "",
                                              kClientsAreRecentFor, own_hosts);
  if (!clients) return fmt::format("It is not known which clients use the nodes of {} directly.", used.name());
  if (!clients->has_names) {
    return fmt::format(
        "Open connections to the nodes of {}: {}. Its engine does not tell those of direct clients from those of "
        "ESaaS and the proxies.",
        used.name(), clients->open);
  }
  if (clients->names.empty())
    return fmt::format("No client has used the nodes of {} directly in the last minute.", used.name());
  return fmt::format("These clients use the nodes of {} directly, and would not be moved: {}.", used.name(),
                     fmt::join(clients->names, ", "));
}

}  // namespace esaas::reconcile
