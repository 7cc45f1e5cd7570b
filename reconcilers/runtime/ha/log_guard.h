#pragma once
// LogGuard: gives LossJudge what Kafka shows, and acts on its proofs: it logs and publishes them, and keeps the secrets
// on disk. One thread.

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "reconcilers/runtime/ha/membership.h"
#include "reconcilers/runtime/ha/rules/loss_judge.h"
#include "reconcilers/runtime/ha/shared_copy.h"
#include "reconcilers/runtime/ha/term.h"
#include "reconcilers/runtime/ha/topic_copy.h"
#include "reconcilers/runtime/ha/topic_watch.h"

namespace esaas::ha {

class LogGuard {
 public:
  /// The references outlive it.
  LogGuard(const HaConfig& config, const std::filesystem::path& data_dir, SharedTopic& shared, Membership& membership);

  /// Call once, before the shared topic is read. Errors: those of SharedCopy::load.
  Result<void> load();
  void watch(std::unique_ptr<kafka::Topics> topics) { watch_.start(std::move(topics)); }
  void save() { kept_.save(membership_.known()); }

  /// Tells the others what the copy holds, and keeps the secrets. To be called often. Errors: the log's.
  Result<void> tend(const TopicCopy& copy, bool leads);
  /// These three as those of LossJudge.
  loop::LossJudge::Verdict look(const TopicCopy& copy, bool leads);
  bool blames_kafka(const TopicCopy& copy, const Error& error);
  bool may_begin(const TopicCopy& copy, Term& term);

 private:
  void tell_proof();
  void give_back_secrets();

  const HaConfig& config_;
  SharedTopic& shared_;
  Membership& membership_;
  SharedCopy kept_;
  TopicWatch watch_;
  loop::LossJudge judge_;
  std::optional<std::uint64_t> logged_filling_;  // of the newest proof
  Time publish_due_{};
};

}  // namespace esaas::ha
