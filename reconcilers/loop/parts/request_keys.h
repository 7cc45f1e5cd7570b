#pragma once
// RequestKeys: what was answered to requests with an Idempotency-Key: a repeated one gets the same answer and does
// nothing. One thread.

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/loop/parts/journal.h"
#include "store/log/event_log.h"

namespace esaas::loop {

class RequestKeys {
 public:
  RequestKeys(const store::EventLog& log, Journal& journal) : log_(log), journal_(journal) {}

  /// The answer to an earlier request of the same key, or an error when that one was another request; nothing: there
  /// was none.
  [[nodiscard]] std::optional<Result<Accepted>> find(const Submission& submission) const;
  /// The answer goes into the log beside the request's events.
  void remember(const Submission& submission, const Accepted& accepted, Time now);

 private:
  struct UnderWay {
    std::string body_hash;
    std::string compact_hash;
    Accepted accepted;
  };

  const store::EventLog& log_;
  Journal& journal_;
  std::map<std::string, UnderWay, std::less<>> under_way_;  // sequenced and not durable yet
};

}  // namespace esaas::loop
