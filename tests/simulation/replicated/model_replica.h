#pragma once
// ModelReplica: one process of a controller among two. It stands where api/serve/replica.cc stands in the program, and
// takes the same steps in the same order: it stands by, claims, leads, resigns and stands by again.
// One thread; do not destroy it within its own steps.

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "reconcilers/loop/owed_answers.h"
#include "reconcilers/runtime/ha/rules/handover.h"
#include "reconcilers/runtime/ha/rules/loss_judge.h"
#include "reconcilers/runtime/ha/rules/standby.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/replicated/model_membership.h"
#include "tests/simulation/replicated/model_refill.h"
#include "tests/simulation/replicated/term_writer.h"

namespace esaas::simulation {

class ModelReplica {
 public:
  struct Hooks {
    std::function<bool()> peer_answers;
    std::function<Disk()> fetch_seed;    ///< for a machine without a copy
    std::function<void()> takes_links;   ///< before each effect of the newest term
    std::function<void()> leaves_links;  ///< its term is over
    TermWriter::Hooks writer;
  };

  ModelReplica(CommonGround& ground, Machine& machine, loop::OptionsOnMesos options, Hooks hooks);

  /// Just before it is killed: clients that wait see their connections break.
  void die();

  /// Null unless it leads.
  [[nodiscard]] HostedController* hosted() { return leading_ ? &leading_->hosted : nullptr; }
  /// It leads, and its lease holds.
  [[nodiscard]] bool may_act() const { return leading_ && ground_.clock.now() < term_->ends_at(); }
  /// As a standby it would pass a change on to the other controller.
  [[nodiscard]] bool forwards() const { return membership_.other_leader() != nullptr; }
  [[nodiscard]] bool is_halted() const { return membership_.is_halted(); }
  /// Whether it will notice that the shared topic ends at `end` now.
  [[nodiscard]] bool has_read_beyond(std::int64_t end) const { return shared_.reading().mark().end > end; }
  void submit(const loop::Submission& submission, loop::Front::Answers answers);
  /// Holds its copy and its state against the topic.
  void check();

 private:
  using Verdict = loop::LossJudge::Verdict;
  enum class Phase : std::uint8_t {
    kSeeding,
    kStandingBy,
    kClaiming,
    kReadingUpToClaim,
    kLeading,
    kStopping,  ///< it makes way, and writes out what it has sequenced
    kResigning,
    kRefilling,
  };
  /// What there is for one term.
  struct Leading {
    Leading(ModelReplica& replica, state::FleetState state);

    loop::OwedAnswers owed;
    loop::Handover handover;
    TermWriter writer;
    HostedController hosted;
    std::string why_it_stops;
    bool has_stopped = false;
  };

  void tick();
  void look_soon();
  void look();
  void seed();
  void stand_by();
  Verdict follow();
  void join(const store::topic::Gate& gate, bool follows);
  void refuse_to_follow(const Error& why);
  void tend(bool leads);
  Verdict judge(bool leads);
  void refill_if_asked();
  void end_refill();
  void try_to_claim();
  void read_up_to_claim();
  void lead();
  [[nodiscard]] loop::OptionsOnMesos options_of_term() const;
  [[nodiscard]] HostedController::Hooks hooks_of_term();
  void watch();
  void end_term();
  void resign(const std::string& why);
  void note(const std::string& text) const;

  CommonGround& ground_;
  Machine& machine_;
  const loop::OptionsOnMesos options_;
  const Hooks hooks_;
  const Scope scope_;
  ModelSharedTopic shared_;
  ModelMembership membership_;
  loop::LossJudge judge_;
  std::optional<ModelTopicCopy> copy_;
  std::optional<loop::Standby> standby_;
  std::optional<ModelTerm> term_;
  std::optional<ModelRefill> refill_;
  std::unique_ptr<Leading> leading_;
  store::topic::Heartbeat predecessor_;
  Phase phase_ = Phase::kSeeding;
  bool look_due_ = false;
  std::uint64_t checked_seq_ = 0;
  std::uint64_t readings_ = 0;  // of the shared topic
  std::optional<Time> seeds_at_;
  Time next_attempt_;
  Time abstains_until_;
  Time claim_read_by_;
  Time publish_due_;
};

}  // namespace esaas::simulation
