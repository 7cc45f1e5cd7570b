#include "tests/simulation/replicated/replica_pair.h"

#include <fmt/format.h>

#include <algorithm>

#include "reconcilers/runtime/ha/topic/messages.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/mesos_link.h"

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Duration kLeaderActsWithin = seconds{10};
/// For the operator to notice, and for two attempts.
constexpr Duration kRefilledWithin = seconds{150};
constexpr Duration kWatchEvery = milliseconds{500};
/// Five heartbeats of the master.
constexpr Duration kSilenceNoticed = seconds{75};

}  // namespace

ReplicaPair::ReplicaPair(Surroundings& around, store::MemoryEventLog& log, loop::OptionsOnMesos options,
                         AppendHooks hooks, test::Prng prng, Flaw flaw)
    : ground_(around, log, std::move(hooks), prng, flaw), clock_(around.clock), options_(std::move(options)) {}

// ---- Processes ----

void ReplicaPair::start() {
  ground_.around.mesos->defer_early_roles();  // here tenants may come at any moment of the first subscription
  ground_.kafka.watch(Topic::kShared, on_shared_);
  for (std::size_t which = 0; which < seats_.size(); ++which) start_process(which);
  excused_at_ = clock_.now();
  watch();
}

void ReplicaPair::start_process(std::size_t which) {
  loop::OptionsOnMesos options = options_;
  if (ground_.flaw == Flaw::kOtherCatalogue && which == 1) {
    for (auto& [version, artifact] : options.settings.catalogue.artifacts) artifact.uri.insert(7, "/other");
  }
  Seat& seat = seats_[which];
  const auto leaves_links = [this, which] {
    if (leader_ == which) give_links(std::nullopt);
  };
  const auto crash = [this, which] { clock_.after(Duration{0}, [this, which] { kill(which, seconds{2}); }); };
  seat.replica = std::make_unique<ModelReplica>(
      ground_, seat.machine, std::move(options),
      ModelReplica::Hooks{.peer_answers = [this, which] { return answers_peer(1 - which); },
                          .fetch_seed = [this, which] { return fetch_seed(1 - which); },
                          .takes_links = [this, which] { give_links(which); },
                          .leaves_links = leaves_links,
                          .writer = {.sending = [this, which] { sending_(which); }, .crash = crash}});
}

bool ReplicaPair::answers_peer(std::size_t which) const {
  return seats_[which].replica && !machine(which).is_paused() && clock_.now() >= ground_.apart_until;
}

/// If the other gives none, the whole topic is read.
Disk ReplicaPair::fetch_seed(std::size_t from) {
  const Disk& theirs = machine(from).disk;
  const bool is_given = answers_peer(from) && theirs.copy && !seats_[from].replica->is_halted();
  Disk seed;
  seed.copy = ground_.history.prefix(is_given ? theirs.copy->last_seq() : 0);
  if (is_given) {
    seed.position = theirs.position;
    ++ground_.counts["seeds_fetched"];
  }
  return seed;
}

void ReplicaPair::give_links(std::optional<std::size_t> to) {
  if (leader_ == to) return;
  if (std::exchange(leader_, std::nullopt)) ground_.around.hang_up();
  leader_ = to;
  excused_at_ = clock_.now();
}

// ---- Controllers ----

void ReplicaPair::crash(const std::string& /*why*/, Duration down) {
  kill(leader_.value_or(ground_.prng.below(2)), down);
}

loop::ControllerOnMesos* ReplicaPair::controller() {
  return leader_ ? &seats_[*leader_].replica->hosted()->controller() : nullptr;
}

void ReplicaPair::input(const Input& input) {
  if (leader_) seats_[*leader_].replica->hosted()->input(input);
}

void ReplicaPair::submit(const loop::Submission& submission, loop::Front::Answers answers) {
  std::size_t which = ground_.prng.below(2);
  if (!seats_[which].replica) which = 1 - which;  // the connection was refused
  if (!seats_[which].replica) return;
  const bool is_passed_on = !machine(which).is_paused() && seats_[which].replica->forwards() &&
                            seats_[1 - which].replica && clock_.now() >= ground_.apart_until;
  seats_[is_passed_on ? 1 - which : which].replica->submit(submission, std::move(answers));
}

