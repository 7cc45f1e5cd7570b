#pragma once
// LossJudge: decides whether Kafka has lost part of the log, or could. A copy is never ahead of its topic, so whatever
// it has and the topic lacks, Kafka has acknowledged and lost. The controller is then halted: it serves reads, keeps
// its copy, and writes nothing. One thread.
//
// A sign that may pass, such as a setting or a topic that looks too short, halts this controller while it lasts. A
// proof is written to the shared topic, and halts all of them until a refill.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "reconcilers/runtime/ha/rules/shared_reading.h"
#include "reconcilers/runtime/ha/topic/copy_reading.h"

namespace esaas::loop {

/// Copy.log of topic.proto. Errors: the log's.
Result<std::uint64_t> short_log_id(const store::EventLog& log);
/// For one who knows that the log's topic ends with event `seq`. A sentence; empty: nothing is known to be lost.
std::string lost_events(const SharedReading& shared, std::uint64_t log, std::uint64_t seq);

class LossJudge {
 public:
  using CopyReading = store::topic::CopyReading;
  struct Verdict {
    std::string problem = {};  ///< why this controller must not lead; empty: nothing speaks against it
    bool is_halted = false;    ///< false: it is not sure yet
  };
  /// What others have found, as sentences.
  struct Signs {
    std::string lost_secrets = {};  ///< by the newest reading of the shared topic
    std::string topic_fault = {};
  };

  LossJudge(std::string controller, std::string shared_topic, Duration lease)
      : controller_(std::move(controller)), shared_topic_(std::move(shared_topic)), lease_(lease) {}

  static Verdict halted(const std::string& why);

  /// What the presence tells of the copy, but for its secrets. To be called often. Errors: the log's.
  Result<std::optional<store::topic::Copy>> offer(const CopyReading& copy, const store::topic::Gate& gate, bool leads);
  /// For a controller that has read the shared topic. A leader's copy is the end of the topic.
  Verdict look(const SharedReading& shared, const CopyReading& copy, const Signs& signs, bool leads, Time now);
  /// Takes an error of following the topic. True: it proves a loss, which `look` tells from now on.
  bool blames_kafka(const CopyReading& copy, const Error& error);
  /// For one that has read the topic up to its claim. False: Kafka has lost events, or the lease is over.
  bool may_begin(const SharedReading& shared, const CopyReading& copy, const std::function<bool()>& lease_holds);

  [[nodiscard]] const std::optional<store::topic::Loss>& proof() const { return proof_; }
  /// Whether the shared topic lacks the proof, which it may also lose again.
  [[nodiscard]] bool should_publish(const SharedReading& shared) const { return proof_ && !shared.loss(log_id_); }

 private:
  void prove(const CopyReading& copy, std::string why);
  void prove(std::uint64_t filling, std::string why);
  [[nodiscard]] std::string doubt_about(const SharedReading& shared, const CopyReading& copy, const Signs& signs) const;
  bool is_behind_another(const SharedReading& shared, std::uint64_t own, Time now);

  const std::string controller_;
  const std::string shared_topic_;
  const Duration lease_;
  std::uint64_t log_id_ = 0;
  std::optional<store::topic::Loss> proof_;
  bool differs_ = false;                   // the proof is another event in the place of one of its own
  std::optional<Time> doubt_since_;        // about the shared topic
  std::pair<std::uint64_t, Time> behind_;  // an event that another has had, and since when that is known
};

}  // namespace esaas::loop
