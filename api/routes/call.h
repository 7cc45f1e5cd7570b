#pragma once
// Call: one authenticated request on its way through a route, and what routes stand on. Lives in the coroutine of
// ApiService::handle for as long as the route runs.

#include <boost/asio/awaitable.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "api/auth/access.h"
#include "api/auth/credential.h"
#include "api/http/exchange.h"
#include "api/http/limits.h"
#include "api/http/response.h"
#include "api/http/target.h"
#include "api/routes/clusters/offering.h"
#include "api/routes/fleet/planned_cache.h"
#include "api/routes/read_pool.h"
#include "api/routes/shares.h"
#include "core/base/time.h"
#include "core/commands/decide.h"
#include "reconcilers/fleet/reports/findings.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/firewall/firewall_table.h"
#include "reconcilers/runtime/sinks/progress.h"

namespace esaas::store {
class EventLog;
class SecretStore;
class PastStates;
}  // namespace esaas::store

namespace esaas::gateway {
class Table;
}
namespace esaas::ha {
class Peers;
}
namespace esaas::jobs {
class BackupService;
}
namespace esaas::monitor {
class Monitor;
}

namespace esaas::api {

class DataSizes;
class EventFeed;
class Metrics;
class SecretFiles;
struct Route;
struct SignIns;

/// What the routes stand on. All of it outlives the server.
struct Foundation {
  loop::Front& front;
  const store::EventLog& log;
  Reads reads;
  EventFeed& feed;
  Metrics& metrics;
  http::Limits limits;
  std::function<Time()> now;
  std::string version;
  store::SecretStore* secrets = nullptr;  ///< null: none can be kept
  /// How far a sink is now; null, or nothing for one that does not run. Any thread.
  std::function<std::optional<sinks::Progress>(std::string_view sink)> sink_progress = nullptr;
  jobs::BackupService* backups = nullptr;    ///< null: none are taken
  store::PastStates* past_states = nullptr;  ///< null: nothing can be asked of the past
  std::vector<Offering> catalogue = {};
  SignIns* sign_ins = nullptr;  ///< null: nobody can sign in
  http::Cookies cookies = http::Cookies(false);
  DataSizes* data_sizes = nullptr;                        ///< null: none are measured
  monitor::Monitor* monitor = nullptr;                    ///< null: no samples are taken
  const model::CompanionCatalogue* companions = nullptr;  ///< null: there are no kinds
  const ha::Peers* peers = nullptr;                       ///< null: this controller is alone
  reports::Setup setup = {};
  /// Adds what changes while the controller runs to a copy of `setup`; may be null. Any thread.
  std::function<void(reports::Setup&)> update_setup = nullptr;
  std::shared_ptr<reports::FirewallTable> firewall = std::make_shared<reports::FirewallTable>();
  SecretFiles* secret_files = nullptr;                 ///< null: this controller launches nothing
  std::shared_ptr<gateway::Table> gateways = nullptr;  ///< null: none are configured
  std::shared_ptr<Shares> shares = std::make_shared<Shares>(limits);
  std::shared_ptr<PlannedCache> planned = std::make_shared<PlannedCache>();
};

struct Call {
  const Foundation& foundation;
  std::shared_ptr<http::Exchange> exchange;
  http::Target target;
  std::vector<std::string> parameters;  ///< of the path template, in order
  command::Caller caller;
  auth::Credential credential = {};
  /// Of a request that is answered well and was followed in part only: what was refused. The audit has it.
  std::optional<Error> refused_part = {};
  /// Of a request whose body names its cluster, for the audit of a refusal.
  std::string cluster = {};
  const Route* route = nullptr;

  [[nodiscard]] const http::Request& request() const { return exchange->request; }
};

/// A route that answers from memory, and one that has to wait. An error becomes a problem.
using Answer = boost::asio::awaitable<Result<http::Response>>;
using SyncHandler = Result<http::Response> (*)(Call&);
using AsyncHandler = Answer (*)(Call&);

/// As a routes.yaml declares it; README.md explains the members.
struct Route {
  using Handler = std::variant<SyncHandler, AsyncHandler>;
  enum class Standby : std::uint8_t { kCopy, kLeader, kOwn };

  http::Verb verb = http::Verb::kGet;
  std::string_view path;
  auth::Access access;
  Handler handler;
  bool takes_at = false;
  Standby standby = Standby::kCopy;
  int change = 0;  ///< the number of a field of model::Request; 0: none
  std::optional<command::Resource::Kind> resource = {};
};

std::span<const Route> all_routes();

}  // namespace esaas::api
