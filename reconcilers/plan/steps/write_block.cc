#include "reconcilers/plan/steps/write_block.h"

#include "core/model/capabilities.h"
#include "core/state/evolve_elasticsearch.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/engines/rest/write_block.h"

namespace esaas::reconcile {
namespace {

WantedRequest block_request(std::string_view purpose, std::string subject, es::SettingRequest request) {
  return {.purpose = std::string(purpose),
          .subject = std::move(subject),
          .method = std::move(request.method),
          .path = es::with_timeouts(request.path),
          .body = std::move(request.body)};
}

}  // namespace

WantedRequest write_block_request(std::string_view purpose, const std::string& indices, bool is_blocked) {
  return block_request(purpose, indices, es::index_block_request("/" + path_escaped(indices), is_blocked));
}

WantedRequest block_until_committed_request(const std::string& indices) {
  return block_request(state::kBlockUntilCommitted, indices,
                       es::block_until_committed_request("/" + path_escaped(indices)));
}

WantedRequest synced_flush_request(std::string_view purpose, const std::string& indices) {
  return {.purpose = std::string(purpose),
          .subject = indices,
          .method = "POST",
          .path = "/" + path_escaped(indices) + "/_flush/synced?filter_path=**.reason"};
}

WantedRequest read_only_request(std::string_view purpose, std::string_view value) {
  return block_request(purpose, "", es::cluster_block_request(value));
}

event::Event flush_intended(const View& view, const std::string& node) {
  return intent_of(
      {.purpose = std::string(state::kFlush),
       .node = node,
       .method = "POST",
       .path = can::kSyncedFlush.contains(view.cluster().spec().version()) ? "/_flush/synced" : "/_flush"});
}

const state::ElasticsearchRequest* find_flush(const state::Cluster& cluster, const std::string& node,
                                              std::uint64_t since_seq) {
  const state::ElasticsearchRequest* found = nullptr;
  for (const state::ElasticsearchRequest& request : cluster.requests()) {
    if (request.purpose() != state::kFlush || request.node() != node || request.seq() < since_seq) continue;
    found = &request;
  }
  return found;
}

/// A flush also fails while a shard recovers. That shows the end of the writes too, once queued ones have had their
/// turn.
Writes writes_after(const View& view, const state::ElasticsearchRequest* flush, Time since) {
  constexpr Duration kQueueLasts = std::chrono::seconds{30};
  if (flush == nullptr) return Writes::kNeedFlush;
  if (!flush->answered()) return Writes::kUnknown;
  if (flush->accepted()) return Writes::kEnded;
  const Time answered = from_us(flush->answered_at_us());
  const bool is_late = answered >= since + kQueueLasts;
  if (is_late && es::kind_of_error(flush->why()) != es::ErrorKind::kWritesAreRunning) return Writes::kEnded;
  if (view.now() < answered + std::max(view.settings().poll_interval, (answered - since) / 30)) return Writes::kUnknown;
  return is_late ? Writes::kRunning : Writes::kNeedFlush;
}

}  // namespace esaas::reconcile
