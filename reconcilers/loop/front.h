#pragma once
// Front: all that the HTTP API may ask of the controller. Every method may be called from any thread; none blocks on
// I/O. An answer comes on a thread of the controller, once what it tells is durable.

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/commands/decide.h"
#include "core/state/state.pb.h"
#include "reconcilers/companions/haproxy/runtime.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/fleet/preview/adoption.h"
#include "reconcilers/loop/fair_shares.h"
#include "reconcilers/loop/survey.h"
#include "reconcilers/nodes/volumes/ledger.h"
#include "reconcilers/plan/copy_meter.h"
#include "reconcilers/plan/observation.h"

namespace esaas::loop {

/// One command as it came over HTTP.
struct Submission {
  command::Command command;
  command::Caller caller;
  std::string idempotency_key;  ///< empty: none. Scoped to the caller's tenant by the controller.
  std::string body_hash;        ///< BLAKE2b-256 of method, path and body: the same key with another body is a conflict
  /// The same without the body's white space; empty if it has none. It is stored beside body_hash, because an
  /// earlier version that takes over compares only that.
  std::string compact_hash = {};

  [[nodiscard]] bool repeats(const std::string& stored_hash, const std::string& stored_compact_hash) const {
    if (stored_hash == body_hash) return true;
    return (compact_hash.empty() ? body_hash : compact_hash) ==
           (stored_compact_hash.empty() ? stored_hash : stored_compact_hash);
  }
};

/// The controller's own commands have no actor.
inline ShareHolder share_holder_of(const command::Caller& caller) {
  return {caller.tenant, caller.actor(), caller.administers_all() || caller.actor().empty()};
}

/// The answer to a submission that was taken.
struct Accepted {
  std::string operation_id;    ///< empty for commands that are no operation
  std::uint64_t seq = 0;       ///< of the first event it led to
  std::uint64_t revision = 0;  ///< the cluster's, after it
  bool replayed = false;       ///< the idempotency key was seen before: the first answer once more
};

/// What a dry run answers: the events that would be appended, and what the reconcilers would do next, and hold.
struct Preview {
  std::vector<event::Event> events;
  std::vector<event::Event> next;  ///< intents of the first plan after it
  std::vector<state::Hold> holds;
  std::shared_ptr<const state::Cluster> cluster = {};  ///< after the events; null when they are about none
};

/// An operation that was decided and not logged.
struct Trial {
  std::vector<event::Event> events;
  std::shared_ptr<const reconcile::Observation> seen = {};  ///< the cluster's last answer, if a preview needs one
};

/// A consistent picture at one durable seq. Cheap to copy; immutable.
struct FleetView {
  std::uint64_t seq = 0;
  std::vector<std::shared_ptr<const state::Cluster>> clusters;  ///< by name
};

/// Which clusters one page of a list needs.
struct ClusterRange {
  std::string tenant;  ///< empty: any
  std::string from;    ///< the first name that may be among them
  std::size_t count = 0;
  std::function<bool(const state::Cluster&)> is_wanted;  ///< quick: it runs under a lock
};

/// The whole of it, at one durable seq. Immutable.
struct Picture {
  std::uint64_t seq = 0;
  std::shared_ptr<const state::Fleet> head;                     ///< its own seq is of the last event that changed it
  std::vector<std::shared_ptr<const state::Cluster>> clusters;  ///< by name
  std::vector<std::shared_ptr<const state::Operation>> operations;  ///< that are open, by id
};

/// What a caller's token turned out to be.
struct TokenView {
  std::string token_id;
  std::string tenant;
  model::TokenRole role = model::TOKEN_ROLE_UNSPECIFIED;
  std::int64_t expires_at_us = 0;
  std::string person = {};  ///< empty for a service
};

/// By follower: what its copy has measured. The copy counts on its own threads.
using CopyTallies = std::map<std::string, std::shared_ptr<const copy::Meter>>;

struct PlatformState {
  std::string name;
  bool is_default = false;
  bool connected = false;
  std::string problem = {};  ///< in its own or the network's words, which may name addresses
  bool has_snapshot_folder = true;
  std::vector<std::string> reaches = {};  ///< the other platforms that its clusters can move to
  /// What it would refuse, as sentences, by the last survey; null: there was none.
  std::shared_ptr<const std::vector<std::string>> refusals = {};
};

/// Liveness for /readyz and /metrics.
struct ControllerStatus {
  bool log_writable = false;     ///< false: read-only (disk reserve, failed commit)
  bool mesos_connected = false;  ///< without Mesos: to any platform
  std::string mesos_problem;     ///< "none", or one word for what keeps the controller from being subscribed
  std::string framework_id;
  std::string mesos_host;  ///< of the master that holds the subscription; empty without one
  std::uint16_t mesos_port = 0;
  std::string stopped_reason;  ///< not empty: the framework is torn down or fenced
  std::uint64_t durable_seq = 0;
  std::uint64_t sequenced_seq = 0;
  /// Up to when it is known what tasks have used (Controller::use_known_until); nothing: up to now.
  std::optional<Time> use_known_until;
  std::size_t queued_commands = 0;
  std::uint32_t leader_term = 0;
  /// Lines of the newest ledger by status; none before the master's books were first seen.
  std::vector<std::pair<reconcile::LedgerStatus, std::size_t>> ledger_lines;
  bool is_stuck = false;  ///< the controller's thread has not come round for a while: all else here is old
  /// Copies::complete_times; null: not known here.
  std::shared_ptr<const std::map<std::string, Time>> copies_complete_at = {};
  std::shared_ptr<const CopyTallies> copy_tallies = {};
  std::shared_ptr<const loop::Survey> survey = {};     ///< the newest; null: there is none here
  std::shared_ptr<const reconcile::Stock> stock = {};  ///< of the newest ledger; null: there is none
  std::vector<PlatformState> platforms = {};
};

struct TaskOnAgent {
  std::string task_id;
  std::string agent_id;
};

/// The ends of what a task wrote.
struct TaskLog {
  std::string out;
  std::string err;
};

/// A request to a cluster's engine that changes nothing. Whoever makes one sees to that.
struct EngineRead {
  std::string method;
  std::string path;
  std::string body;
};

/// The rule of a refusal that ends within seconds.
inline constexpr std::string_view kSearchUserPending = "search_user_pending";

class Front {
 public:
  virtual ~Front() = default;

