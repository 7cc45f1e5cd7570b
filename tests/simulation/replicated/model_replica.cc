#include "tests/simulation/replicated/model_replica.h"

#include <fmt/format.h>

#include "core/base/assert.h"
#include "reconcilers/runtime/ha/rules/refill_rules.h"
#include "store/snapshots/recovery.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/mesos_link.h"

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using store::topic::Gate;

/// The program looks every 20 ms. That would be most of a simulation's work, and changes nothing while somebody leads.
constexpr Duration kTickWithLeader = milliseconds{500};
constexpr Duration kTickWithout = milliseconds{50};
constexpr Duration kAfterFailedAttempt = milliseconds{250};
constexpr Duration kAbstention = seconds{5};
constexpr Duration kPublishTimeout = seconds{1};
constexpr const char* kCatchingUp = "it is catching up";

}  // namespace

ModelReplica::ModelReplica(CommonGround& ground, Machine& machine, loop::OptionsOnMesos options, Hooks hooks)
    : ground_(ground),
      machine_(machine),
      options_(std::move(options)),
      hooks_(std::move(hooks)),
      scope_(ground.clock, &machine.other_threads),
      shared_(ground, machine),
      membership_(ground, machine, shared_, hooks_.peer_answers),
      judge_(machine.name, "shared", kLease) {
  scope_.after(Duration{0}, [this] { tick(); });
}

void ModelReplica::die() {
  if (!leading_) return;
  ground_.history.term_ended(term_->rank());
  leading_->owed.end_term();
}

void ModelReplica::note(const std::string& text) const { ground_.around.journal.note(machine_.name + " " + text); }

void ModelReplica::tick() {
  look();
  const bool is_steady = phase_ == Phase::kLeading || (phase_ == Phase::kStandingBy && (forwards() || is_halted()));
  scope_.after(is_steady ? kTickWithLeader : kTickWithout, [this] { tick(); });
}

void ModelReplica::look_soon() {
  if (std::exchange(look_due_, true)) return;
  scope_.after(Duration{0}, [this] {
    look_due_ = false;
    look();
  });
}

void ModelReplica::look() {
  switch (phase_) {
    case Phase::kSeeding: return seed();
    case Phase::kStandingBy: return try_to_claim();
    case Phase::kReadingUpToClaim: return read_up_to_claim();
    case Phase::kLeading:
    case Phase::kStopping: return watch();
    case Phase::kRefilling: return end_refill();
    case Phase::kClaiming:
    case Phase::kResigning: return;  // the program's main thread is blocked
  }
}

// ---- Standing by ----

void ModelReplica::seed() {
  if (!machine_.disk.copy) {
    if (!seeds_at_ && shared_.reading().is_read()) seeds_at_ = ground_.clock.now() + 3 * loop::kPresenceEvery;
    if (!seeds_at_ || ground_.clock.now() < *seeds_at_) return;
    machine_.disk = hooks_.fetch_seed();
  }
  copy_.emplace(ground_, machine_, machine_.disk.position, [this] { look_soon(); });
  stand_by();
}

void ModelReplica::stand_by() {
  term_.reset();
  if (!standby_) {
    auto recovered = store::recover(*machine_.disk.copy, nullptr, {});
    ESAAS_ASSERT(recovered.has_value(), recovered ? "" : recovered.error().detail);
    standby_.emplace(std::move(recovered->fleet), *machine_.disk.copy, options_.settings,
                     [](const command::Caller&) {});
    checked_seq_ = 0;
  }
  phase_ = Phase::kStandingBy;
  look_soon();
}

