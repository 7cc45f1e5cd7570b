#include "core/model/lost_range.h"

#include <fmt/format.h>

namespace esaas::model {

LostRange lost_range(const std::string& topic, std::int32_t partition, std::int64_t first, std::int64_t count,
                     std::int64_t found_at_us) {
  LostRange range;
  range.set_topic(topic);
  range.set_partition(static_cast<std::uint32_t>(partition));
  range.set_first(first);
  range.set_count(count);
  range.set_found_at_us(found_at_us);
  return range;
}

std::string loss_in_words(const LostRange& range) {
  if (range.count() == 0) {
    return fmt::format("Partition {} of {} was replaced or truncated; Kafka cannot tell what was unread then.",
                       range.partition(), range.topic());
  }
  return fmt::format("Kafka dropped offsets {} to {} of partition {} of {} before they were read.", range.first(),
                     range.first() + range.count() - 1, range.partition(), range.topic());
}

}  // namespace esaas::model