  using Answers = std::function<void(std::vector<Result<Accepted>>)>;
  /// Decides the submissions in order and answers all of them at once, in the same order, when the last is durable.
  /// Each stands alone: one refused does not refuse the others. When the bounded queue is full every answer is
  /// kResourceExhausted, at once and on the calling thread. With none it answers when all before is durable.
  virtual void submit(std::vector<Submission> submissions, Answers answers) = 0;

  /// Decides without appending.
  virtual void preview(Submission submission, std::function<void(Result<Preview>)> answer) = 0;

  /// Decides each operation as if it were the only one, without planning. Commands wait meanwhile, so give it a few
  /// hundred at most. The answers may rest on what is not durable yet: `submit` with nothing waits for that.
  using Trials = std::vector<Result<Trial>>;
  virtual void try_each(std::vector<Submission> operations, std::function<void(Result<Trials>)> answer);

  /// The ledger of reservations, compared with the master's books that are asked for now. kUnavailable: the master
  /// cannot be asked.
  virtual void ledger(std::function<void(Result<reconcile::Ledger>)> answer) = 0;

  /// Asks the cluster's Elasticsearch, now and of the questions besides. Nothing of the answer is kept: `asked` in it
  /// says which of the questions were answered. kNotFound: there is no such cluster; kUnavailable: no node of it runs,
  /// or none answers; kResourceExhausted: too many ask.
  virtual void observe(std::string cluster, reconcile::Questions questions,
                       std::function<void(Result<reconcile::Observation>)> answer) = 0;

  // NOLINTBEGIN(performance-unnecessary-value-param): the overrides keep their arguments
  /// Reads the log of a task from its sandbox, running or not. Nothing of it is kept. kNotFound: the sandbox is
  /// gone; kUnavailable, kDeadlineExceeded: the master or the agent does not answer;
  /// kResourceExhausted: too many ask. A front without agents has none.
  virtual void read_log(TaskOnAgent /*task*/, std::function<void(Result<TaskLog>)> answer) {
    answer(fail(ErrorCode::kUnavailable, "There is no agent to read logs from."));
  }

