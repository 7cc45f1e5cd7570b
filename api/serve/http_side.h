#pragma once
// HttpSide: the API on its port, with what answers need besides the controller: reads, event streams, metrics. The same
// whether the controller controls, or only shows what the log holds.

#include <functional>
#include <optional>
#include <string>

#include "api/config/config.h"
#include "api/http/certificate.h"
#include "api/http/server.h"
#include "api/routes/api_service.h"
#include "api/routes/controllers/peer_service.h"
#include "api/routes/fleet/data_sizes.h"
#include "api/routes/log/event_feed.h"
#include "api/routes/monitoring/metrics.h"
#include "api/routes/people/sign_ins.h"
#include "api/routes/read_pool.h"
#include "api/routes/sinks/sink_status.h"
#include "core/base/time.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/jobs/backup_service.h"
#include "store/log/renaming_log.h"
#include "store/log/rocksdb_event_log.h"
#include "store/log/stoppable_log.h"
#include "store/secrets/secret_store.h"
#include "store/snapshots/past_states.h"

namespace esaas::api {

/// What the API of a controller among several needs besides.
struct PeerGround {
  const ha::Peers& peers;
  ha::PeerLink& link;
  std::shared_ptr<const http::Listener> listener;
  /// It outlives terms, so that broken files keep no standby from taking over.
  std::shared_ptr<http::Certificate> certificate = std::make_shared<http::Certificate>();
};

/// All of it outlives the HttpSide.
struct HttpGround {
  const config::Config& config;
  const std::string& version;
  loop::Front& controller;
  store::DurableLog& log;
  store::SecretStore& secrets;
  jobs::BackupService* backups;  ///< null on a standby
  store::PastStates& past_states;
  SinkProgress sink_progress;
  std::function<Time()> now;
  monitor::Monitor* monitor = nullptr;
  const PeerGround* peers = nullptr;  ///< null: the controller is alone
  bool is_standby = false;
  SecretFiles* secret_files = nullptr;
};

class HttpSide {
 public:
  explicit HttpSide(HttpGround ground);
  HttpSide(const HttpSide&) = delete;
  HttpSide& operator=(const HttpSide&) = delete;
  ~HttpSide() { stop(); }

  /// Listens. Errors: those of http::Server::start.
  Result<void> start();
  /// Ends what is asked and read. To be called before the controller is stopped, and this is to live until that is:
  /// answers may come until then.
  void stop();

 private:
  void add_gauges();
  void add_leader_gauges();

  HttpGround ground_;
  ReadPool reads_;
  store::RenamingLog renaming_log_;
  store::StoppableLog read_log_;
  EventFeed feed_;
  std::shared_ptr<reports::FirewallTable> firewall_ = std::make_shared<reports::FirewallTable>();
  Metrics metrics_;
  SignIns sign_ins_;
  DataSizes data_sizes_;
  std::optional<ApiService> service_;
  std::optional<PeerService> peer_service_;
  std::optional<http::Server> server_;
};

}  // namespace esaas::api
