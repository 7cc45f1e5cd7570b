#include "reconcilers/runtime/ha/log_guard.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "reconcilers/runtime/ha/losses.h"
#include "reconcilers/runtime/ha/patience.h"
#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "reconcilers/runtime/logging/log.h"

namespace esaas::ha {
namespace {

using store::topic::Gate;

constexpr std::chrono::seconds kPublishTimeout{1};

}  // namespace

LogGuard::LogGuard(const HaConfig& config, const std::filesystem::path& data_dir, SharedTopic& shared,
                   Membership& membership)
    : config_(config),
      shared_(shared),
      membership_(membership),
      kept_(config, data_dir, shared.secrets()),
      watch_(config_, shared),
      judge_(config_.name, shared_topic_of(config_), config_.lease) {}

Result<void> LogGuard::load() {
  ESAAS_TRY(auto controllers, kept_.load());
  membership_.remember(std::move(controllers));
  return {};
}

Result<void> LogGuard::tend(const TopicCopy& copy, bool leads) {
  const Gate gate = shared_.gate();
  ESAAS_TRY(auto offered, judge_.offer(copy, gate, leads));
  if (offered) {
    if (offered->log() != 0) watch_.expect_events();
    if (copy.filling() == gate.filling() && shared_.is_read().value_or(false) && kept_.filling() < copy.filling()) {
      kept_.adopt(gate.filling());
    }
    kept_.tend(membership_.known());
    offered->set_secrets(static_cast<std::uint32_t>(shared_.secrets().size()));
    offered->set_secrets_missing(static_cast<std::uint32_t>(shared_.secrets().missing()));
  }
  membership_.offer(std::move(offered));
  return {};
}

loop::LossJudge::Verdict LogGuard::look(const TopicCopy& copy, bool leads) {
  const std::uint64_t readings = shared_.readings();
  const Gate gate = shared_.gate();
  loop::LossJudge::Signs signs{.topic_fault = watch_.fault(gate.filling())};
  // What a copy of an earlier filling misses may have been given up since.
  if (shared_.is_read().value_or(false) && !judge_.proof() && kept_.filling() >= gate.filling()) {
    signs.lost_secrets = lost_secrets(config_, shared_, copy.log().last_seq());
  }
  const auto verdict = shared_.with_reading([&](const loop::SharedReading& reading) {
    if (reading.readings() != readings) signs.lost_secrets.clear();
    return judge_.look(reading, copy, signs, leads, steady_now());
  });
  tell_proof();
  const bool is_being_refilled = gate.state() == Gate::REFILLING && gate.refill().refusal().empty();
  if (is_being_refilled && std::ranges::contains(gate.refill().helpers(), config_.name)) give_back_secrets();
  return verdict;
}

bool LogGuard::blames_kafka(const TopicCopy& copy, const Error& error) {
  const bool blames = judge_.blames_kafka(copy, error);
  tell_proof();
  return blames;
}

bool LogGuard::may_begin(const TopicCopy& copy, Term& term) {
  const bool may = shared_.with_reading([&](const loop::SharedReading& reading) {
    return judge_.may_begin(reading, copy, [&] { return term.holds(); });
  });
  tell_proof();
  return may;
}

void LogGuard::tell_proof() {
  const auto& proof = judge_.proof();
  if (!proof) return;
  if (std::exchange(logged_filling_, proof->filling()) != proof->filling()) {
    log::error("kafka_lost_the_log", {{"why", proof->why()}, {"remedy", "esaas log refill"}});
    save();
  }
  if (steady_now() < publish_due_) return;
  if (!shared_.with_reading([&](const loop::SharedReading& reading) { return judge_.should_publish(reading); })) return;
  store::topic::Shared message;
  *message.mutable_loss() = *proof;
  std::ignore = shared_.write({&message, 1}, kafka::within(kPublishTimeout));
  publish_due_ = steady_now() + kPublishTimeout;
}

void LogGuard::give_back_secrets() {
  if (shared_.secrets().missing() == 0 || !shared_.is_read().value_or(false) || steady_now() < publish_due_) return;
  const auto messages = shared_.secrets().missing_values();
  if (!messages.empty()) std::ignore = shared_.write(messages, kafka::within(kPatience));  // or the next turn does
  publish_due_ = steady_now() + kPublishTimeout;
}

}  // namespace esaas::ha