  /// Sends it to a data node; in a secured cluster as a user who can only read. Any status is an answer. Errors as of
  /// `observe`; kUnavailable by kSearchUserPending until a DocumentsRead has led to that user.
  virtual void read_documents(std::string /*cluster*/, EngineRead /*read*/,
                              std::function<void(Result<es::RequestAnswer>)> answer) {
    answer(fail(ErrorCode::kUnavailable, "this controller cannot reach the cluster"));
  }

  /// What the proxies that lead to the cluster have sampled. kConflict: there are none.
  virtual void read_searches(std::string /*cluster*/, std::function<void(Result<haproxy::Searches>)> answer) {
    answer(fail(ErrorCode::kUnavailable, "this controller cannot reach the cluster"));
  }

  /// Reads the cluster at a URL that the configuration lets the tenant take over, and changes nothing.
  virtual void propose_adoption(std::string /*url*/, std::string /*tenant*/,
                                std::function<void(Result<reconcile::AdoptionProposal>)> answer) {
    answer(fail(ErrorCode::kUnavailable, "this controller cannot reach the cluster"));
  }

  /// Platform::vet.
  virtual void vet(std::shared_ptr<const state::Cluster>, std::function<void(std::vector<std::string>)> answer) {
    answer({});
  }

  /// Calls `done` when the status has a survey of each platform that is as new as can be had.
  virtual void refresh_survey(std::function<void()> done) { done(); }
  // NOLINTEND(performance-unnecessary-value-param)

  /// Signs the log up to now; answers the seq of the digest that is over all that was durable, which is the newest one
  /// when nothing was logged since. Errors: kUnavailable (below the reserve of free space), kResourceExhausted, and
  /// those of store::sign_digest.
  virtual void sign_digest(command::Caller caller, std::function<void(Result<std::uint64_t>)> answer) = 0;

  /// Snapshots at the durable seq. Null when there is none (for an operation: none that is open).
  [[nodiscard]] virtual std::shared_ptr<const state::Cluster> cluster(std::string_view name) const = 0;
  [[nodiscard]] virtual FleetView fleet() const = 0;
  [[nodiscard]] virtual Picture picture() const = 0;
  /// The same for readers that need less, at a cost that does not grow with the fleet. An empty tenant is all of them.
  [[nodiscard]] virtual FleetView fleet_of(std::string_view tenant) const {
    FleetView view = fleet();
    std::erase_if(view.clusters, [&](const auto& one) { return !tenant.empty() && one->tenant() != tenant; });
    return view;
  }
  [[nodiscard]] virtual FleetView clusters_in(const ClusterRange& range) const {
    FleetView view = fleet_of(range.tenant);
    std::erase_if(view.clusters, [&](const auto& one) { return one->name() < range.from || !range.is_wanted(*one); });
    if (view.clusters.size() > range.count) view.clusters.resize(range.count);
    return view;
  }
  /// Its clusters may be left out.
  [[nodiscard]] virtual Picture picture_of_operations() const { return picture(); }
  /// Tenants, tokens, sinks and so on. Another pointer when they changed; never null.
  [[nodiscard]] virtual std::shared_ptr<const state::Fleet> head() const = 0;
  [[nodiscard]] virtual std::shared_ptr<const state::Operation> operation(std::string_view id) const = 0;
  [[nodiscard]] virtual std::vector<std::shared_ptr<const state::Operation>> operations() const = 0;
  [[nodiscard]] virtual std::vector<std::string> tenants() const = 0;
  [[nodiscard]] virtual std::shared_ptr<const state::Tenant> tenant(std::string_view name) const = 0;
  /// The token whose BLAKE2b-256 is `hash`, unless revoked. Expiry is the caller's to check against its clock.
  [[nodiscard]] virtual std::optional<TokenView> token(std::string_view hash) const = 0;
  [[nodiscard]] virtual std::vector<std::shared_ptr<const state::Token>> tokens() const = 0;
  [[nodiscard]] virtual ControllerStatus status() const = 0;
};

}  // namespace esaas::loop
