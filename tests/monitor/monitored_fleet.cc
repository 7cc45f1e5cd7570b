#include "tests/monitor/monitored_fleet.h"

#include <pthread.h>
#include <boost/json.hpp>

#include <deque>
#include <fstream>
#include <thread>

#include "api/auth/token.h"
#include "api/http/server.h"
#include "api/routes/api_service.h"
#include "api/routes/log/event_feed.h"
#include "api/routes/monitoring/metrics.h"
#include "bench/converged_cluster.h"
#include "core/base/assert.h"
#include "reconcilers/runtime/host/controller_host.h"
#include "reconcilers/runtime/monitor/fleet_monitor.h"
#include "tests/reconcilers/elasticsearch/fake_node.h"
#include "tests/store/memory_event_log.h"
#include "tests/store/temp_directory.h"
#include "tests/support/source_dir.h"

namespace esaas::test {
namespace {

Time wall_now() { return std::chrono::floor<Duration>(std::chrono::system_clock::now()); }

/// The recorded node three times, as the member that follows cluster_name.
std::string three_nodes(const std::string& file) {
  std::string text;
  std::getline(std::ifstream(source_dir() + "/tests/monitor/data/" + file), text);
  boost::json::object node = boost::json::parse(text).at("nodes").as_object().begin()->value().as_object();
  boost::json::object nodes;
  for (const char* name : {"data-0", "data-1", "data-2"}) {
    node["name"] = name;
    nodes[name] = node;
  }
  return R"(,"nodes":)" + boost::json::serialize(nodes);
}

std::string body_for(const std::string& cluster, const std::string& request) {
  static const std::string kFiltered = three_nodes("node_stats.json");
  static const std::string kFull = three_nodes("node_stats_full.json");
  const std::string head = R"({"cluster_name":")" + cluster + '"';
  if (request.starts_with("GET /_nodes/stats"))
    return head + (request.contains("filter_path") ? kFiltered : kFull) + "}";
  return head + R"(,"status":"green","version":{"number":"7.17.28","lucene_version":"8.11.3"}})";
}

}  // namespace

struct MonitoredFleet::Parts {
  store::testing::TempDirectory folder;
  api::config::Config config;
  api::auth::NewToken token = api::auth::make_token();
  boost::asio::io_context io{1};
  std::deque<FakeNode> nodes;
  std::jthread model;
  store::MemoryEventLog log;
  std::unique_ptr<loop::ControllerHost> host;
  std::unique_ptr<monitor::Monitor> monitor;
  api::ReadPool reads{"test", 2};
  api::EventFeed feed{log};
  api::Metrics metrics{std::make_shared<prometheus::Registry>()};
  std::unique_ptr<api::ApiService> service;
  std::unique_ptr<api::http::Server> server;

  void serve(state::FleetState fleet) {
    state::Token& admin = *fleet.head.add_tokens();
    admin.set_token_id(token.token_id);
    admin.set_hash(token.hash);
    admin.set_role(model::TOKEN_ROLE_ADMIN);
    admin.set_expires_at_us(to_us(wall_now() + std::chrono::days{1}));
    admin.add_addresses("127.0.0.1");
    loop::HostConfig settings;
    settings.only_reads = true;
    settings.now = wall_now;
    host = std::make_unique<loop::ControllerHost>(std::move(settings), log, nullptr, std::move(fleet));
    host->start();
    monitor = monitor::start_fleet_monitor({config.monitoring, config.data_dir, config.free_space_reserve_mib,
                                            std::chrono::seconds(config.certificate_lifetime_s), config.kafkas, *host,
                                            log, nullptr, wall_now});
    service = std::make_unique<api::ApiService>(api::Foundation{.front = *host,
                                                                .log = log,
                                                                .reads = reads,
                                                                .feed = feed,
                                                                .metrics = metrics,
                                                                .limits = {},
                                                                .now = wall_now,
                                                                .version = "test",
                                                                .monitor = monitor.get()});
    server = std::make_unique<api::http::Server>(api::http::ServerSettings{}, *service);
    ESAAS_ASSERT(server->start().has_value(), "a port of loopback is free");
  }
};

MonitoredFleet::MonitoredFleet(std::size_t clusters, const monitor::MonitoringConfig& settings)
    : parts_(std::make_unique<Parts>()) {
  parts_->config.data_dir = parts_->folder.path();
  parts_->config.monitoring = settings;
  parts_->config.free_space_reserve_mib = 0;
  state::FleetState fleet;
  for (std::size_t i = 0; i < clusters; ++i) {
    const std::string name = "c" + std::to_string(i);
    const FakeNode& model =
        parts_->nodes.emplace_back(parts_->io, [this, name](const std::string& request, const std::string&) {
          std::string answer = FakeNode::http(is_down ? 503 : 200, body_for(name, request));
          ++requests;
          answered_bytes += answer.size();
          return answer;
        });
    state::Cluster& cluster = fleet.clusters[name] = bench::converged_cluster(name, 3);
    cluster.set_created_seq(i + 1);
    for (state::Node& node : *cluster.mutable_nodes()) {
      node.mutable_place()->set_hostname(model.endpoint().host);
      node.mutable_place()->set_http_port(model.endpoint().port);
    }
  }
  parts_->model = std::jthread([this] { parts_->io.run(); });
  parts_->serve(std::move(fleet));
}

MonitoredFleet::~MonitoredFleet() {
  parts_->server->stop();
  parts_->reads.finish();
  parts_->monitor.reset();
  parts_->host->stop();
  parts_->io.stop();
}

std::uint16_t MonitoredFleet::api_port() const { return parts_->server->port(); }
std::uint16_t MonitoredFleet::port_of_c0() const {
  return static_cast<std::uint16_t>(parts_->host->cluster("c0")->nodes(0).place().http_port());
}
const std::string& MonitoredFleet::token() const { return parts_->token.token; }

Duration MonitoredFleet::model_cpu() const {
  clockid_t clock{};
  timespec used{};
  pthread_getcpuclockid(parts_->model.native_handle(), &clock);
  clock_gettime(clock, &used);
  return std::chrono::seconds{used.tv_sec} + Duration{used.tv_nsec / 1000};
}

}  // namespace esaas::test