void ReplicaPair::set_writable(bool writable) {
  for (std::size_t which = 0; which < seats_.size(); ++which) {
    Seat& seat = seats_[which];
    if ((!writable && leader_ != which) || std::exchange(seat.machine.has_room, writable) == writable) continue;
    excused_at_ = clock_.now();
    HostedController* hosted = seat.replica ? seat.replica->hosted() : nullptr;
    if (hosted != nullptr)
      hosted->input([writable](loop::ControllerOnMesos& controller) { controller.set_writable(writable); });
  }
}

bool ReplicaPair::reaches_mesos() const {
  return leader_ && !machine(*leader_).is_paused() && clock_.now() >= machine(*leader_).cut_from_mesos_until;
}

// ---- Faults ----

Time ReplicaPair::disturb(Duration length) {
  excused_at_ = clock_.now();
  return clock_.after(length, [this] { excused_at_ = clock_.now(); }).first;
}

void ReplicaPair::kill(std::size_t which, Duration down, Loss loss) {
  Seat& seat = seats_[which];
  if (!seat.replica || is_spared(which)) return;
  if (ground_.history.has_loss()) loss = Loss::kNothing;
  ground_.around.journal.note(fmt::format("{} is killed for {}", seat.machine.name, to_text(down)));
  if (leader_ == which) give_links(std::nullopt);
  seat.replica->die();
  seat.replica.reset();
  ++seat.machine.kafka.process;
  ground_.history.check_copy(seat.machine);
  Disk& disk = seat.machine.disk;
  if (loss == Loss::kDisk) disk = {};
  if (loss == Loss::kUnsyncedTail && disk.copy) {
    const std::uint64_t synced = disk.position ? disk.position->seq() : 0;
    const std::uint64_t kept = ground_.history.batch_end(ground_.prng.between(synced, disk.copy->last_seq()));
    ground_.counts["unsynced_events_lost"] += disk.copy->last_seq() - kept;
    disk = {.copy = ground_.history.prefix(kept), .position = disk.position, .controllers = disk.controllers};
  }
  come_back_after(which, down);
}

void ReplicaPair::pause(std::size_t which, Duration length) {
  Machine& paused = seats_[which].machine;
  if (!seats_[which].replica || paused.is_paused() || is_spared(which)) return;
  paused.kafka.is_paused = true;
  paused.controller_thread.pause();
  paused.other_threads.pause();
  come_back_after(which, length);
}

void ReplicaPair::come_back_after(std::size_t which, Duration delay) {
  Seat& seat = seats_[which];
  if (seat.comes_back) clock_.cancel(*seat.comes_back);
  seat.comes_back = clock_.after(delay, [this, which] { come_back(which); });
  excused_at_ = clock_.now();
}

void ReplicaPair::come_back(std::size_t which) {
  Seat& seat = seats_[which];
  if (!seat.comes_back) return;
  clock_.cancel(*std::exchange(seat.comes_back, std::nullopt));
  ground_.around.journal.note(seat.machine.name + (seat.replica ? " wakes" : " starts"));
  excused_at_ = clock_.now();
  seat.machine.kafka.is_paused = false;
  if (ground_.prng.chance(1, 2)) seat.machine.other_threads.resume();
  seat.machine.controller_thread.resume();
  seat.machine.other_threads.resume();
  if (!seat.replica) start_process(which);
}

void ReplicaPair::cut_from_kafka(std::size_t which, Duration length) {
  if (!is_spared(which)) seats_[which].machine.kafka.cut_until = disturb(length);
}

void ReplicaPair::cut_from_mesos(std::size_t which, Duration length) {
  seats_[which].machine.cut_from_mesos_until = disturb(length);
  if (leader_ == which) ground_.around.mesos->break_connection(std::min(length, kSilenceNoticed));
}

void ReplicaPair::slow_readers(std::size_t which, Duration length) {
  if (!is_spared(which)) seats_[which].machine.kafka.lags_until = disturb(length);
}

void ReplicaPair::cut_apart(Duration length) { ground_.apart_until = disturb(length); }
void ReplicaPair::stop_brokers(Duration length) { ground_.kafka.fail_until(disturb(length)); }
void ReplicaPair::split_election(Duration length) { ground_.election.split_until(disturb(length)); }

