#include "reconcilers/runtime/ha/term.h"

#include <tuple>
#include <utility>
#include <vector>

#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/ha/topic/messages.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "store/os/worker.h"

namespace esaas::ha {
namespace {

constexpr std::chrono::seconds kClaimTimeout{5};
constexpr std::chrono::milliseconds kResignTimeout{500};
constexpr int kHeartbeatsPerLease = 8;
/// 15 leases: at most 450 s of the 600 s that a transaction may last.
constexpr int kHeartbeatsPerTransaction = 15 * kHeartbeatsPerLease;

}  // namespace

Result<std::unique_ptr<kafka::Producer>> open_fenced_producer(const HaConfig& config) {
  return kafka::Producer::open(config.kafka, {config.topic, shared_topic_of(config)}, config.topic);
}

Term::Term(const HaConfig& config, SharedTopic& shared, const store::EventLog& copy,
           std::unique_ptr<kafka::Producer> producer)
    : config_(config), shared_(shared), copy_(copy), producer_(std::move(producer)) {}

Term::~Term() { stop_beating(); }

Result<void> Term::claim() {
  ESAAS_CHECK(producer_->fence(kafka::within(kClaimTimeout)));
  const std::string claim = store::topic::encode_claim(config_.name);
  const kafka::Outgoing message{.key = {}, .value = claim};
  ESAAS_TRY(const kafka::Offsets claimed, producer_->send(config_.topic, {&message, 1}, kafka::within(kClaimTimeout)));
  claim_offset_ = last_offset_ = claimed.first;
  filling_ = shared_.gate().filling();
  lease_.emplace(config_.lease, steady_now());
  ESAAS_CHECK(shared_.confirm([this] { return send_heartbeat(lease_deadline()); }, lease_deadline()));
  shared_.let_change_secrets([this] { return holds(); });
  thread_ = store::start_thread("ha-heartbeat", [this](const std::stop_token& stop) { beat(stop); });
  return {};
}

bool Term::is_alone() const {
  return shared_.with([&](const loop::Succession& others) { return !others.may_another_act(steady_now(), name()); });
}

bool Term::holds() { return lease_->holds(steady_now()); }

std::string Term::why_ended() const {
  const std::lock_guard lock(mutex_);
  return failure_ ? failure_->detail : "Kafka confirmed no heartbeat for " + to_text(config_.lease);
}

kafka::Deadline Term::lease_deadline() const {
  const Time now = steady_now();
  return kafka::within(std::max(lease_->ends_at(), now) - now);
}

void Term::end(const Error& why) {
  const std::lock_guard lock(mutex_);
  if (!failure_) failure_ = why;
  lease_->end();
}

Result<std::int64_t> Term::send(std::span<const std::string> messages) {
  if (!holds()) return fail(ErrorCode::kUnavailable, why_ended());
  std::vector<kafka::Outgoing> outgoing;
  outgoing.reserve(messages.size());
  for (const std::string& message : messages) outgoing.push_back({.key = {}, .value = message});
  auto sent = producer_->send(config_.topic, outgoing, lease_deadline());
  if (sent && (sent->first <= std::exchange(last_offset_, sent->last) ||
               std::cmp_less(sent->last - sent->first + 1, messages.size()))) {
    sent = fail(ErrorCode::kUnavailable, "topic " + config_.topic + " has gone back to an earlier offset");
  }
  if (!sent) {
    end(sent.error());
    return std::unexpected(sent.error());
  }
  const std::lock_guard lock(mutex_);
  last_send_ = {copy_.last_seq(), steady_now()};
  return sent->first;
}

bool Term::is_copy_stuck() const {
  const std::lock_guard lock(mutex_);
  return watches_copy_ && last_send_ && last_send_->first == copy_.last_seq() &&
         steady_now() - last_send_->second > config_.lease;
}

store::topic::Shared Term::heartbeat() const {
  store::topic::Shared message;
  store::topic::Heartbeat& heartbeat = *message.mutable_heartbeat();
  heartbeat.set_generation(generation());
  heartbeat.set_controller(config_.name);
  heartbeat.set_lease_us(Duration(config_.lease).count());
  if (watches_copy_) heartbeat.set_seq(copy_.last_seq());  // until then, its copy may lack acknowledged events
  heartbeat.set_wall_at_us(to_us(wall_now()));
  heartbeat.set_handovers(handovers_);
  heartbeat.set_filling(filling_);
  return message;
}

Result<kafka::Offsets> Term::send_heartbeat(kafka::Deadline deadline) {
  const store::topic::Shared message = heartbeat();
  const std::string key = store::topic::key_of(message);
  const std::string value = store::topic::encode_shared(message);
  const kafka::Outgoing outgoing{key, value};
  return producer_->send(shared_topic_of(config_), {&outgoing, 1}, deadline);
}

void Term::beat(const std::stop_token& stop) {
  for (int beats = 1;; ++beats) {
    if (!store::rest(stop, config_.lease / kHeartbeatsPerLease) || !holds()) return;
    if (is_copy_stuck()) return end({ErrorCode::kUnavailable, "its disk took no event for " + to_text(config_.lease)});
    if (beats == kHeartbeatsPerTransaction) {
      beats = 0;
      if (const auto renewed = producer_->renew_transaction(lease_deadline()); !renewed) return end(renewed.error());
    }
    const Time sent_at = steady_now();
    if (const auto sent = send_heartbeat(lease_deadline()); !sent) return end(sent.error());
    lease_->renew(sent_at);
  }
}

void Term::stop_beating() {
  if (!thread_.joinable()) return;
  shared_.let_change_secrets(nullptr);
  thread_ = {};
  shared_.with([&](loop::Succession& others) { others.end(name()); });
}

void Term::resign(const std::string& why) {
  stop_beating();
  // Committed, the term's messages are also seen by tools that read only what is committed.
  if (holds()) std::ignore = producer_->renew_transaction(kafka::within(kResignTimeout));
  end({ErrorCode::kUnavailable, why});
  store::topic::Shared last = heartbeat();
  last.mutable_heartbeat()->set_resigns(true);
  last.mutable_heartbeat()->set_why(why);
  std::ignore = shared_.write({&last, 1}, kafka::within(kResignTimeout));  // or the others wait for the lease
}

}  // namespace esaas::ha
