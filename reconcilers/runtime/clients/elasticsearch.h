#pragma once
// Client: asks the nodes of managed clusters over HTTP, and sends them requests (decision 0058). Bodies are bounded,
// and a node that answers for another cluster (a port that was given to somebody else) counts as no answer. A `timeout`
// is for each answer, whatever the number of nodes; connecting has a short one of its own.
//
// Threads: made for one io_context that one thread runs; call it there, callbacks come there.
// Lifetime: calls that are under way keep what they need, so the client may go before its callbacks
// come; the io_context must outlive them.

#include <boost/asio/io_context.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/observation.h"

namespace boost::asio::ssl {
class context;
}

namespace esaas::http_client {
class ConnectionPool;
}

namespace esaas::es {

/// Where one node listens for HTTP.
struct Endpoint {
  std::string host;
  std::uint32_t port = 0;

  friend bool operator==(const Endpoint&, const Endpoint&) = default;
};

/// A managed cluster: its name (as in `cluster.name`) and the nodes to try, in this order. `request` takes an empty
/// name for any.
struct Target {
  std::string cluster;
  std::vector<Endpoint> endpoints;
  std::shared_ptr<boost::asio::ssl::context> tls = {};  ///< null: plain HTTP
  std::string authorization = {};                       ///< the header's value; a secret
  /// The node behind each endpoint, if only the elected master's own observation counts. Empty: nodes ask it.
  std::vector<std::string> names = {};
  std::uint64_t body_bytes_max = std::uint64_t{64} << 20;  ///< of each answer
  std::string prefix = {};                                 ///< before each path, for a cluster behind a reverse proxy
  std::string id = {};                                     ///< tells clusters of one name apart; empty: the name does
};

/// Whether an observation waits for slow side questions, or leaves them to the cluster's next one.
enum class SlowQuestions : std::uint8_t { kWait, kDefer };

struct ClusterMemory;

class Client {
 public:
  /// The moment at which a question is sent becomes the answer's `observed_at`.
  using Clock = std::function<Time()>;

  Client(boost::asio::io_context& context, Clock clock);

  /// Asks for health, shards and settings, and for `questions`. The callback always comes, once, and never from within
  /// this call: when no node answers, with health UNKNOWN. The observation's `asked` has the questions with an answer.
  void observe(Target target, reconcile::Questions questions, Duration timeout,
               std::function<void(reconcile::Observation)> callback, SlowQuestions slow = SlowQuestions::kWait);

  /// GETs the paths from the first node whose answer to the first path names the cluster. A later path that fails has
  /// an empty body. Errors: kUnavailable, kDeadlineExceeded, kNotFound (another cluster answered), kDataLoss.
  using Bodies = Result<std::vector<std::string>>;
  void read(Target target, std::vector<std::string> paths, Duration timeout, std::function<void(Bodies)> callback);

  /// Sends one request to a node of the cluster. A change goes to another only if it was not sent, or was turned away
  /// with 429 or 503. Any status is an answer. Errors: kUnavailable, kDeadlineExceeded.
  void request(Target target, SettingRequest request, Duration timeout,
               std::function<void(Result<RequestAnswer>)> callback);

  /// The same for a request whose answer says no more than whether it came through (requests.h makes
  /// it). Errors besides: kUnavailable (not all nodes have acknowledged it in time), kInvalidArgument
  /// (Elasticsearch refused it; its own words are in the detail).
  void put_setting(Target target, SettingRequest request, Duration timeout, std::function<void(Result<void>)> callback);

 private:
  std::shared_ptr<ClusterMemory> memory_of(const std::string& cluster);

  boost::asio::io_context& context_;
  Clock clock_;
  std::shared_ptr<http_client::ConnectionPool> pool_;
  std::map<std::string, std::shared_ptr<ClusterMemory>> memories_;  // by cluster
  std::chrono::steady_clock::time_point swept_at_;
};

}  // namespace esaas::es