bool ReplicaPair::go_back(const ModelKafka::Disks& disks, Duration down, Back how) {
  const auto is_batch = [&](const ModelKafka::Message& message) {
    if (message.offset < disks.ends[0]) return false;
    const store::topic::LogMessage lost = store::topic::decode_log_message(message.value).value();
    return lost.has_part() && lost.part().first_seq() <= ground_.history.last_seq();
  };
  const auto has_all = [&](std::size_t which) {
    const Disk& disk = machine(which).disk;
    return disk.copy && disk.position && disk.copy->last_seq() == ground_.history.last_seq();
  };
  std::size_t holder = leader_.value_or(0);
  if (!has_all(holder)) holder = 1 - holder;
  const std::size_t other = 1 - holder;
  if (ground_.history.has_loss() || !has_all(holder) || !seats_[holder].replica) return false;
  if (!leader_ || std::ranges::none_of(ground_.kafka.messages(Topic::kLog), is_batch)) return false;
  const bool has_witness = seats_[other].replica && seats_[other].replica->has_read_beyond(disks.ends[1] + 1);
  if (how == Back::kUnderAWitness && !has_witness) return false;

  ground_.kafka.set_rough(false);
  ground_.kafka.go_back(disks, how == Back::kOnlyTheLog);
  ground_.history.note_loss();
  stop_brokers(down);
  if (how == Back::kUnderAWitness) kill(holder, down + seconds{20});
  if (how == Back::kWithRestart) {
    kill(holder, down);
    kill(other, down);
  }
  spared_ = how == Back::kUnderAWitness ? other : holder;
  KafkaClient& client = seats_[*spared_].machine.kafka;
  client.cut_until = client.lags_until = clock_.now();
  if (client.is_paused) clock_.after(Duration{0}, [this, which = *spared_] { come_back(which); });
  return true;
}

void ReplicaPair::heal() {
  const Time now = excused_at_ = clock_.now();
  ground_.apart_until = now;
  ground_.kafka.recover();
  ground_.election.split_until(now);
  for (std::size_t which = 0; which < seats_.size(); ++which) {
    Machine& healed = seats_[which].machine;
    healed.kafka.cut_until = healed.kafka.lags_until = healed.cut_from_mesos_until = now;
    come_back(which);
  }
}

// ---- What is looked at again and again ----

bool ReplicaPair::is_fit(const Seat& seat) const {
  const Machine& its = seat.machine;
  return seat.replica && !its.is_paused() && its.has_room && ground_.kafka.is_reached_by(its.kafka) &&
         clock_.now() >= std::max(its.kafka.lags_until, its.cut_from_mesos_until);
}

/// For each new message of the shared topic.
void ReplicaPair::watch_loss() {
  const ModelKafka::Message& message = ground_.kafka.messages(Topic::kShared).back();
  if (message.key != "gate" && !spared_) return;
  const store::topic::Shared shared = store::topic::decode_shared(message.value).value();
  if (shared.has_loss() && shared.loss().filling() >= filling_) spared_.reset();
  if (shared.gate().filling() <= filling_) return;
  filling_ = shared.gate().filling();
  spared_.reset();
  ground_.history.note_refill(ground_.kafka.messages(Topic::kLog), shared.gate());
  excused_at_ = clock_.now();
}

/// A controller that nothing ails takes over in time, also while the other's fault lasts.
void ReplicaPair::watch() {
  const Time now = clock_.now();
  for (Seat& seat : seats_) {
    if (seat.replica) seat.replica->check();
  }
  const bool is_halted =
      std::ranges::any_of(seats_, [](const Seat& seat) { return seat.replica && seat.replica->is_halted(); });
  if (is_halted) operator_.notice_halt();
  if (is_halted && filling_ == 0 && !ground_.history.has_loss()) {
    ground_.around.journal.violate("a controller halts though Kafka has lost nothing");
  }
  // How long one that Kafka hears keeps its place without Mesos is for Handover to say.
  const bool is_led = leader_ && seats_[*leader_].replica->may_act() && !machine(*leader_).is_paused() &&
                      ground_.kafka.is_reached_by(machine(*leader_).kafka);
  const bool could_be_led = std::ranges::any_of(seats_, [this](const Seat& seat) { return is_fit(seat); });
  if (is_led || !could_be_led) excused_at_ = now;
  const Duration limit = ground_.history.has_loss() ? kRefilledWithin : kLeaderActsWithin;
  if (now - std::max(excused_at_, ground_.kafka.upset_at()) > limit) {
    ground_.around.journal.violate("no leader has acted for " + to_text(limit));
  }
  clock_.after(kWatchEvery, [this] { watch(); });
}

}  // namespace esaas::simulation
