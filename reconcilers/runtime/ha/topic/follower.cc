#include "reconcilers/runtime/ha/topic/follower.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "reconcilers/runtime/ha/topic/messages.h"
#include "store/log/idempotency_codec.h"
#include "store/log/record_codec.h"

namespace esaas::store::topic {
namespace {

std::unexpected<Error> lost(std::string detail, std::string_view rule) {
  return fail(ErrorCode::kDataLoss, std::move(detail), "", std::string(rule));
}

std::unexpected<Error> diverged_by(std::uint64_t seq) {
  return lost("event " + std::to_string(seq) + " of the local copy is not the one in the topic", kCopyDiverged);
}

std::string message_at(std::int64_t offset) { return "the message at offset " + std::to_string(offset); }

}  // namespace

Result<void> Follower::take(std::int64_t offset, std::string_view bytes) {
  const auto message = decode_log_message(bytes);
  if (!message) {
    ++foreign_messages_;
    return {};
  }
  if (message->claim().beginning() == awaited_beginning_) awaited_beginning_ = 0;
  if (awaited_beginning_ != 0) return {};
  if (message->has_part()) return take_part(offset, message->part());
  if (!message->has_claim()) return fail(ErrorCode::kUnsupportedVersion, message_at(offset) + " needs a newer version");
  gathered_.reset();  // its writer was fenced before the batch was whole, so it was never acknowledged
  return {};
}

Result<void> Follower::take_part(std::int64_t offset, const Part& part) {
  if (part.index() == 0) gathered_ = Gathered{.offset = offset, .first_seq = part.first_seq(), .parts = 0, .bytes = {}};
  if (gathered_ && gathered_->first_seq == part.first_seq() && part.index() < gathered_->parts) return {};
  if (!gathered_ || gathered_->first_seq != part.first_seq() || gathered_->parts != part.index()) {
    gathered_.reset();  // if the batch was acknowledged all the same, the next one shows the gap
    return {};
  }
  gathered_->bytes += part.slice();
  if (++gathered_->parts < part.count()) return {};
  return apply(*std::exchange(gathered_, std::nullopt));
}

Result<bool> Follower::has(std::uint64_t seq, const std::string& record) const {
  ESAAS_TRY(const Hash hash, copy_.hash_of(seq));
  return hash == blake2b_256(record);
}

/// Precondition: the copy ends before `seq`.
Result<void> Follower::check_follows(std::uint64_t seq, const std::string& record) const {
  if (seq == 1) return {};
  event::Event next;
  ESAAS_CHECK(decode_record(record, seq, next));
  ESAAS_TRY(const Hash newest, copy_.hash_of(seq - 1));
  if (next.prev_hash() != to_bytes(newest)) return diverged_by(seq - 1);
  return {};
}

Result<void> Follower::append(const Records& batch, std::span<const std::string> records) {
  std::vector<IdempotencyEntry> keys;
  for (const Key& key : batch.keys()) {
    ESAAS_TRY(keys.emplace_back(), decode_idempotency(key.key(), key.answer()));
  }
  const std::uint64_t first = copy_.last_seq() + 1;
  const Result<void> appended = copy_.append_records(records, std::move(keys));
  if (!appended && appended.error().code == ErrorCode::kDataLoss) ESAAS_CHECK(check_follows(first, records.front()));
  return appended;
}

Result<void> Follower::apply(const Gathered& gathered) {
  Records batch;
  const std::uint64_t first = gathered.first_seq;
  if (first == 0 || !batch.ParseFromString(gathered.bytes) || batch.records().empty()) {
    return fail(ErrorCode::kDataLoss, message_at(gathered.offset) + " is not a batch of events");
  }
  const std::uint64_t held = copy_.last_seq();
  const std::uint64_t expected = position_ ? position_->seq() + 1 : std::min(first, held + 1);
  if (first > expected) {
    return lost(message_at(gathered.offset) + " begins with event " + std::to_string(first) + " instead of event " +
                    std::to_string(expected),
                kTopicHasGap);
  }
  std::vector<std::string> records(std::make_move_iterator(batch.mutable_records()->begin()),
                                   std::make_move_iterator(batch.mutable_records()->end()));
  const std::size_t known = std::min<std::uint64_t>(records.size(), held + 1 - first);
  if (known > 0) {
    // Each record binds all before it, so the newest one that both have stands for them all.
    ESAAS_TRY(const bool is_same, has(first + known - 1, records[known - 1]));
    ESAAS_TRY(const bool is_ours, is_same || first > 1 ? Result<bool>(true) : has(1, records.front()));
    if (!is_ours) return lost("the topic holds the log of another installation", kOtherLog);
    if (!is_same) return diverged_by(first + known - 1);
  }
  if (known < records.size()) ESAAS_CHECK(append(batch, std::span(records).subspan(known)));
  if (first_seq_ == 0) first_seq_ = first;
  if (first + records.size() - 1 <= topic_seq()) return {};
  Position& position = position_.emplace();
  position.set_offset(gathered.offset);
  position.set_seq(first + records.size() - 1);
  return {};
}

Result<void> Follower::check_end() const {
  if (copy_.last_seq() <= topic_seq()) return {};
  return lost("the local copy ends at event " + std::to_string(copy_.last_seq()) + ", but the topic ends at event " +
                  std::to_string(topic_seq()),
              kCopyDiverged);
}

}  // namespace esaas::store::topic
