#include "reconcilers/fleet/preview/write_block.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/time.h"
#include "core/model/remote_cluster.h"
#include "core/state/following.h"

namespace esaas::reconcile {
namespace {

/// Beyond those of an ordinary pass: to set the block, and to read and compare the definitions.
constexpr int kMasterRequests = 20;
/// For the log's commits and the proxies' move.
constexpr Duration kHandover = std::chrono::seconds{1};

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

}  // namespace esaas::reconcile
