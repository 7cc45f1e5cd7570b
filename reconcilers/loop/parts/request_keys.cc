#include "reconcilers/loop/parts/request_keys.h"

#include <utility>

#include "core/state/isolation.h"

namespace esaas::loop {
namespace {

std::string scoped_key(const Submission& submission) {
  return submission.caller.tenant + "/" + submission.idempotency_key;
}

Error another_body() {
  return {ErrorCode::kConflict, "this Idempotency-Key was used with another request", "Idempotency-Key",
          "same_key_same_request"};
}

}  // namespace

std::optional<Result<Accepted>> RequestKeys::find(const Submission& submission) const {
  if (submission.idempotency_key.empty()) return std::nullopt;
  const std::string key = scoped_key(submission);
  if (const auto found = under_way_.find(key); found != under_way_.end()) {
    if (!submission.repeats(found->second.body_hash, found->second.compact_hash))
      return std::unexpected(another_body());
    Accepted again = found->second.accepted;
    again.replayed = true;
    return again;
  }
  auto stored = log_.find_idempotency(key);
  if (!stored) return std::unexpected(stored.error());
  if (!stored->has_value()) return std::nullopt;
  const store::IdempotencyEntry& entry = **stored;
  if (entry.seq < state::first_own_seq(journal_.state().find_tenant(submission.caller.tenant))) return std::nullopt;
  if (!submission.repeats(entry.body_hash, entry.compact_hash)) return std::unexpected(another_body());
  return Accepted{.operation_id = entry.operation_id, .seq = entry.seq, .revision = entry.revision, .replayed = true};
}

void RequestKeys::remember(const Submission& submission, const Accepted& accepted, Time now) {
  if (submission.idempotency_key.empty()) return;
  const std::string key = scoped_key(submission);
  journal_.remember({.key = key,
                     .body_hash = submission.body_hash,
                     .operation_id = accepted.operation_id,
                     .seq = accepted.seq,
                     .revision = accepted.revision,
                     .at_us = to_us(now),
                     .compact_hash = submission.compact_hash});
  under_way_.insert_or_assign(key, UnderWay{submission.body_hash, submission.compact_hash, accepted});
  journal_.when_durable([this, key] { under_way_.erase(key); });
}

}  // namespace esaas::loop
