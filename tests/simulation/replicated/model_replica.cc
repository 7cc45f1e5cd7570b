#include "tests/simulation/replicated/model_replica.h"

#include <fmt/format.h>

#include "core/base/assert.h"
#include "store/snapshots/recovery.h"
#include "tests/simulation/mesos_link.h"

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// The program looks every 20 ms. That would be most of a simulation's work, and changes nothing while somebody leads.
constexpr Duration kTickWithLeader = milliseconds{500};
constexpr Duration kTickWithout = milliseconds{50};
constexpr Duration kAfterFailedAttempt = milliseconds{250};
constexpr Duration kAbstention = seconds{5};
constexpr Duration kClaimRead = seconds{60};
constexpr const char* kCatchingUp = "it is catching up";

}  // namespace

ModelReplica::ModelReplica(CommonGround& ground, Machine& machine, loop::ControllerOptions options, Hooks hooks)
    : ground_(ground),
      machine_(machine),
      options_(std::move(options)),
      hooks_(std::move(hooks)),
      scope_(ground.clock, &machine.other_threads),
      shared_(ground, machine),
      membership_(ground, machine, shared_, hooks_.peer_answers) {
  scope_.after(Duration{0}, [this] { tick(); });
}

void ModelReplica::die() {
  if (!leading_) return;
  ground_.history.term_ended(term_->generation());
  leading_->owed.end_term();
}

void ModelReplica::note(const std::string& text) const { ground_.around.journal.note(machine_.name + " " + text); }

void ModelReplica::tick() {
  look();
  const bool is_steady = phase_ == Phase::kLeading || (phase_ == Phase::kStandingBy && forwards());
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
    case Phase::kClaiming:
    case Phase::kResigning: return;  // the program's main thread is blocked
  }
}

// ---- Standing by ----

void ModelReplica::seed() {
  if (!machine_.disk.copy) {
    if (!seeds_at_ && shared_.is_read()) seeds_at_ = ground_.clock.now() + 3 * loop::kPresenceEvery;
    if (!seeds_at_ || ground_.clock.now() < *seeds_at_) return;
    machine_.disk = hooks_.fetch_seed();
  }
  copy_.emplace(ground_, machine_, [this] { look_soon(); });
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

/// One turn. Answers why this controller cannot lead now; empty: it can.
std::string ModelReplica::follow() {
  if (shared_.is_read()) copy_->follow();
  const store::topic::Presence* leader = membership_.other_leader();
  const bool leader_acts = leader != nullptr && leader->mesos_connected() && membership_.is_current();
  const auto differences = standby_->advance(leader_acts, ground_.clock.now());
  ESAAS_ASSERT(differences.has_value(), "a copy can be read");
  for (const auto& difference : *differences) {
    ground_.around.journal.violate(
        fmt::format("the plan of {} for {} differs: {}", machine_.name, difference.cluster, difference.what));
  }
  if (!shared_.is_read()) return "it has not reached Kafka";
  if (!copy_->has_caught_up()) return kCatchingUp;
  return machine_.has_room ? "" : "its disk is below the reserve of free space";
}

void ModelReplica::try_to_claim() {
  const Time now = ground_.clock.now();
  std::string problem = follow();
  if (forwards()) abstains_until_ = {};
  membership_.set({.seq = standby_->state().seq(), .problem = std::move(problem), .abstains = now < abstains_until_});
  copy_->save_position_sometimes();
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
      claim_read_by_ = ground_.clock.now() + kClaimRead;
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
  const std::string problem = follow();
  if (!problem.empty() || !term_->holds() || ground_.clock.now() > claim_read_by_) {
    return resign(machine_.name + " could not take over");
  }
  if (!copy_->has_read(term_->claim_offset()) || !term_->is_alone()) return;
  copy_->check_end();
  lead();
}

// ---- Leading ----

ModelReplica::Leading::Leading(ModelReplica& replica, state::FleetState state)
    : handover(replica.machine_.name, replica.term_->generation(), kLease, replica.predecessor_.handovers(),
               replica.ground_.clock.now()),
      writer(replica.ground_, replica.machine_, *replica.term_, replica.hooks_.writer),
      hosted(replica.ground_.around, replica.options_of_term(), std::move(state), writer.log(), writer,
             replica.hooks_of_term()) {}

loop::ControllerOptions ModelReplica::options_of_term() const {
  loop::ControllerOptions options = options_;
  options.name = machine_.name;
  options.why_it_leads = predecessor_.why();
  options.reconciliation.jitter_seed = term_->generation();
  options.incarnation = "life" + std::to_string(term_->generation());
  options.installation = "51301a7e";
  return options;
}

HostedController::Hooks ModelReplica::hooks_of_term() {
  const auto goes_out = [this] {
    if (!ground_.history.acts(machine_.name, term_->generation())) return false;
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
  ground_.history.term_began(term_->generation(), standby_->state(), [this] { return term_->ends_at(); });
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
  const loop::Controller& controller = leading_->hosted.controller();
  membership_.set({.generation = term_->generation(),
                   .seq = controller.durable_seq(),
                   .mesos_connected = controller.mesos_connected()});
  const bool probe_succeeds = ground_.around.mesos->master_up() && now >= machine_.cut_from_mesos_until;
  const loop::Handover::Condition condition{.reaches_mesos = controller.mesos_connected() && probe_succeeds,
                                            .was_displaced = !controller.stopped_reason().empty(),
                                            .can_write = machine_.has_room};
  const auto why = leading_->handover.look(condition, shared_.others(), now);
  term_->set_handovers(leading_->handover.handovers());
  copy_->advance(leading_->writer.log().position());
  copy_->save_position_sometimes();
  if (!why) return;
  ++ground_.counts["handovers"];
  if (!condition.was_displaced) abstains_until_ = now + kAbstention;
  phase_ = Phase::kStopping;
  leading_->why_it_stops = *why;
  leading_->hosted.input([this](loop::Controller& stopping) {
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
  ground_.history.term_ended(term_->generation());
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
  loop::Front::Answers checked = [&history = ground_.history, generation = term_->generation(), submission,
                                  answers = std::move(answers)](Outcomes outcomes) {
    history.answered(generation, submission, outcomes.at(0));
    answers(std::move(outcomes));
  };
  auto owed =
      leading_->owed.owe(std::move(checked), [](const Error& why) { return Outcomes(1, std::unexpected(why)); });
  leading_->hosted.input([this, submission, owed = std::move(owed)](loop::Controller& controller) {
    if (term_->holds()) controller.submit({submission}, owed, ground_.clock.now());
  });
}

void ModelReplica::check() {
  ground_.history.check_copy(machine_);
  const state::FleetState* state = standby_ ? &standby_->state() : nullptr;
  if (leading_) {
    const loop::Controller& controller = leading_->hosted.controller();
    if (controller.durable_seq() == controller.state().seq()) state = &controller.state();
  }
  if (state == nullptr || std::exchange(checked_seq_, state->seq()) == state->seq()) return;
  ground_.history.check_state(machine_.name, *state);
}

}  // namespace esaas::simulation
