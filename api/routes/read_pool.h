#pragma once
// ReadPool: a thread for reads that may wait for the disk, so that no HTTP thread does. Its queue is bounded.
// Thread-safe. Lifetime: `finish` when the server has stopped and before it is destroyed, since answers go to its
// connections; what the reads read outlives the pool. Reads may take long: they are to read a store::StoppableLog with
// the pool's stop, which ends them between two events.

#include <boost/asio/awaitable.hpp>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>

#include "api/http/exchange.h"
#include "core/base/result.h"
#include "store/os/worker.h"

namespace esaas::api {

/// A scan reads the whole log, for use and bills. Scans have threads of their own, so that no page waits behind them.
enum class ReadKind : std::uint8_t { kLookUp, kScan };

class ReadPool {
 public:
  ReadPool(const char* name, std::size_t threads, std::size_t waiting_max = 256)
      : look_ups_(name, threads, waiting_max), scans_("http-scan", threads, waiting_max) {}
  ~ReadPool() { finish(); }
  ReadPool(const ReadPool&) = delete;
  ReadPool& operator=(const ReadPool&) = delete;

  /// Requested by `finish`.
  [[nodiscard]] std::stop_token stop() const { return stop_.get_token(); }

  /// Asks the reads to end, and waits until they have; what waits is not begun. Nothing may be run from then on.
  void finish() {
    stop_.request_stop();
    look_ups_.threads.finish();
    scans_.threads.finish();
  }

  /// Runs `read` on the pool and gives its result. kResourceExhausted when too many wait; kDeadlineExceeded when it
  /// took too long (it then runs to its end unheard); kUnavailable when the pool ends before it was begun.
  template <typename T>
  boost::asio::awaitable<Result<T>> run(std::shared_ptr<http::Exchange> exchange, std::function<Result<T>()> read,
                                        ReadKind kind = ReadKind::kLookUp) {
    Lane& lane = kind == ReadKind::kScan ? scans_ : look_ups_;
    loop::FairShares::Lease place = lane.waiting.take(exchange->holder);
    if (place == nullptr)
      co_return fail(ErrorCode::kResourceExhausted, "too many pending reads", "", "reads_waiting_max");
    std::function<void(std::function<void(Result<T>)>)> start = [this, &lane, &holder = exchange->holder, &place,
                                                                 read = std::move(read)](
                                                                    std::function<void(Result<T>)> answer) {
      lane.post(holder, [this, read, answer = std::move(answer), held = std::move(place)] {
        answer(stop_.stop_requested() ? Result<T>(fail(ErrorCode::kUnavailable, "the server is stopping")) : read());
      });
    };
    auto result = co_await exchange->ask<Result<T>>(std::move(start), exchange->limits.answer_timeout);
    if (!result) co_return fail(ErrorCode::kDeadlineExceeded, "reading took too long", "", "answer_timeout");
    co_return std::move(*result);
  }

 private:
  /// A tenant's reads run one after the other, so that tenants take turns and none has all threads.
  struct Lane {
    Lane(const char* name, std::size_t count, std::size_t waiting_max) : waiting(waiting_max), threads(name, count) {}
    void post(const loop::ShareHolder& holder, std::function<void()> read);
    void post_next(const std::string& tenant);

    loop::FairShares waiting;
    std::mutex mutex;
    std::map<std::string, std::deque<std::function<void()>>> by_tenant;  // the first of each is posted
    store::WorkPool threads;
  };

  std::stop_source stop_;
  Lane look_ups_;
  Lane scans_;
};

/// The pool, and what the reads of one call stand on besides what outlives the pool: it is kept until they end, however
/// late that is.
class Reads {
 public:
  Reads(ReadPool& pool, std::shared_ptr<const void> kept = nullptr) : pool_(&pool), kept_(std::move(kept)) {}

  [[nodiscard]] ReadPool& pool() const { return *pool_; }

  /// As ReadPool::run.
  template <typename T>
  boost::asio::awaitable<Result<T>> run(std::shared_ptr<http::Exchange> exchange, std::function<Result<T>()> read,
                                        ReadKind kind = ReadKind::kLookUp) const {
    if (kept_ != nullptr) read = [kept = kept_, inner = std::move(read)] { return inner(); };
    co_return co_await pool_->run<T>(std::move(exchange), std::move(read), kind);
  }

 private:
  ReadPool* pool_;
  std::shared_ptr<const void> kept_;
};

}  // namespace esaas::api
