#pragma once
// PodPlatform: one Kubernetes as a platform of the controller (decision 0057). Watches fill a cache, and a round
// (round.h) compares each cluster that something happened to with it. While any watch is broken, nothing is concluded
// and nothing is sent. A state machine without I/O on the controller's thread: requests go out through Link.

#include <list>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "reconcilers/kubernetes/platform/condition_events.h"
#include "reconcilers/kubernetes/platform/connection_secrets.h"
#include "reconcilers/kubernetes/platform/machines.h"
#include "reconcilers/kubernetes/platform/remarks.h"
#include "reconcilers/kubernetes/platform/round.h"
#include "reconcilers/kubernetes/platform/vetting.h"
#include "reconcilers/kubernetes/watch/reflector.h"
#include "reconcilers/loop/platform.h"

namespace esaas::kubernetes {

struct Subject;

class PodPlatform final : public loop::Platform {
 public:
  /// `link` outlives it, and answers nothing afterwards.
  PodPlatform(loop::PlatformContext context, Options options, Link& link);
  PodPlatform(const PodPlatform&) = delete;
  PodPlatform& operator=(const PodPlatform&) = delete;

  /// Why it is not connected, in the server's or the network's words; empty while it is, and before the first answer.
  [[nodiscard]] std::string problem() const;
  /// Of the task's Pod; null when that is gone.
  [[nodiscard]] const Pod* pod_of(const std::string& task_id) const;
  /// Calls `done` when `findings` are as new as can be had.
  void survey(std::function<void()> done) { is_connected_ ? vetting_.survey(std::move(done)) : done(); }
  [[nodiscard]] const std::shared_ptr<const Refusals>& findings() const { return vetting_.findings(); }
  [[nodiscard]] std::size_t machines() const { return cache_.machines.all().size(); }

  void begin(Time away_since, Time now) override;
  void connect() override;
  void before_plans(Time now) override;
  void after_plans(Time now) override;
  [[nodiscard]] std::optional<Time> next() const override;
  [[nodiscard]] loop::Capacity capacity_for(const state::Cluster& cluster) const override;
  void add_readiness(const state::Cluster& cluster, reconcile::Readiness& ready) const override;
  Effect prepare(const std::string& cluster, const std::vector<event::Event>& intents) override;
  void planned(const std::string& cluster, const reconcile::OfferSet& seen, Time now) override;
  void forget(const std::string& cluster) override;
  void tenants_changed(Time) override {}
  [[nodiscard]] Result<void> check(const command::Command& command,
                                   const std::vector<event::Event>& events) const override;
  void compare(std::function<void(Result<reconcile::Ledger>)> answer, Time now) override;
  void vet(const state::Cluster& cluster, std::function<void(Refusals)> answer) override;
  [[nodiscard]] loop::PlatformStatus status() const override;

 private:
  /// What the last round of a cluster has found.
  struct Books {
    std::vector<reconcile::LedgerLine> lines;
    Waits waits;
    BudgetMemory budget;
    std::string basis;  ///< of what it was made on, beside the cache and the intents
  };

  template <typename Object>
  void follow(Kind kind, Store<Object>& store, bool is_only_ours);
  [[nodiscard]] std::string target_of(Kind kind, bool is_only_ours) const;
  void follow_take_overs();
  void announce(Time now);
  void wake(const Meta& meta);
  /// `cluster` empty: the write is of no cluster.
  void wake_for_write(const std::string& cluster);
  void note_connection(Time now);
  void run_rounds(Time now);
  /// True when it has appended something, which the next one builds on.
  bool run_round(const std::string& name, Time now);
  bool tend_nodes(Round& round, const state::Cluster& cluster);
  void append_news(const std::string& name, Events events, Time now);
  void append_evacuations(Events events, Time now);
  void add_remark(Round& round, const Subject& subject, std::string& obstacle);
  [[nodiscard]] std::string basis_of(const state::Cluster* cluster, Books& books, Time now) const;
  [[nodiscard]] reconcile::Ledger ledger_at(Time now) const;

  const loop::PlatformContext context_;
  const Options options_;
  Link& link_;
  const std::string away_, rejected_;  // sentences for holds
  Cache cache_;
  std::list<Reflector> reflectors_;
  std::set<std::string> woken_;
  std::string last_looked_at_;
  loop::Alarms alarms_;
  Writes writes_{context_, link_, [this](const std::string& cluster) { wake_for_write(cluster); }};
  Remarks remarks_{link_, [this](const std::string& cluster) { woken_.insert(cluster); }};
  Launches launches_;
  std::map<std::string, Books, std::less<>> books_;
  std::vector<std::pair<Kind, bool>> followed_;  // the arguments of each reflector's target
  Vetting vetting_{options_, context_, cache_, link_};
  ConnectionSecrets secrets_{options_, context_, cache_, link_};
  ConditionEvents events_{options_, context_, cache_, link_};
  std::set<std::string> unannounced_;  // clusters whose Secret or conditions may have changed
  std::string last_announced_;
  Time announce_at_;
  Time sweep_at_;
  OthersUse others_;
  Time others_asked_at_;
  std::vector<std::function<void(Result<reconcile::Ledger>)>> comparisons_;  // that wait for `others_`
  reconcile::Ledger ledger_;
  std::optional<Time> ledger_due_;
  std::optional<Time> away_since_;  // until it is known which tasks ended while no controller ran
  Time started_at_;
  bool is_connected_ = false;
  bool have_machines_changed_ = false;
  bool has_news_for_plans_ = false;
};

}  // namespace esaas::kubernetes
