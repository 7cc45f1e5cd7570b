#include "reconcilers/runtime/host/watchdog.h"

#include <utility>

namespace esaas::loop {

Watchdog::Watchdog(Duration patience, GivenUp given_up)
    : given_up_(std::move(given_up)),
      thread_(store::start_thread("watchdog", [this, patience](const std::stop_token& stop) {
        while (store::rest(stop, patience / kTicksUntilStuck)) tick();
      })) {}

void Watchdog::works_on(const std::string& cluster) {
  beat();
  const std::lock_guard lock(mutex_);
  cluster_ = cluster;
}

void Watchdog::tick() {
  int seen = silent_ticks_;
  if (seen == kResting || !silent_ticks_.compare_exchange_strong(seen, seen + 1)) return;
  if (seen + 1 != 2 * kTicksUntilStuck || !given_up_) return;
  std::unique_lock lock(mutex_);
  const std::string name = cluster_;
  lock.unlock();
  given_up_(name);
}

}  // namespace esaas::loop
