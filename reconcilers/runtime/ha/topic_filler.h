#pragma once
// TopicFiller: writes the events of a local log into the topic, in a term of its own. The gate is its caller's to close
// and to open. One thread.

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/runtime/ha/patience.h"
#include "reconcilers/runtime/ha/term.h"
#include "reconcilers/runtime/ha/topic_copy.h"

namespace esaas::ha {

/// Greater than `newest`, and than any that a lost gate may have had.
std::uint64_t next_filling(std::uint64_t newest);
Result<void> write_gate(SharedTopic& shared, const store::topic::Gate& gate);

class TopicFiller {
 public:
  struct Ground {
    const HaConfig& config;
    std::filesystem::path data_dir;
    SharedTopic& shared;
    store::DurableLog& log;
    std::string command;  ///< for whoever asks why the term ended
    Progress progress;
    std::function<bool()> is_stopping = [] { return false; };
  };

  /// The references outlive it. All errors are kUnavailable, but for those of the log and of TopicCopy::follow.
  explicit TopicFiller(Ground ground) : ground_(std::move(ground)), config_(ground_.config) {}
  TopicFiller(const TopicFiller&) = delete;
  TopicFiller& operator=(const TopicFiller&) = delete;
  ~TopicFiller();

  /// Fences all other writers, and waits until none of them can act.
  Result<void> claim();
  /// Up to the end of the topic, and at least through all that this has written.
  Result<void> read(TopicCopy& copy);
  /// The events from `first` to the newest, with the idempotency keys. This and the next need a claim.
  Result<void> send_from(std::uint64_t first);
  /// All events, for a gate that will have this `beginning`.
  Result<void> send_anew(std::uint64_t beginning);

 private:
  Result<void> send(const std::vector<std::string>& messages);
  [[nodiscard]] Result<void> check_goes_on() const;

  const Ground ground_;
  const HaConfig& config_;
  std::optional<Term> term_;
  bool has_claimed_ = false;
  std::int64_t last_offset_ = -1;  // of the newest message that this wrote
};

}  // namespace esaas::ha
