#pragma once
// Shares: the costly things that requests ask of the controller and the monitor, divided among tenants. Thread-safe.

#include <boost/asio/awaitable.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "api/http/exchange.h"
#include "api/routes/data/recent_reads.h"
#include "core/base/result.h"

namespace esaas::api {

struct Shares {
  explicit Shares(const http::Limits& limits) : console_streams(limits.streams_max / 2) {}

  loop::FairShares previews{16};  ///< each delays the commands behind it on the controller's thread
  loop::FairShares observations{64};
  loop::FairShares task_logs{32};
  loop::FairShares inspections{64};
  loop::FairShares searches{32};
  RecentReads audited_reads;
  /// Half of all, so that exports and programs find room. A console without one polls.
  loop::FairShares console_streams;
};

/// For a request that needs several answers of a cluster, whose master may take half a minute for each.
inline std::chrono::milliseconds engine_timeout(const http::Limits& limits) { return 4 * limits.answer_timeout; }

/// As Exchange::ask, when the caller has a share. That is kept until the answer is there, however late.
/// kResourceExhausted: none came free; kDeadlineExceeded, in the words of `late`: no answer.
template <typename T>
boost::asio::awaitable<Result<T>> ask_in_share(std::shared_ptr<http::Exchange> exchange, loop::FairShares& shares,
                                               std::function<void(std::function<void(Result<T>)>)> start,
                                               const char* late,
                                               std::optional<std::chrono::milliseconds> timeout = {}) {
  loop::FairShares::Lease share;
  if (!exchange->holder.is_privileged) {
    share = co_await exchange->take_share(shares, exchange->limits.answer_timeout / 2);
    if (share == nullptr) {
      co_return fail(ErrorCode::kResourceExhausted, "too many such requests of this tenant or token are under way", "",
                     "requests_share");
    }
  }
  std::function<void(std::function<void(Result<T>)>)> holding = [&](std::function<void(Result<T>)> answer) {
    start([held = std::move(share), answer = std::move(answer)](Result<T>&& result) { answer(std::move(result)); });
  };
  auto answer =
      co_await exchange->ask<Result<T>>(std::move(holding), timeout.value_or(exchange->limits.answer_timeout));
  if (!answer) co_return fail(ErrorCode::kDeadlineExceeded, late, "", "answer_timeout");
  co_return std::move(*answer);
}

}  // namespace esaas::api
