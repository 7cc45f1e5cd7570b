#include "reconcilers/runtime/ha/topic/copy_reading.h"

#include <string>
#include <utility>

namespace esaas::store::topic {

CopyReading::CopyReading(RecordLog& log, const std::optional<Position>& saved) : log_(log) {
  if (!saved) return;
  filling_ = saved->filling();
  gate_.set_filling(saved->filling());
  if (saved->seq() > 0 && saved->seq() <= log.last_seq()) position_ = saved;
}

void CopyReading::join(const Gate& gate) {
  if (gate.filling() != gate_.filling()) read_anew();
  gate_ = gate;
}

void CopyReading::measure(Time now) {
  if (fits_topic()) adopt();
  if (!has_caught_up_ || fits_topic()) {
    longer_since_.reset();
  } else if (!longer_since_) {
    longer_since_ = now;
  }
}

void CopyReading::pause() {
  if (std::exchange(is_reading_, false)) close_reader();
  has_caught_up_ = false;
  next_offset_ = 0;
}

void CopyReading::read_anew() {
  position_.reset();
  failure_.reset();
  pause();
}

void CopyReading::advance(const std::optional<Position>& position) {
  if (position) position_ = position;
}

bool CopyReading::can_follow(const Gate& gate) const {
  const bool is_being_refilled = gate.state() == Gate::REFILLING && gate.refill().refusal().empty();
  return !is_being_refilled && gate.state() != Gate::MOVING_IN && filling_ <= gate.filling();
}

bool CopyReading::stays_longer(Time now, Duration time) const {
  return longer_since_ && has_caught_up_ && !fits_topic() && now - *longer_since_ > time;
}

std::optional<std::int64_t> CopyReading::begin() {
  is_reading_ = true;
  is_from_beginning_ = !position_;
  follower_.emplace(log_, position_ ? 0 : gate_.beginning());
  return position_ ? std::optional(position_->offset()) : std::nullopt;
}

void CopyReading::take(std::int64_t offset, std::string_view bytes) {
  if (!is_reading_ || failure_) return;
  next_offset_ = offset + 1;
  ++messages_read_;
  const bool was_unproven = is_hint_unproven();
  const Result<void> taken = follower_->take(offset, bytes);
  // A later batch follows the copy, but does not show that the topic still has the one before it.
  const bool is_hint_wrong =
      was_unproven && (taken ? follower_->first_seq() > position_->seq() : taken.error().code == ErrorCode::kDataLoss);
  if (is_hint_wrong) return read_anew();
  if (!taken) failure_ = taken.error();
  if (taken && is_from_beginning_ && follower_->first_seq() > 1) {
    failure_ = {ErrorCode::kDataLoss, "the topic begins with event " + std::to_string(follower_->first_seq()), "",
                std::string(kTopicHasGap)};
    return;
  }
  advance(follower_->position());
}

void CopyReading::take_end() {
  if (!is_reading_ || failure_) return;
  if (is_hint_unproven()) return read_anew();
  has_caught_up_ = true;
}

std::optional<Position> CopyReading::position_to_save() const {
  if (filling_ != gate_.filling()) return std::nullopt;
  Position position = position_.value_or(Position());
  position.set_filling(gate_.filling());
  return position;
}

}  // namespace esaas::store::topic
