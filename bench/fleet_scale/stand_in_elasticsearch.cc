#include "bench/fleet_scale/stand_in_elasticsearch.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <sys/epoll.h>

#include <algorithm>
#include <array>
#include <map>

#include "bench/fleet_scale/slots.h"
#include "reconcilers/engines/rest/state_parts.h"

namespace esaas::bench {
namespace {

constexpr std::string_view kHealth =
    R"(,"status":"green","number_of_nodes":3,"number_of_data_nodes":3,"active_shards":6,"relocating_shards":0,)"
    R"("initializing_shards":0,"unassigned_shards":0)";
constexpr std::string_view kState =
    R"(,"state_uuid":"s","master_node":"n0","nodes":{"n0":{"name":"data-0","ephemeral_id":"e0"},)"
    R"("n1":{"name":"data-1","ephemeral_id":"e1"},"n2":{"name":"data-2","ephemeral_id":"e2"}},)"
    R"("metadata":{"cluster_coordination":{"last_committed_config":["n0","n1","n2"]},"indices":{"logs":{)"
    R"("state":"open","settings":{"index":{"number_of_shards":"3","number_of_replicas":"1"}}}}},)"
    R"("routing_table":{"indices":{"logs":{"shards":{)"
    R"("0":[{"state":"STARTED","primary":true,"node":"n0","shard":0},)"
    R"({"state":"STARTED","primary":false,"node":"n1","shard":0}],)"
    R"("1":[{"state":"STARTED","primary":true,"node":"n1","shard":1},)"
    R"({"state":"STARTED","primary":false,"node":"n2","shard":1}],)"
    R"("2":[{"state":"STARTED","primary":true,"node":"n2","shard":2},)"
    R"({"state":"STARTED","primary":false,"node":"n0","shard":2}]}}}})";
constexpr std::string_view kNodeStats =
    R"("indices":{"docs":{"count":20},"store":{"size_in_bytes":7709},"translog":{"size_in_bytes":1595},)"
    R"("indexing":{"index_total":20,"index_time_in_millis":53},"search":{"query_total":1,"query_time_in_millis":12}},)"
    R"("os":{"cpu":{"load_average":{"1m":1.36}}},"process":{"cpu":{"total_in_millis":6950}},)"
    R"("jvm":{"uptime_in_millis":16809,"mem":{"heap_used_in_bytes":62656736,"heap_max_in_bytes":259522560}},)"
    R"("thread_pool":{"get":{"rejected":0},"search":{"rejected":0},"write":{"rejected":0},"flush":{"rejected":0}},)"
    R"("fs":{"total":{"total_in_bytes":270553174016,"available_in_bytes":155023505408}})";

std::string_view members_for(std::string_view path) {
  static const std::string kStats = fmt::format(
      R"(,"nodes":{{"n0":{{"name":"data-0",{0}}},"n1":{{"name":"data-1",{0}}},"n2":{{"name":"data-2",{0}}}}})",
      kNodeStats);
  if (path.starts_with("/_cluster/health")) return kHealth;
  if (path.starts_with(es::kVersionPath)) return R"(,"state_uuid":"s","master_node":"n0")";
  if (path.starts_with("/_cluster/state")) return kState;
  if (path.starts_with("/_cluster/settings")) return R"(,"persistent":{},"transient":{})";
  return path.starts_with("/_nodes/stats") ? std::string_view(kStats) : R"(,"acknowledged":true)";
}

std::size_t cluster_behind(const Socket& socket) {
  sockaddr_in own{};
  socklen_t size = sizeof own;
  getsockname(socket.descriptor(), reinterpret_cast<sockaddr*>(&own), &size);
  return cluster_at(ntohl(own.sin_addr.s_addr), ntohs(own.sin_port));
}

}  // namespace

std::string elasticsearch_body(std::size_t cluster, std::string_view path) {
  if (path.starts_with(es::kIndexSettingsPath))
    return R"({"logs":{"settings":{"index":{"number_of_shards":"3","number_of_replicas":"1"}}}})";
  if (path.starts_with(es::kAllAliasesPath) || path.starts_with(es::kRepositoriesPath)) return "{}";
  return fmt::format(R"({{"cluster_name":"{}"{}}})", cluster_name(cluster), members_for(path));
}

Result<std::vector<Socket>> StandInElasticsearch::listen() {
  std::vector<Socket> listeners;
  for (std::size_t i = 0; i < 2 * kSlotsPerAgent; ++i) {
    ESAAS_TRY(Socket listener, Socket::listen(static_cast<std::uint16_t>(kFirstNodePort + i)));
    listeners.push_back(std::move(listener));
  }
  return listeners;
}

StandInElasticsearch::StandInElasticsearch(std::vector<Socket> listeners, std::size_t clusters)
    : listeners_(std::move(listeners)),
      polled_at_(clusters),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

bool StandInElasticsearch::has_all_polled(Steady::time_point since) const {
  return std::ranges::all_of(polled_at_, [&](const auto& at) { return at.load() >= since; });
}

void StandInElasticsearch::run(const std::stop_token& stop) {
  const Socket poller(epoll_create1(EPOLL_CLOEXEC));
  const auto watch = [&](const Socket& socket) {
    epoll_event wanted{.events = EPOLLIN, .data = {.fd = socket.descriptor()}};
    epoll_ctl(poller.descriptor(), EPOLL_CTL_ADD, socket.descriptor(), &wanted);
  };
  std::ranges::for_each(listeners_, watch);
  std::map<int, std::pair<std::size_t, Socket>> connections;
  std::array<epoll_event, 256> ready{};
  while (!stop.stop_requested()) {
    const int count = epoll_wait(poller.descriptor(), ready.data(), ready.size(), 100);
    for (int i = 0; i < count; ++i) {
      const int descriptor = ready[static_cast<std::size_t>(i)].data.fd;
      if (const auto known = connections.find(descriptor); known == connections.end()) {
        Socket socket = std::ranges::find(listeners_, descriptor, &Socket::descriptor)->accept();
        watch(socket);
        const int accepted = socket.descriptor();
        connections.try_emplace(accepted, cluster_behind(socket), std::move(socket));
      } else if (known->second.second.receive()) {
        answer(known->second.second, known->second.first);
      } else {
        connections.erase(known);
      }
    }
  }
}

void StandInElasticsearch::answer(Socket& socket, std::size_t cluster) {
  while (const auto request = socket.take_message()) {
    const std::string_view path = std::string_view(request->head).substr(request->head.find(' ') + 1);
    const std::string body = elasticsearch_body(cluster, path);
    socket.send(fmt::format("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n{}", body.size(), body));
    // Each poll has one of these. The second is the state as earlier versions ask for it, which are measured as peers.
    if (!path.starts_with(es::kVersionPath) && !path.starts_with("/_cluster/state/master_node,")) continue;
    ++polls_;
    if (cluster < polled_at_.size()) polled_at_[cluster] = Steady::now();
  }
}

}  // namespace esaas::bench
