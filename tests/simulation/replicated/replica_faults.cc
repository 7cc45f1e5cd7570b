#include "tests/simulation/replicated/replica_faults.h"

#include <fmt/format.h>

#include <array>

namespace esaas::simulation {

using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

/// It takes a leader, and an event to lose.
constexpr int kTriesToGoBack = 30;

}  // namespace

ReplicaFaults::ReplicaFaults(ReplicaPair& pair, test::Prng prng) : pair_(pair), ground_(pair.ground()), prng_(prng) {
  pair_.on_sending([this](std::size_t which) { sending(which); });
}

void ReplicaFaults::start() {
  ground_.kafka.set_rough(prng_.chance(2, 3));
  act_later();
}

void ReplicaFaults::stop() {
  if (next_) ground_.clock.cancel(*std::exchange(next_, std::nullopt));
  ground_.kafka.set_rough(false);
  pair_.heal();
}

/// Some come so soon that they meet the failover that the last one caused.
void ReplicaFaults::act_later() {
  const Duration delay = prng_.between(milliseconds{100}, prng_.chance(1, 3) ? seconds{6} : seconds{50});
  next_ = ground_.clock.after(delay, [this] {
    act();
    act_later();
  });
}

Duration ReplicaFaults::happen(const std::string& what, const std::string& to, Duration length) {
  ++ground_.counts[what];
  ground_.around.journal.note(fmt::format("FAULT {} {} for {}", what, to, to_text(length)));
  return length;
}

/// Shorter than a lease, about as long, or longer.
Duration ReplicaFaults::a_while() {
  switch (prng_.below(4)) {
    case 0: return prng_.between(milliseconds{50}, kLease - seconds{1});
    case 1: return prng_.between(kLease - seconds{1}, kLease + seconds{2});
    default: return prng_.between(kLease + seconds{2}, seconds{25});
  }
}

void ReplicaFaults::act() {
  using Loss = ReplicaPair::Loss;
  const std::size_t either = prng_.below(2);
  const std::size_t which = prng_.chance(1, 2) ? pair_.leader().value_or(either) : either;
  const std::string& name = pair_.machine(which).name;
  const Duration length = a_while();
  switch (prng_.below(14)) {
    case 0: return pair_.kill(which, happen("killed", name, length));
    case 1: return pair_.kill(which, happen("power_failed", name, length), Loss::kUnsyncedTail);
    case 2: return pair_.kill(which, happen("disk_wiped", name, length), Loss::kDisk);
    case 3:
    case 4: return pair_.pause(which, happen(length < kLease ? "paused_briefly" : "paused_long", name, length));
    case 5: return pair_.cut_from_kafka(which, happen("cut_from_kafka", name, length));
    case 6: return pair_.cut_from_mesos(which, happen("cut_from_mesos", name, length));
    case 7: return pair_.cut_apart(happen("cut_apart", "both", length));
    case 8: return pair_.stop_brokers(happen("brokers_down", "both", length));
    case 9: return pair_.slow_readers(which, happen("readers_lag", name, length));
    case 10:
      // An election matters only while both stand.
      pair_.split_election(happen("both_elected", "both", length + 3 * kLease));
      return pair_.kill(which, milliseconds{100});
    case 11:
    case 12:
      if (ground_.history.has_loss() || std::exchange(has_old_disks_, true)) return;
      return go_back_later(std::make_shared<ModelKafka::Disks>(ground_.kafka.copy_disks()), kTriesToGoBack);
    default:
      pair_.kill(which, happen("both_killed", "both", length), Loss::kUnsyncedTail);
      return pair_.kill(1 - which, a_while(), Loss::kDisk);
  }
}

/// Sometimes the same disks come back after the refill.
void ReplicaFaults::go_back_later(std::shared_ptr<const ModelKafka::Disks> disks, int tries) {
  ground_.clock.after(prng_.between(milliseconds{10}, seconds{3}), [this, disks = std::move(disks), tries] {
    static constexpr std::array kNames{"went_back", "went_back_with_restart", "log_went_back",
                                       "went_back_and_holder_died"};
    const std::size_t how = prng_.below(kNames.size());
    const Duration down = a_while();
    const bool went_back = next_ && pair_.go_back(*disks, down, static_cast<ReplicaPair::Back>(how));
    if (went_back) happen(kNames[how], "Kafka", down);
    has_old_disks_ = next_ && tries > 0 && (!went_back || prng_.chance(1, 4));
    if (has_old_disks_) go_back_later(disks, went_back ? kTriesToGoBack : tries - 1);
  });
}

void ReplicaFaults::sending(std::size_t which) {
  if (!next_ || !prng_.chance(1, 100)) return;
  ground_.clock.after(prng_.between(Duration{0}, milliseconds{4}), [this, which] {
    if (next_) pair_.pause(which, happen("paused_in_a_write", pair_.machine(which).name, a_while()));
  });
}

}  // namespace esaas::simulation
