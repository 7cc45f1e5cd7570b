#include "reconcilers/runtime/ha/rules/loss_judge.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace esaas::loop {

using store::topic::Gate;

Result<std::uint64_t> short_log_id(const store::EventLog& log) {
  if (log.last_seq() == 0) return 0;
  ESAAS_TRY(const Hash hash, log.hash_of(1));
  std::uint64_t id = 0;
  for (const auto byte : std::span(hash).first<sizeof id>()) id = id << 8U | static_cast<std::uint8_t>(byte);
  return id;
}

std::string lost_events(const SharedReading& shared, std::uint64_t log, std::uint64_t seq) {
  const auto acknowledged = shared.acknowledged(log);
  if (acknowledged.seq <= seq) return {};
  return fmt::format("the topic ends at event {}, but controller {} had event {} from it", seq, acknowledged.controller,
                     acknowledged.seq);
}

LossJudge::Verdict LossJudge::halted(const std::string& why) {
  return {.problem = "halted: " + why + ". Run `esaas log refill`", .is_halted = true};
}

Result<std::optional<store::topic::Copy>> LossJudge::offer(const CopyReading& copy, const Gate& gate, bool leads) {
  if (log_id_ == 0 || !copy.filling()) {
    ESAAS_TRY(log_id_, short_log_id(copy.log()));
  }
  if (!copy.filling()) return std::optional<store::topic::Copy>();
  store::topic::Copy offered;
  offered.set_log(log_id_);
  offered.set_filling(*copy.filling());
  offered.set_seq(copy.log().last_seq());
  offered.set_is_compared(leads || copy.failure() || copy.has_caught_up() || !copy.can_follow(gate));
  offered.set_differs(differs_);
  return std::optional(std::move(offered));
}

LossJudge::Verdict LossJudge::look(const SharedReading& shared, const CopyReading& copy, const Signs& signs, bool leads,
                                   Time now) {
  const Gate& gate = shared.gate();
  if (proof_ && gate.filling() > proof_->filling()) {
    proof_.reset();
    differs_ = false;
  }
  // What else went with it, only a controller that is away may know.
  if (shared.is_read() && shared.went_back_in() >= gate.filling()) {
    prove(*shared.went_back_in(), "topic " + shared_topic_ + " has gone back to an earlier offset");
  }
  const std::string doubt = proof_ ? "" : doubt_about(shared, copy, signs);
  if (doubt.empty()) doubt_since_.reset();
  if (!doubt.empty() && !doubt_since_) doubt_since_ = now;
  // A broker may have shown too early an end. A message that was sent since, and read back, is at the true one.
  if (doubt_since_ && shared.heard_at() > *doubt_since_) prove(copy, doubt);

  if (gate.state() == Gate::REFILLING && gate.refill().refusal().empty()) {
    return {.problem = "halted: " + gate.controller() + " refills Kafka", .is_halted = true};
  }
  if (proof_) return halted(proof_->why());
  if (const auto loss = shared.loss(log_id_)) return halted(loss->controller() + " found that " + loss->why());
  if (gate.state() == Gate::REFILLING) return halted(gate.refill().refusal());
  if (!signs.topic_fault.empty()) return halted(signs.topic_fault);
  if (leads && is_behind_another(shared, copy.log().last_seq(), now)) {
    return {.problem = "another controller has events that it lacks"};
  }
  if (!leads && copy.stays_longer(now, lease_)) return halted(copy.follower().check_end().error().detail);
  return {.problem = doubt.empty() ? "" : "it is checking the secrets"};
}

std::string LossJudge::doubt_about(const SharedReading& shared, const CopyReading& copy, const Signs& signs) const {
  if (!shared.is_read() || !copy.filling()) return {};
  if (!signs.lost_secrets.empty() || copy.filling() <= shared.gate().filling()) return signs.lost_secrets;
  return "topic " + shared_topic_ + " has gone back to before the log was last written into Kafka";
}

/// A standby may read a batch before the leader has appended it, but not for long.
bool LossJudge::is_behind_another(const SharedReading& shared, std::uint64_t own, Time now) {
  const std::uint64_t acknowledged = shared.acknowledged(log_id_).seq;
  if (own >= behind_.first) behind_ = {acknowledged, now};
  if (acknowledged < behind_.first) behind_ = {};  // a filling has made it void
  return own < behind_.first && now - behind_.second > lease_ / 2;
}

bool LossJudge::blames_kafka(const CopyReading& copy, const Error& error) {
  const bool differs = error.rule == store::topic::kCopyDiverged || error.rule == store::topic::kOtherLog;
  const bool has_gap = error.rule == store::topic::kTopicHasGap && copy.filling();
  if (!has_gap && !(differs && copy.is_irreplaceable())) return false;
  differs_ = differs;
  prove(copy, error.detail);
  return true;
}

bool LossJudge::may_begin(const SharedReading& shared, const CopyReading& copy,
                          const std::function<bool()>& lease_holds) {
  const Result<void> fits = copy.follower().check_end();
  const std::string why = fits ? lost_events(shared, log_id_, copy.log().last_seq()) : fits.error().detail;
  // Asked afterwards: a successor has written nothing while this lease held.
  if (!lease_holds()) return false;
  if (!why.empty()) prove(copy, why);
  return why.empty();
}

void LossJudge::prove(const CopyReading& copy, std::string why) {
  prove(std::max(copy.joined().filling(), copy.filling().value_or(0)), std::move(why));
}

void LossJudge::prove(std::uint64_t filling, std::string why) {
  if (proof_) return;
  store::topic::Loss& loss = proof_.emplace();
  loss.set_controller(controller_);
  loss.set_log(log_id_);
  loss.set_filling(filling);
  loss.set_why(std::move(why));
}

}  // namespace esaas::loop
