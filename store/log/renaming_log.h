#pragma once
// RenamingLog: a log as its readers see it once a deleted tenant's name is in use again (decision 0048). The events of
// the deleted tenant have its new name, in the event and in the indexes, so every view keeps the two apart. Reads that
// check the chain, or ask for events as logged, get them unchanged. Thread-safe; must not outlive the log.

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "store/log/event_log.h"

namespace esaas::store {

/// By name, and then by the seq at which it passed to a new tenant: what its former owner is called.
using Predecessors = std::map<std::string, std::map<std::uint64_t, std::string>, std::less<>>;

class RenamingLog final : public EventLog {
 public:
  explicit RenamingLog(EventLog& log) : log_(log) {}

  Result<void> append(Batch batch) override;
  [[nodiscard]] std::uint64_t last_seq() const override { return log_.last_seq(); }
  [[nodiscard]] std::int64_t last_time_at_us() const override { return log_.last_time_at_us(); }
  /// The keys of a predecessor are not found.
  [[nodiscard]] Result<std::optional<IdempotencyEntry>> find_idempotency(std::string_view key) const override;
  [[nodiscard]] Result<std::unique_ptr<Cursor>> read(std::uint64_t from_seq, ReadOptions options = {}) const override;
  [[nodiscard]] Result<event::Event> read_one(std::uint64_t seq) const override;
  [[nodiscard]] Result<Hash> hash_of(std::uint64_t seq) const override { return log_.hash_of(seq); }
  [[nodiscard]] Result<std::vector<std::uint64_t>> read_index(const IndexQuery& query) const override;
  [[nodiscard]] std::uint64_t events_to_index() const override { return log_.events_to_index(); }
  [[nodiscard]] Tail& tail() override { return log_.tail(); }

 private:
  Result<std::shared_ptr<const Predecessors>> predecessors() const;

  EventLog& log_;
  mutable std::mutex mutex_;
  mutable std::shared_ptr<const Predecessors> known_ = std::make_shared<const Predecessors>();
  mutable std::uint64_t known_through_ = 0;
};

/// Gives an event of a RenamingLog the names back with which it was logged and hashed.
event::Event with_logged_names(event::Event event);

}  // namespace esaas::store
