#pragma once
// Controller: the whole of the event-sourced loop as one state machine without I/O. Inputs are method calls (commands,
// the platform's outcomes, observations, time); what it wants done goes out through Platform and Ports. One thread; the
// host owns it.
//
// ## One turn
//     inputs -> decide / observe / feedback -> events --sequence--> evolve (in memory, at once)
//     turn(): for each cluster that something happened to: reconcile -> intents --sequence--> evolve
//             then everything sequenced goes to the log writer as one part, if none is on its way
//     when the part is durable: publish snapshots, answer requests, acknowledge outcomes, perform the intents' effects
//
// ## What is told when
// An event is applied when it is sequenced, so that commands pipeline; nobody outside learns of it before it is
// durable: answers, acknowledgements, effects and published snapshots all wait in the part that carries their event
// (`Pending`). While a part is on its way, everything new gathers for the next: that is the group commit.
//
// ## After a crash
// The recovered state holds intents without an outcome. Nothing is done about them until the platform says what came of
// them; only intents that are durable (and so may have been sent) are asked about.
//
// ## Parts
// What belongs together is a part with its own state (parts/): whatever comes in about copies goes to `copies()`, and
// so on. The controller keeps the turn, which lets each part do what is due, and what needs several of them.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/commands/decide.h"
#include "core/state/fleet_state.h"
#include "reconcilers/loop/cluster_schedule.h"
#include "reconcilers/loop/controller_options.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/loop/parts/campaigns.h"
#include "reconcilers/loop/parts/cluster_polls.h"
#include "reconcilers/loop/parts/companions.h"
#include "reconcilers/loop/parts/conditions.h"
#include "reconcilers/loop/parts/copies.h"
#include "reconcilers/loop/parts/digests.h"
#include "reconcilers/loop/parts/drills.h"
#include "reconcilers/loop/parts/effects.h"
#include "reconcilers/loop/parts/elasticsearch_requests.h"
#include "reconcilers/loop/parts/failures.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/parts/request_keys.h"
#include "reconcilers/loop/platform.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/loop/published_state.h"
#include "reconcilers/loop/repeats.h"
#include "reconcilers/plan/input.h"
#include "reconcilers/plan/plan.h"
#include "store/log/event_log.h"
#include "store/log/log_writer.h"

namespace esaas::loop {

class Controller {
 public:
  /// `state` is the fold of all of `log`. The references must outlive the controller.
  Controller(ControllerOptions options, state::FleetState state, const store::EventLog& log, store::LogWriter& writer,
             PublishedState& published, Ports& ports, const MakePlatform& make_platform);
  Controller(const Controller&) = delete;
  Controller& operator=(const Controller&) = delete;

  /// Begins a leader term; when that is durable, connects to the platform.
  void start(Time now);
  /// Does what is due and hands the sequenced events to the writer. Call it after inputs (once for many). Answers when
  /// to be called again at the latest; nothing: not before another input.
  std::optional<Time> turn(Time now);

  // ---- Commands ----
  void submit(std::vector<Submission> submissions, Front::Answers answers, Time now);
  void preview(const Submission& submission, std::function<void(Result<Preview>)> answer, Time now);
  Front::Trials try_each(const std::vector<Submission>& operations, Time now);
  /// False: below the reserve of free space; commands are refused until it is true again.
  void set_writable(bool writable) { conditions_.writable = writable; }

  // ---- Parts: what else comes in ----
  [[nodiscard]] Platform& platform() { return *platform_; }
  [[nodiscard]] ClusterPolls& polls() { return polls_; }
  [[nodiscard]] ElasticsearchRequests& requests() { return requests_; }
  [[nodiscard]] Companions& companions() { return companions_; }
  [[nodiscard]] Copies& copies() { return copies_; }
  [[nodiscard]] Failures& failures() { return failures_; }
  [[nodiscard]] Digests& digests() { return digests_; }

  // ---- To look at, on the controller's thread ----
  [[nodiscard]] const state::FleetState& state() const { return journal_.state(); }
  [[nodiscard]] const Platform& platform() const { return *platform_; }
  [[nodiscard]] std::uint64_t durable_seq() const { return journal_.durable_seq(); }
  [[nodiscard]] const std::string& stopped_reason() const { return conditions_.stopped_reason; }
  /// Runs `function` when all that is sequenced now is durable; at once when it is.
  void when_durable(std::function<void()> function) { journal_.when_durable(std::move(function)); }
  /// The same, with all that a snapshot holds.
  void picture_when_durable(std::function<void(Picture)> function) {
    journal_.picture_when_durable(std::move(function));
  }

 private:
  // controller.cc
  [[nodiscard]] PlatformContext platform_context(const store::EventLog& log);
  /// Something was appended about the cluster, which may be gone.
  void changed(const std::string& cluster_name, Time now);
  /// Of the queued operations those that may begin now. True when one did. An error sets the cluster aside.
  Result<bool> start_queued(const state::Cluster& cluster, Time now);
  void reconcile_dirty(Time now);
  bool reconcile_once(const std::string& name, Time now);
  /// What a cluster of `state` is reconciled from. Borrows from all that it is given, and from the parts.
  [[nodiscard]] reconcile::Input input_of(const state::FleetState& state, const state::Cluster& cluster,
                                          bool with_offers, Time now) const;
  /// A plan that the log cannot take sets the cluster aside.
  [[nodiscard]] reconcile::Plan plan_of(const reconcile::Input& input) const;
  void set_aside_hung(Time now);
  void prolong_what_is_kept(Time now);
  void append_actions(const std::string& name, const reconcile::Plan& plan, Time now);
  void append_holds(const std::string& name, const reconcile::Plan& plan, Time now);
  /// Adds the timers of blocked operations to `wanted`. Returns whether any timer changed.
  bool append_timers(const std::string& name, state::TimerSet wanted, Time now);

  // controller_commands.cc
  [[nodiscard]] command::Context context_of(const command::Caller& caller, Time now) const;
  /// The events of a command that nothing forbids now.
  Result<std::vector<event::Event>> decide(const Submission& submission, Time now, std::size_t events_before = 0);
  Result<Accepted> accept(const Submission& submission, Time now);
  [[nodiscard]] Preview imagine(std::vector<event::Event> events, Time now) const;

  const ControllerOptions options_;
  std::set<std::string> versions_;
  std::set<std::string> secured_;
  command::Kibanas kibanas_;
  command::RepositoryRoots repository_roots_;
  std::set<std::pair<std::string, std::string>> plugins_;
  Ports& ports_;
  const reconcile::OfferSet no_offers_;
  Conditions conditions_;
  ClusterSchedule schedule_;
  Repeats repeats_;  // by cluster and effect
  Journal journal_;
  RequestKeys keys_;
  ClusterPolls polls_;
  ElasticsearchRequests requests_;
  Companions companions_;
  Copies copies_;
  Failures failures_;
  std::unique_ptr<Platform> platform_;
  Effects effects_;
  Digests digests_;
  Campaigns campaigns_;
  Drills drills_;
};

}  // namespace esaas::loop
