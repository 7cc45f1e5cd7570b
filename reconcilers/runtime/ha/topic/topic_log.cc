#include "reconcilers/runtime/ha/topic/topic_log.h"

#include <utility>

#include "core/events/event.pb.h"
#include "reconcilers/runtime/ha/topic/messages.h"

namespace esaas::store::topic {

Result<void> TopicLog::append(Batch batch) {
  if (poison_) return std::unexpected(*poison_);
  bool was_sent = false;
  std::int64_t offset = 0;
  const auto send = [&](std::span<const std::string> records, const Batch& checked) -> Result<void> {
    was_sent = true;
    ESAAS_TRY(offset, writer_.send(encode_batch(checked.events.front().seq(), records, checked.idempotency)));
    return {};
  };
  if (auto appended = copy_.append_replicated(std::move(batch), send); !appended) {
    if (was_sent) poison_ = appended.error();
    return appended;
  }
  const std::lock_guard lock(mutex_);
  Position& position = position_.emplace();
  position.set_offset(offset);
  position.set_seq(copy_.last_seq());
  return {};
}

std::optional<Position> TopicLog::position() const {
  const std::lock_guard lock(mutex_);
  return position_;
}

Result<event::Event> TopicLog::read_one(std::uint64_t seq) const { return copy_.read_one(seq); }

}  // namespace esaas::store::topic
