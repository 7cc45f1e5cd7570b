#include "reconcilers/runtime/ha/refill.h"

#include <algorithm>
#include <utility>

#include "reconcilers/runtime/ha/losses.h"
#include "reconcilers/runtime/ha/rules/loss_judge.h"
#include "reconcilers/runtime/ha/rules/refill_rules.h"
#include "reconcilers/runtime/ha/steady_time.h"

namespace esaas::ha {
namespace {

using store::topic::Gate;

/// Reads the topic into the log. Answers as loop::events_held.
Result<std::optional<std::uint64_t>> compare(const TopicFiller::Ground& ground, TopicFiller& filler, const Gate& gate) {
  TopicCopy copy(ground.config, ground.log, {});
  copy.join(gate);
  if (const Result<void> read = filler.read(copy); !read && !copy.failure()) return std::unexpected(read.error());
  return loop::events_held(copy, gate);
}

Result<void> check_is_the_chosen_copy(const TopicFiller::Ground& ground, const store::topic::Copy& chosen) {
  ESAAS_TRY(const std::uint64_t log, loop::short_log_id(ground.log));
  if (log == chosen.log() && ground.log.last_seq() >= chosen.seq() &&
      ground.shared.secrets().size() >= chosen.secrets())
    return {};
  return fail(ErrorCode::kConflict, ground.config.name + " no longer has the copy for which it was chosen");
}

/// A copy may have all events and lack secrets: its controller was stopped when they were stored. A leader would make
/// some of them anew, so they are written before the gate opens.
Result<void> await_helpers(const TopicFiller::Ground& ground, const store::topic::Refill& refill) {
  std::string awaited;
  const auto have_written = [&](const loop::Succession& others) {
    return std::ranges::all_of(refill.helpers(), [&](const std::string& name) {
      const auto helper = others.members().find(awaited = name);
      return helper != others.members().end() && helper->second.is_there(steady_now()) &&
             helper->second.presence.has_copy() && helper->second.presence.copy().secrets_missing() == 0;
    });
  };
  const auto waited =
      wait_until({}, kPatience, [&] { return ground.is_stopping() || ground.shared.with(have_written); });
  if (ground.is_stopping()) return fail(ErrorCode::kUnavailable, ground.config.name + " is stopping");
  if (waited || refill.accepts_loss()) return {};
  return fail(ErrorCode::kConflict, awaited + " has secrets that it could not give back to Kafka");
}

}  // namespace

Result<std::optional<store::topic::Position>> refill_topics(const TopicFiller::Ground& ground) {
  Gate gate = ground.shared.gate();
  const store::topic::Refill refill = gate.refill();
  ESAAS_CHECK(check_is_the_chosen_copy(ground, refill.copy()));
  TopicFiller filler(ground);
  ESAAS_CHECK(filler.claim());
  ground.progress("comparing the topic with its copy");
  ESAAS_TRY(const std::optional<std::uint64_t> held, compare(ground, filler, gate));
  ESAAS_TRY(const std::uint64_t log, loop::short_log_id(ground.log));
  if (const std::string why = lost_events(ground.shared, log, ground.log.last_seq());
      !why.empty() && !refill.accepts_loss()) {
    return fail(ErrorCode::kConflict, "even with the copy of " + ground.config.name + ", " + why);
  }

  ESAAS_CHECK(ground.log.sync());
  ground.progress("sending events from number " + std::to_string(held.value_or(0) + 1));
  ESAAS_CHECK(held ? filler.send_from(*held + 1) : filler.send_anew(refill.filling()));
  ground.progress("writing the secrets");
  ESAAS_CHECK(await_helpers(ground, refill));
  ESAAS_CHECK(ground.shared.secrets().refill());

  gate = loop::refilled_gate(std::move(gate), !held);
  ground.progress("reading the topic back");
  TopicCopy copy(ground.config, ground.log, {});
  copy.join(gate);
  ESAAS_CHECK(filler.read(copy));
  ESAAS_CHECK(copy.follower().check_end());
  if (ground.shared.gate().refill().filling() != refill.filling()) {
    return fail(ErrorCode::kUnavailable, "another refill has been asked for meanwhile");
  }
  ESAAS_CHECK(write_gate(ground.shared, gate));
  return copy.follower().position();
}

}  // namespace esaas::ha