/// One turn. Answers why this controller cannot lead now.
ModelReplica::Verdict ModelReplica::follow() {
  const bool is_connected = shared_.reading().is_read();
  const Gate gate = shared_.reading().gate();
  const bool follows = is_connected && copy_->can_follow(gate);
  if (is_connected) join(gate, follows);
  const Verdict guarded = judge(false);
  if (follows) copy_->follow();
  if (follows && copy_->failure() && !judge_.blames_kafka(*copy_, *copy_->failure()))
    refuse_to_follow(*copy_->failure());
  const store::topic::Presence* leader = membership_.other_leader();
  const bool leader_acts = leader != nullptr && leader->mesos_connected() && membership_.is_current();
  const auto differences = standby_->advance(leader_acts, ground_.clock.now());
  ESAAS_ASSERT(differences.has_value(), "a copy can be read");
  for (const auto& difference : *differences) {
    ground_.around.journal.violate(
        fmt::format("the plan of {} for {} differs: {}", machine_.name, difference.cluster, difference.what));
  }
  if (guarded.is_halted) return guarded;
  if (!is_connected) return {"it has not reached Kafka"};
  if (gate.state() != Gate::OPEN || copy_->failure() || !copy_->has_caught_up()) return {kCatchingUp};
  if (!copy_->fits_topic()) return {"its copy has events that the topic lacks"};
  if (!guarded.problem.empty()) return guarded;
  return {machine_.has_room ? "" : "its disk is below the reserve of free space"};
}

void ModelReplica::join(const Gate& gate, bool follows) {
  const bool had_a_break = std::exchange(readings_, shared_.reading().readings()) != shared_.reading().readings();
  if (had_a_break || !follows) copy_->pause();
  if (!follows) return;
  if (gate.filling() != copy_->joined().filling()) shared_.others().forget_progress();
  copy_->join(gate);
}

/// The program would make a copy anew that differs, and ends at a gap in a topic that it has no copy of.
void ModelReplica::refuse_to_follow(const Error& why) {
  if (ground_.history.had_loss(copy_->joined().filling()) && why.rule == store::topic::kTopicHasGap)
    return hooks_.writer.crash();
  ground_.around.journal.violate(machine_.name + " gives up its copy, or cannot follow the topic: " + why.detail);
}

void ModelReplica::tend(bool leads) {
  const Time now = ground_.clock.now();
  copy_->measure(now);
  if (copy_->stays_longer(now, kLease) && !copy_->is_irreplaceable())
    refuse_to_follow(copy_->follower().check_end().error());
  copy_->save_position_sometimes();
  auto offered = judge_.offer(*copy_, shared_.reading().gate(), leads).value();
  if (offered) offered->set_secrets(1);
  membership_.offer(std::move(offered));
}

ModelReplica::Verdict ModelReplica::judge(bool leads) {
  if (ground_.flaw == Flaw::kTrustsKafka) return {};
  const Time now = ground_.clock.now();
  const Verdict verdict = judge_.look(shared_.reading(), *copy_, {}, leads, now);
  if (judge_.should_publish(shared_.reading()) && now >= publish_due_) {
    note("has proof that " + judge_.proof()->why());
    publish_due_ = now + 2 * kPublishTimeout;
    store::topic::Shared message;
    *message.mutable_loss() = *judge_.proof();
    shared_.write(message, 0, now + kPublishTimeout, [](bool) {});
  }
  return verdict;
}

void ModelReplica::refill_if_asked() {
  const bool is_asked = shared_.reading().is_read() && loop::is_asked(shared_.reading().gate(), machine_.name);
  if (!is_asked || ground_.clock.now() < next_attempt_) return;
  note("refills Kafka");
  phase_ = Phase::kRefilling;
  refill_.emplace(ground_, machine_, shared_);
}

void ModelReplica::end_refill() {
  if (!refill_->outcome()) return;
  const ModelRefill::Outcome outcome = *refill_->outcome();
  refill_.reset();
  phase_ = Phase::kStandingBy;
  store::topic::Shared message;
  Gate& gate = *message.mutable_gate() = shared_.reading().gate();
  if (outcome) {
    copy_->join(gate);
    copy_->adopt();
    return copy_->advance(*outcome);
  }
  note("could not refill: " + outcome.error().detail);
  next_attempt_ = ground_.clock.now() + kAfterFailedAttempt;
  if (outcome.error().code == ErrorCode::kUnavailable) return;
  gate.mutable_refill()->set_refusal(outcome.error().detail);
  shared_.write(message, 0, ground_.clock.now() + kPublishTimeout, [](bool) {});
}

