#pragma once
// RecordLog: an event log that also deals in stored records, so that another log can hold the same bytes.

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "store/log/event_log.h"

namespace esaas::store {

class RecordLog : public EventLog {
 public:
  /// Appends what another log stored, byte for byte, from the event after last_seq() on, with the idempotency keys of
  /// those events. Errors as of `append`, and kDataLoss: they are no records, or do not follow; nothing of them is
  /// there then.
  virtual Result<void> append_records(std::span<const std::string> records,
                                      std::vector<IdempotencyEntry> idempotency) = 0;

  /// Makes the records of a batch durable elsewhere.
  using Replicate = std::function<Result<void>(std::span<const std::string> records, const Batch& batch)>;
  /// As `append`, but `replicate` gets the checked batch first. If it fails, its error is the answer and this log is
  /// unchanged and not poisoned.
  virtual Result<void> append_replicated(Batch batch, const Replicate& replicate) = 0;
};

}  // namespace esaas::store
