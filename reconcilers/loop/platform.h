#pragma once
// Platform: what runs the tasks and keeps their volumes, as the controller sees it (decision 0050).
//
//     controller --durable intents--> platform --outcome events--> journal
//     controller <-----capacity------ platform
//
// A platform is a state machine without I/O on the controller's thread. Its host feeds it what the outside says.
//
// The intents are neutral: place, start, stop, grow and release. A platform either makes offers, among which the
// controller chooses, or says what it is ready for, and tells later by a PlaceScheduled where a node has landed. What
// else differs between platforms is in model::PlatformKind.

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/commands/decide.h"
#include "reconcilers/loop/cluster_schedule.h"
#include "reconcilers/loop/controller_options.h"
#include "reconcilers/loop/parts/conditions.h"
#include "reconcilers/loop/parts/failures.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/nodes/volumes/ledger.h"
#include "reconcilers/plan/input.h"

namespace esaas::loop {

/// What the controller lends to its platform. All of it outlives the platform.
struct PlatformContext {
  const ControllerOptions& options;
  Conditions& conditions;
  const store::EventLog& log;
  Journal& journal;           ///< takes the outcomes
  ClusterSchedule& schedule;  ///< takes the clusters that new capacity may serve
  Failures& failures;
  Ports& ports;
  /// What a cluster is reconciled from, without offers: to judge whether it can spare a node.
  std::function<reconcile::Input(const state::Cluster&, Time)> input_of;
};

/// What a cluster is planned with, besides offers. Borrowed until the platform's next input.
struct Capacity {
  std::span<const reconcile::LedgerLine> ledger = {};  ///< what the platform held for it at the last comparison
  std::string_view refusal = {};                       ///< why its tenant gets nothing; empty: it does
  const reconcile::Claims* claims = nullptr;           ///< what is kept for clusters that have waited for long
  std::string_view problem = {};                       ///< as reconcile::Input::platform_problem
};

struct PlatformStatus {
  bool connected = false;
  /// Up to when it is known what tasks have used; nothing: up to now.
  std::optional<Time> use_known_until = {};
  const reconcile::Ledger& ledger;  ///< the newest comparison
};

class Platform {
 public:
  /// Performs the intents of one action, which are durable and have their secrets. `place` is where a launch or a
  /// growth among them is. Intents of other kinds are ignored.
  using Effect = std::function<void(const model::Place& place, const std::vector<event::Event>& intents)>;

  virtual ~Platform() = default;

  // ---- The term and its turns ----
  /// A term begins; no controller ran since `away_since`. Nothing may be sent yet.
  virtual void begin(Time away_since, Time now) = 0;
  /// The term is durable: connect, and find out what came of the intents that have no outcome.
  virtual void connect() = 0;
  virtual void before_plans(Time now) = 0;
  /// Capacity that no plan took can be given back.
  virtual void after_plans(Time now) = 0;
  /// When the next turn is needed; nothing: not before an input.
  [[nodiscard]] virtual std::optional<Time> next() const = 0;

  // ---- Capacity and intents ----
  [[nodiscard]] virtual Capacity capacity_for(const state::Cluster& cluster) const = 0;
  /// What the cluster may use now; null from a platform that makes no offers. Borrowed until the next call or input.
  [[nodiscard]] virtual const reconcile::OfferSet* offers_for(const state::Cluster&) const { return nullptr; }
  /// In place of offers.
  virtual void add_readiness(const state::Cluster&, reconcile::Readiness&) const {}
  /// Takes the capacity that the intents name, before they are logged. The effect may never be called.
  virtual Effect prepare(const std::string& cluster, const std::vector<event::Event>& intents) = 0;
  /// With the offers `seen` the cluster has nothing more to do. Its nodes may wait for others.
  virtual void planned(const std::string& cluster, const reconcile::OfferSet& seen, Time now) = 0;
  /// The cluster is gone.
  virtual void forget(const std::string& cluster) = 0;
  /// Tenants have come or gone, durably.
  virtual void tenants_changed(Time now) = 0;

  // ---- What people ask ----
  /// Refuses a command, decided as `events`, that contradicts what the platform knows.
  [[nodiscard]] virtual Result<void> check(const command::Command& command,
                                           const std::vector<event::Event>& events) const = 0;
  /// Compares what the log says is reserved with what the platform holds now.
  virtual void compare(std::function<void(Result<reconcile::Ledger>)> answer, Time now) = 0;
  /// Asks whether it would accept the nodes of a cluster that has this definition, and changes nothing. The answer has
  /// a sentence for each refusal.
  using Refusals = std::vector<std::string>;
  // NOLINTNEXTLINE(performance-unnecessary-value-param): who overrides it keeps it
  virtual void vet(const state::Cluster&, std::function<void(Refusals)> answer) { answer({}); }
  [[nodiscard]] virtual PlatformStatus status() const = 0;
};

using MakePlatform = std::function<std::unique_ptr<Platform>(const PlatformContext&)>;

}  // namespace esaas::loop
