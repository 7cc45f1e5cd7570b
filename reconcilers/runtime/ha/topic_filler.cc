#include "reconcilers/runtime/ha/topic_filler.h"

#include <algorithm>
#include <utility>

#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/ha/topic/messages.h"
#include "store/layout.h"
#include "store/log/stored_records.h"

namespace esaas::ha {
namespace {

constexpr std::size_t kBatchBytes = 512U << 10U;
constexpr std::size_t kMessagesAtOnce = 8;
constexpr std::uint64_t kEventsPerReport = 1'000'000;

}  // namespace

std::uint64_t next_filling(std::uint64_t newest) {
  return std::max(newest + 1, static_cast<std::uint64_t>(to_us(wall_now())));
}

Result<void> write_gate(SharedTopic& shared, const store::topic::Gate& gate) {
  store::topic::Shared message;
  *message.mutable_gate() = gate;
  return shared.write({&message, 1}, kafka::within(kPatience));
}

TopicFiller::~TopicFiller() {
  if (has_claimed_) term_->resign("`" + ground_.command + "` ran");
}

Result<void> TopicFiller::check_goes_on() const {
  if (ground_.is_stopping()) return fail(ErrorCode::kUnavailable, config_.name + " is stopping");
  return {};
}

Result<void> TopicFiller::claim() {
  ESAAS_CHECK(wait_until({}, kPatience, [&]() -> Result<bool> {
    if (ground_.is_stopping()) return true;
    ESAAS_TRY(auto producer, open_fenced_producer(config_));
    ESAAS_CHECK(term_.emplace(config_, ground_.shared, ground_.log, std::move(producer)).claim());
    return has_claimed_ = true;
  }));
  ESAAS_CHECK(check_goes_on());
  last_offset_ = term_->claim_offset();
  return wait_until("an earlier leader's lease does not end", 2 * kPatience, [&] { return term_->is_alone(); });
}

Result<void> TopicFiller::read(TopicCopy& copy) {
  std::uint64_t messages = copy.messages_read();
  std::uint64_t seq = 0;
  for (kafka::Deadline deadline = kafka::within(kPatience); !copy.has_caught_up() || !copy.has_read(last_offset_);) {
    ESAAS_CHECK(check_goes_on());
    ESAAS_CHECK(copy.follow(kPause));
    if (std::exchange(messages, copy.messages_read()) != copy.messages_read()) deadline = kafka::within(kPatience);
    const std::uint64_t before = std::exchange(seq, copy.follower().topic_seq());
    if (seq / kEventsPerReport > before / kEventsPerReport) ground_.progress("read " + std::to_string(seq) + " events");
    if (kafka::is_over(deadline)) return fail(ErrorCode::kUnavailable, "cannot read topic " + config_.topic);
  }
  return {};
}

Result<void> TopicFiller::send_anew(std::uint64_t beginning) {
  ESAAS_CHECK(send({store::topic::encode_claim(config_.name, beginning)}));
  return send_from(1);
}

Result<void> TopicFiller::send_from(std::uint64_t first) {
  ESAAS_TRY(const auto stored, store::open_stored_records(store::log_directory(ground_.data_dir)));
  ESAAS_TRY(const auto keys, ground_.log.idempotency_entries());
  const std::uint64_t last = ground_.log.last_seq();
  std::vector<std::string> records;
  std::vector<std::string> messages;
  std::size_t bytes = 0;
  std::uint64_t seq = first - 1;
  Result<void> sent;
  ESAAS_CHECK(stored->read(first, last, [&](std::string_view /*key*/, std::string_view record) {
    if (!sent) return;
    bytes += records.emplace_back(record).size();
    if (++seq % kEventsPerReport == 0) ground_.progress("sent " + std::to_string(seq) + " events");
    if (bytes < kBatchBytes && seq < last) return;
    // The last batch brings the keys, which are of no later time.
    const auto batch_keys = std::span(keys).first(seq == last ? keys.size() : 0);
    for (std::string& message : store::topic::encode_batch(seq + 1 - records.size(), records, batch_keys)) {
      messages.push_back(std::move(message));
    }
    records.clear();
    bytes = 0;
    if (messages.size() >= kMessagesAtOnce || seq == last) sent = send(std::exchange(messages, {}));
  }));
  return sent;
}

Result<void> TopicFiller::send(const std::vector<std::string>& messages) {
  for (std::span rest(messages); !rest.empty();) {
    ESAAS_CHECK(check_goes_on());
    const auto some = rest.first(std::min(rest.size(), kMessagesAtOnce));
    ESAAS_TRY(const std::int64_t offset, term_->send(some));
    last_offset_ = offset + static_cast<std::int64_t>(some.size()) - 1;
    rest = rest.subspan(some.size());
  }
  return {};
}

}  // namespace esaas::ha