void ModelReplica::try_to_claim() {
  const Time now = ground_.clock.now();
  const Verdict verdict = follow();
  tend(false);
  if (forwards()) abstains_until_ = {};
  membership_.set({.seq = standby_->state().seq(),
                   .problem = verdict.problem,
                   .is_halted = verdict.is_halted,
                   .abstains = now < abstains_until_});
  if (verdict.is_halted) return refill_if_asked();
  if (now < next_attempt_ || !membership_.should_claim()) return;
  note("claims");
  const store::topic::Heartbeat* newest = shared_.others().newest();
  predecessor_ = newest == nullptr ? store::topic::Heartbeat() : *newest;
  phase_ = Phase::kClaiming;
  term_.emplace(ground_, machine_, shared_, [this] { look_soon(); });
  term_->set_handovers(predecessor_.handovers());
  term_->claim([this](bool has_claimed) {
    if (has_claimed) {
      phase_ = Phase::kReadingUpToClaim;
      copy_->pause();
      claim_read_by_ = ground_.clock.now() + kLease;
      return look_soon();
    }
    note("could not claim");
    ++ground_.counts["claims_failed"];
    next_attempt_ = ground_.clock.now() + kAfterFailedAttempt;
    scope_.after(Duration{0}, [this] { stand_by(); });
  });
}

/// The program takes messages and folds them in one turn, so what was read is folded before it is asked about.
void ModelReplica::read_up_to_claim() {
  const std::uint64_t before = standby_->state().seq();
  const Verdict verdict = follow();
  const bool is_read = copy_->has_read(term_->claim_offset()) && copy_->has_caught_up();
  if (standby_->state().seq() > before || (is_read && !term_->is_alone()))
    claim_read_by_ = ground_.clock.now() + kLease;
  const auto give_up = [this] { resign(machine_.name + " could not take over"); };
  if (verdict.is_halted || copy_->failure() || !term_->holds() || ground_.clock.now() > claim_read_by_)
    return give_up();
  if (!is_read || !term_->is_alone()) return;
  if (!membership_.has_heard_others()) return;
  if (!copy_->is_irreplaceable() && !copy_->fits_topic()) refuse_to_follow(copy_->follower().check_end().error());
  tend(false);
  const loop::SharedReading& reading = shared_.reading();
  const bool may_begin =
      ground_.flaw == Flaw::kTrustsKafka || judge_.may_begin(reading, *copy_, [this] { return term_->holds(); });
  const bool is_open = reading.gate().state() == Gate::OPEN && reading.gate().filling() == copy_->filling();
  if (!may_begin || !verdict.problem.empty() || !judge(false).problem.empty() || !is_open) return give_up();
  lead();
}

// ---- Leading ----

ModelReplica::Leading::Leading(ModelReplica& replica, state::FleetState state)
    : handover(replica.machine_.name, replica.term_->generation(), kLease, replica.predecessor_.handovers(),
               replica.ground_.clock.now()),
      writer(replica.ground_, replica.machine_, *replica.term_, replica.hooks_.writer),
      hosted(replica.ground_.around, replica.options_of_term(), std::move(state), writer.log(), writer,
             replica.hooks_of_term()) {}

loop::OptionsOnMesos ModelReplica::options_of_term() const {
  loop::OptionsOnMesos options = options_;
  options.name = machine_.name;
  options.why_it_leads = predecessor_.why();
  options.reconciliation.jitter_seed = term_->generation();
  options.incarnation = "life" + std::to_string(term_->rank());
  options.installation = "51301a7e";
  return options;
}

HostedController::Hooks ModelReplica::hooks_of_term() {
  const auto goes_out = [this] {
    if (!ground_.history.acts(machine_.name, term_->rank())) return false;
    hooks_.takes_links();
    return true;
  };
  // A failed send has ended the lease, and then nothing that was posted runs.
  const auto fatal = [this](const Error& why) { ground_.around.journal.violate("a commit failed: " + why.detail); };
  return {.fatal = fatal,
          .may_act = [this] { return term_->holds(); },
          .goes_out = goes_out,
          .thread = &machine_.controller_thread};
}

