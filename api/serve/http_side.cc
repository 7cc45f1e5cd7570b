#include "api/serve/http_side.h"

#include <prometheus/registry.h>

#include <memory>
#include <utility>

#include "api/routes/controllers/controller_routes.h"
#include "api/routes/monitoring/fleet_gauges.h"
#include "api/serve/setup_findings.h"
#include "api/serve/wiring.h"
#include "reconcilers/runtime/gateway/table.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/log/free_space.h"

namespace esaas::api {
namespace {

constexpr std::size_t kReadThreads = 2;

void add_certificate_status(const http::Certificate& certificate, reports::Setup& setup) {
  const http::Certificate::Status status = certificate.status();
  setup.certificate_expires_at = status.expires_at;
  if (status.problem.empty()) return;
  setup.findings.push_back({"certificates", "", "The API still serves its former certificate: " + status.problem,
                            "Replace the files of [http.tls]. No restart is needed."});
}

std::shared_ptr<gateway::Table> gateways_of(const HttpGround& ground) {
  if (!ground.config.gateways.exist()) return nullptr;
  return std::make_shared<gateway::Table>(
      ground.config.gateways, std::chrono::seconds(ground.config.certificate_lifetime_s), ground.secrets, ground.now());
}

}  // namespace

HttpSide::HttpSide(HttpGround ground)
    : ground_(std::move(ground)),
      reads_("http-read", kReadThreads),
      renaming_log_(ground_.log),
      read_log_(renaming_log_, reads_.stop()),
      feed_(ground_.log),
      metrics_(std::make_shared<prometheus::Registry>()),
      sign_ins_(ground_.config.sign_in),
      data_sizes_(ground_.controller) {}

void HttpSide::stop() {
  if (server_) server_->stop();
  reads_.finish();
  sign_ins_.finish();
}

Result<void> HttpSide::start() {
  add_gauges();
  if (!ground_.is_standby) add_leader_gauges();
  const PeerGround* peers = ground_.peers;
  if (peers != nullptr) add_peer_gauges(metrics_, peers->peers);
  const auto certificate = peers != nullptr ? peers->certificate : std::make_shared<http::Certificate>();
  const auto update_setup = [certificate](reports::Setup& setup) { add_certificate_status(*certificate, setup); };
  ApiService& service = service_.emplace(Foundation{.front = ground_.controller,
                                                    .log = read_log_,
                                                    .reads = reads_,
                                                    .feed = feed_,
                                                    .metrics = metrics_,
                                                    .limits = ground_.config.http.limits,
                                                    .now = ground_.now,
                                                    .version = ground_.version,
                                                    .secrets = &ground_.secrets,
                                                    .sink_progress = ground_.sink_progress,
                                                    .backups = ground_.backups,
                                                    .past_states = &ground_.past_states,
                                                    .catalogue = offerings_of(ground_.config),
                                                    .sign_ins = &sign_ins_,
                                                    .cookies = http::Cookies(ground_.config.sign_in.secure_cookies),
                                                    .data_sizes = &data_sizes_,
                                                    .monitor = ground_.monitor,
                                                    .companions = ground_.config.companions.get(),
                                                    .peers = peers != nullptr ? &peers->peers : nullptr,
                                                    .setup = setup_of(ground_.config),
                                                    .update_setup = update_setup,
                                                    .firewall = firewall_,
                                                    .secret_files = ground_.secret_files,
                                                    .gateways = gateways_of(ground_)});
  http::ServerSettings settings = server_settings_of(ground_.config);
  settings.certificate = certificate;
  settings.on_exception = [](std::string_view what) { log::error("request_failed", {{"why", std::string(what)}}); };
  http::Service* first = &service;
  if (peers != nullptr) {
    settings.listener = peers->listener;
    first = &peer_service_.emplace(PeerService::Ground{.api = service,
                                                       .front = ground_.controller,
                                                       .log = ground_.log,
                                                       .data_dir = ground_.config.data_dir,
                                                       .reads = reads_,
                                                       .peers = peers->peers,
                                                       .link = peers->link,
                                                       .leads = !ground_.is_standby});
  }
  http::Server& server = server_.emplace(std::move(settings), *first);
  ESAAS_CHECK(server.start());
  log::info("serving", {{"address", ground_.config.http.address}, {"port", std::to_string(server.port())}});
  return {};
}

void HttpSide::add_gauges() {
  const loop::Front& front = ground_.controller;
  metrics_.add_gauge("esaas_log_durable_seq", "The newest event that is on disk",
                     [&front] { return static_cast<double>(front.status().durable_seq); });
  metrics_.add_gauge("esaas_log_events_to_index", "Events of an older program that still lack index entries",
                     [this] { return static_cast<double>(ground_.log.events_to_index()); });
  metrics_.add_gauge("esaas_log_index_rebuild_failed", "1 when the last try to index them failed",
                     [this] { return ground_.log.index_failure() ? 1.0 : 0.0; });
  metrics_.add_gauge("esaas_http_connections", "Open connections",
                     [this] { return server_ ? static_cast<double>(server_->connections()) : 0.0; });
}

/// A standby has none of these, so that no alert fires for it and no sum counts the fleet twice.
void HttpSide::add_leader_gauges() {
  using Host = loop::Front;
  const auto gauge = [this](const char* name, const char* help, auto read) {
    metrics_.add_gauge(name, help,
                       [&controller = ground_.controller, read] { return static_cast<double>(read(controller)); });
  };
  gauge("esaas_log_pending_events", "Events that are sequenced and not on disk", [](const Host& host) {
    const auto status = host.status();
    return status.sequenced_seq - status.durable_seq;
  });
  gauge("esaas_log_writable", "1 while commands are accepted",
        [](const Host& host) { return host.status().log_writable ? 1 : 0; });
  gauge("esaas_log_disk_full", "1 while the log is only read, because its disk was full",
        [](const Host& host) { return host.status().mesos_problem == store::kDiskFull ? 1 : 0; });
  gauge("esaas_mesos_connected", "1 while subscribed to a master",
        [](const Host& host) { return host.status().mesos_connected ? 1 : 0; });
  gauge("esaas_controller_queued_commands", "Commands that wait for the controller",
        [](const Host& host) { return host.status().queued_commands; });
  gauge("esaas_controller_leader_term", "Starts of a controller on this log",
        [](const Host& host) { return host.status().leader_term; });
  gauge("esaas_fleet_clusters", "Clusters that exist", [](const Host& host) { return host.fleet().clusters.size(); });
  gauge("esaas_platforms_disconnected", "Platforms that do not answer", [](const Host& host) {
    return std::ranges::count(host.status().platforms, false, &loop::PlatformState::connected);
  });
  add_fleet_gauges(metrics_, ground_.controller);
  add_gap_gauges(metrics_, ground_.controller, [this] { return firewall_->current_at(ground_.now()); });
  add_sink_gauges(metrics_, ground_.controller, ground_.log, ground_.sink_progress);
}

}  // namespace esaas::api
