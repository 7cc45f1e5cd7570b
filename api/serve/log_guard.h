#pragma once
// LogGuard: gives LossJudge what Kafka shows, and acts on its proofs: it logs and publishes them, and keeps the secrets
// on disk. One thread.

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "api/ha/membership.h"
#include "api/ha/shared_copy.h"
#include "api/ha/term.h"
#include "api/ha/topic_copy.h"
#include "api/ha/topic_watch.h"
#include "reconcilers/loop/standby/loss_judge.h"

namespace esaas::api {

class LogGuard {
 public:
  /// The references outlive it. Precondition: config.ha is set.
  LogGuard(const config::Config& config, ha::SharedTopic& shared, ha::Membership& membership);

  /// Call once, before the shared topic is read. Errors: those of SharedCopy::load.
  Result<void> load();
  void watch(std::unique_ptr<kafka::Topics> topics) { watch_.start(std::move(topics)); }
  void save() { kept_.save(membership_.known()); }

  /// Tells the others what the copy holds, and keeps the secrets. To be called often. Errors: the log's.
  Result<void> tend(const ha::TopicCopy& copy, bool leads);
  /// These three as those of LossJudge.
  loop::LossJudge::Verdict look(const ha::TopicCopy& copy, bool leads);
  bool blames_kafka(const ha::TopicCopy& copy, const Error& error);
  bool may_begin(const ha::TopicCopy& copy, ha::Term& term);

 private:
  void tell_proof();
  void give_back_secrets();

  const config::HaConfig& config_;
  ha::SharedTopic& shared_;
  ha::Membership& membership_;
  ha::SharedCopy kept_;
  ha::TopicWatch watch_;
  loop::LossJudge judge_;
  std::optional<std::uint64_t> logged_filling_;  // of the newest proof
  Time publish_due_{};
};

}  // namespace esaas::api