void ModelReplica::lead() {
  note(fmt::format("leads in generation {} after event {}", term_->generation(), standby_->state().seq()));
  copy_->pause();
  term_->watch_copy();
  ground_.history.term_began(term_->rank(), standby_->state(), [this] { return term_->ends_at(); });
  leading_ = std::make_unique<Leading>(*this, standby_->promote());
  standby_.reset();
  phase_ = Phase::kLeading;
  leading_->hosted.start(machine_.has_room);
  look_soon();
}

void ModelReplica::watch() {
  if (!term_->holds() || leading_->has_stopped) return end_term();
  if (phase_ == Phase::kStopping) return;
  const Time now = ground_.clock.now();
  const Verdict verdict = judge(true);
  const loop::ControllerOnMesos& controller = leading_->hosted.controller();
  membership_.set({.generation = term_->generation(),
                   .seq = controller.durable_seq(),
                   .mesos_connected = controller.mesos_connected()});
  const bool probe_succeeds = ground_.around.mesos->master_up() && now >= machine_.cut_from_mesos_until;
  const loop::Handover::Condition condition{.reaches_mesos = controller.mesos_connected() && probe_succeeds,
                                            .was_displaced = !controller.stopped_reason().empty(),
                                            .can_write = machine_.has_room};
  const auto why =
      verdict.problem.empty() ? leading_->handover.look(condition, shared_.others(), now) : verdict.problem;
  term_->set_handovers(leading_->handover.handovers());
  copy_->advance(leading_->writer.log().position());
  tend(true);
  if (!why) return;
  if (verdict.problem.empty()) ++ground_.counts["handovers"];
  if (verdict.problem.empty() && !condition.was_displaced) abstains_until_ = now + kAbstention;
  phase_ = Phase::kStopping;
  leading_->why_it_stops = *why;
  leading_->hosted.input([this](loop::ControllerOnMesos& stopping) {
    stopping.when_durable([this] {
      leading_->has_stopped = true;
      look_soon();
    });
  });
}

void ModelReplica::end_term() {
  const std::string why = phase_ == Phase::kStopping ? leading_->why_it_stops : machine_.name + " lost its lease";
  leading_->owed.end_term();
  copy_->advance(leading_->writer.log().position());
  hooks_.leaves_links();
  leading_.reset();
  ground_.history.term_ended(term_->rank());
  resign(why);
}

void ModelReplica::resign(const std::string& why) {
  note("resigns: " + why);
  phase_ = Phase::kResigning;
  membership_.set({.seq = machine_.disk.copy->last_seq(), .problem = kCatchingUp});
  term_->resign(why, [this] { stand_by(); });
}

// ---- From outside ----

void ModelReplica::submit(const loop::Submission& submission, loop::Front::Answers answers) {
  using Outcomes = std::vector<Result<loop::Accepted>>;
  if (standby_) return standby_->submit({submission}, std::move(answers));
  if (!leading_) return;
  loop::Front::Answers checked = [&history = ground_.history, generation = term_->rank(), submission,
                                  answers = std::move(answers)](Outcomes outcomes) {
    history.answered(generation, submission, outcomes.at(0));
    answers(std::move(outcomes));
  };
  auto owed =
      leading_->owed.owe(std::move(checked), [](const Error& why) { return Outcomes(1, std::unexpected(why)); });
  leading_->hosted.input([this, submission, owed = std::move(owed)](loop::ControllerOnMesos& controller) {
    if (term_->holds()) controller.submit({submission}, owed, ground_.clock.now());
  });
}

void ModelReplica::check() {
  ground_.history.check_copy(machine_);
  const state::FleetState* state = standby_ ? &standby_->state() : nullptr;
  if (leading_) {
    const loop::ControllerOnMesos& controller = leading_->hosted.controller();
    if (controller.durable_seq() == controller.state().seq()) state = &controller.state();
  }
  if (state == nullptr || std::exchange(checked_seq_, state->seq()) == state->seq()) return;
  ground_.history.check_state(machine_.name, *state);
}

}  // namespace esaas::simulation
