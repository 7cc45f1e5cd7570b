#include "store/os/worker.h"

#include <pthread.h>

#include <utility>

namespace esaas::store {

std::jthread start_thread(const char* name, std::move_only_function<void(const std::stop_token&)> body) {
  return std::jthread([name, body = std::move(body)](const std::stop_token& stop) mutable {
    ::pthread_setname_np(::pthread_self(), name);
    body(stop);
  });
}

bool rest(const std::stop_token& stop, std::chrono::nanoseconds duration) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_for(lock, stop, duration, [] { return false; });
  return !stop.stop_requested();
}

void WorkPool::post(Work work, bool first) {
  const std::lock_guard lock(mutex_);
  if (is_stopped_) return;
  queued_.insert(first ? queued_.begin() : queued_.end(), std::move(work));
  if (busy_ + queued_.size() > threads_.size() && threads_.size() < threads_max_) {
    threads_.push_back(start_thread(name_, [this](const std::stop_token&) { run(); }));
  }
  more_.notify_one();
}

void WorkPool::finish() {
  std::unique_lock lock(mutex_);
  done_.wait(lock, [this] { return busy_ == 0 && (queued_.empty() || is_stopped_); });
  is_stopped_ = true;
  more_.notify_all();
}

void WorkPool::stop() {
  const std::lock_guard lock(mutex_);
  is_stopped_ = true;
  more_.notify_all();
  done_.notify_all();
}

void WorkPool::run() {
  std::unique_lock lock(mutex_);
  while (true) {
    more_.wait(lock, [this] { return is_stopped_ || !queued_.empty(); });
    if (is_stopped_) return;
    Work work = std::move(queued_.front());
    queued_.pop_front();
    ++busy_;
    lock.unlock();
    std::exchange(work, nullptr)();  // what it holds is let go before it counts as done
    lock.lock();
    if (--busy_ == 0) done_.notify_all();
  }
}

}  // namespace esaas::store
