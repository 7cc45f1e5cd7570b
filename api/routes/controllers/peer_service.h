#pragma once
// PeerService: the API of a controller among several, in front of the routes. Every answer says who gave it and how
// current that one is. A standby answers reads from its copy and forwards to the leader:
//   - every change, and then waits for its own copy, so that the client reads what it wrote
//   - reads of what only the leader knows: Mesos, Elasticsearch, samples, sinks, backups
//   - all reads while its copy lags
//   - reads that it would refuse: the leader may know a newer token, cluster or event, and it keeps the audit
// A read that cannot be forwarded is answered from the copy. Used on all shards at once.

#include <filesystem>

#include "api/http/router.h"
#include "api/http/service.h"
#include "api/routes/read_pool.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/ha/peer_link.h"
#include "reconcilers/runtime/ha/peers.h"
#include "store/log/rocksdb_event_log.h"

namespace esaas::api {

class PeerService final : public http::Service {
 public:
  /// All of it outlives the service.
  struct Ground {
    http::Service& api;
    const loop::Front& front;
    const store::DurableLog& log;
    std::filesystem::path data_dir;
    ReadPool& reads;
    const ha::Peers& peers;
    ha::PeerLink& link;
    bool leads = false;
  };

  explicit PeerService(Ground ground);

  [[nodiscard]] std::uint64_t body_bytes_max(http::Verb verb, std::string_view target) const override {
    return ground_.api.body_bytes_max(verb, target);
  }
  boost::asio::awaitable<http::Response> handle(std::shared_ptr<http::Exchange> exchange) override;

 private:
  enum class Way : std::uint8_t { kHere, kHereFirst, kLeaderFirst, kLeader };

  [[nodiscard]] Way way_of(const http::Request& request) const;
  [[nodiscard]] bool is_early(const http::Request& request, const http::Response& response) const;
  boost::asio::awaitable<http::Response> answer_client(std::shared_ptr<http::Exchange> exchange);
  boost::asio::awaitable<Result<http::Response>> answer_peer(std::shared_ptr<http::Exchange> exchange);
  boost::asio::awaitable<http::Response> answer_here(std::shared_ptr<http::Exchange> exchange);
  boost::asio::awaitable<void> catch_up(http::Exchange& exchange, const http::Response& of_leader) const;

  const Ground ground_;
  const std::string name_;
  http::Router ways_;
};

}  // namespace esaas::api
