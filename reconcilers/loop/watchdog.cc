#include "reconcilers/loop/watchdog.h"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>

#include <atomic>
#include <mutex>
#include <utility>

namespace esaas::loop {
namespace {

constexpr int kTicksUntilStuck = 10;
constexpr int kResting = -1;

}  // namespace

class Watchdog::Impl {
 public:
  Impl(Duration patience, GivenUp given_up) : tick_(patience / kTicksUntilStuck), given_up_(std::move(given_up)) {
    boost::asio::post(pool_, [this] { wait(); });
  }

  ~Impl() {
    pool_.stop();
    pool_.join();
  }

  std::atomic<int> silent_ticks = kResting;
  std::mutex mutex;
  std::string cluster;  // under mutex

 private:
  void wait() {
    timer_.expires_after(tick_);
    timer_.async_wait([this](const boost::system::error_code& ended) {
      if (ended) return;
      tick();
      wait();
    });
  }

  void tick() {
    int seen = silent_ticks;
    if (seen == kResting || !silent_ticks.compare_exchange_strong(seen, seen + 1)) return;
    if (seen + 1 != 2 * kTicksUntilStuck || !given_up_) return;
    std::unique_lock lock(mutex);
    const std::string name = cluster;
    lock.unlock();
    given_up_(name);
  }

  const Duration tick_;
  const GivenUp given_up_;
  boost::asio::thread_pool pool_{1};
  boost::asio::steady_timer timer_{pool_};
};

Watchdog::Watchdog(Duration patience, GivenUp given_up)
    : impl_(std::make_unique<Impl>(patience, std::move(given_up))) {}

Watchdog::~Watchdog() = default;

void Watchdog::beat() { impl_->silent_ticks.store(0, std::memory_order_relaxed); }

void Watchdog::rest() { impl_->silent_ticks = kResting; }

void Watchdog::works_on(const std::string& cluster) {
  beat();
  const std::lock_guard lock(impl_->mutex);
  impl_->cluster = cluster;
}

bool Watchdog::is_stuck() const { return impl_->silent_ticks >= kTicksUntilStuck; }

}  // namespace esaas::loop
