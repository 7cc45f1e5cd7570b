#include "reconcilers/runtime/jobs/past_keeper.h"

#include <chrono>
#include <utility>

#include "store/os/worker.h"

namespace esaas::jobs {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::seconds kUntilNextLook{10};
constexpr std::chrono::minutes kAfterAFailure{5};
constexpr std::chrono::seconds kDuringABurst{1};
/// From here on, to fold each event a second time takes a noticeable share of a core.
constexpr double kBurstEventsPerSecond = 20'000;
/// Half of what is folded for one question (kPastEventsFoldedMax).
constexpr std::uint64_t kNotKeptMax = 500'000;

}  // namespace

bool waits_for_burst(std::uint64_t appended, std::chrono::nanoseconds within, std::uint64_t not_kept) {
  const double seconds = std::chrono::duration<double>(within).count();
  const bool is_burst = static_cast<double>(appended) > kBurstEventsPerSecond * seconds;
  return is_burst && not_kept < kNotKeptMax;
}

PastKeeper::PastKeeper(store::PastStates& states, std::function<Result<void>()> has_room,
                       std::function<void(const std::string&)> warn)
    : states_(states),
      has_room_(std::move(has_room)),
      warn_(std::move(warn)),
      thread_(store::start_thread("past-states", [this](const std::stop_token& stop) { run(stop); })) {}

Result<bool> PastKeeper::keep_next() {
  ESAAS_CHECK(has_room_());
  return states_.keep_next();
}

void PastKeeper::run(const std::stop_token& stop) {
  Clock::duration pause{};
  auto looked_at = Clock::now();
  std::uint64_t seen = states_.last_seq();
  while (store::rest(stop, pause)) {
    const auto begin = Clock::now();
    const std::uint64_t last = states_.last_seq();
    if (waits_for_burst(last - std::exchange(seen, last), begin - std::exchange(looked_at, begin),
                        last - states_.kept_seq())) {
      pause = kDuringABurst;
      continue;
    }
    const auto kept = keep_next();
    if (!kept) {
      warn_(kept.error().detail);
      pause = kAfterAFailure;
    } else {
      pause = *kept ? Clock::now() - begin : Clock::duration(kUntilNextLook);
    }
  }
}

}  // namespace esaas::jobs
