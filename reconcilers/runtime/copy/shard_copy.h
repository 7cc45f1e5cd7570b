#pragma once
// One shard's part of a mirror. The scans of different shards may run at the same time; deletes may not.

#include <atomic>
#include <mutex>

#include "reconcilers/runtime/copy/mirror.h"

namespace esaas::copy {

/// Below every sequence number and unlike every reading: nothing of the shard is known to be copied.
inline constexpr std::int64_t kNothingCopied = -2;

/// What the shards of one index share during a pass.
struct MirrorRun {
  const Mirror& mirror;
  Progress& progress;
  bool target_was_empty = false;
  std::map<std::string, Activity> filled = {};  ///< for Mirror::note_filling; empty: the index is too small for that
  std::mutex mutex = {};                        ///< for `filled` and the mirror's functions
  std::atomic<bool> has_failed = false;
  std::atomic<std::uint64_t> written = 0;
  std::uint64_t deleted = 0;

  void count(std::uint64_t documents) const {
    if (mirror.tally != nullptr) *mirror.tally += documents;
  }
  /// Those of the documents that have no receipt are a client's.
  Result<void> keep_direct_writes(const Documents& on_target);
  /// The only place that deletes documents: the source has to say of each that it is gone. Returns those.
  Result<Documents> delete_if_gone(const Documents& suspects);
};

class ShardCopy {
 public:
  /// The run has the shard's Progress::Shard already.
  ShardCopy(MirrorRun& run, std::string number, Activity now);

  /// Writes what the shard has taken since it was last copied.
  Result<void> copy();
  /// Afterwards: deletes what the entries show to be gone.
  Result<void> delete_unseen();
  /// Afterwards: there may be deletes that the entries do not show.
  [[nodiscard]] bool needs_sweep() const { return may_have_deletes_ && !(had_entries_ && shard_.has_entries); }
  /// After a failure: entries that this pass began are not of all documents.
  void give_up();

  [[nodiscard]] const std::string& number() const { return number_; }
  [[nodiscard]] const Activity& now() const { return now_; }

 private:
  Result<void> fill();
  Result<void> fill_range(const Object& query);
  Result<void> copy_range(const Object& query);
  Result<void> copy_page(Documents& page);
  Result<void> before_page(bool& is_mapped);
  Result<void> note_filled(std::int64_t checkpoint);
  void remember(const Document& document);
  void forget_entries();
  [[nodiscard]] Result<std::vector<bool>> short_ranges(std::int64_t width) const;

  MirrorRun& run_;
  const Mirror& mirror_;
  std::string number_;
  Activity now_;
  Progress::Shard& shard_;
  Place source_;
  std::size_t bytes_max_;
  std::int64_t checkpoint_ = -1;  // documents up to this sequence number are not read
  bool had_entries_;
  bool may_have_deletes_ = false;
};

}  // namespace esaas::copy
