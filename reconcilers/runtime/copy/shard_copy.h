#pragma once
// One shard's part of a mirror. The scans of different shards may run at the same time; deletes may not.

#include <atomic>
#include <mutex>

#include "reconcilers/runtime/copy/mirror.h"
#include "reconcilers/runtime/copy/sequence_map.h"

namespace esaas::copy {

/// Below every sequence number and unlike every reading: nothing of the shard is known to be copied.
inline constexpr std::int64_t kNothingCopied = -2;

/// What the shards of one index share during a pass.
struct MirrorRun {
  const Mirror& mirror;
  Progress& progress;
  std::uint64_t bytes = 0;  ///< of the source's index
  bool target_was_empty = false;
  CopiedShards filled = {};  ///< for Mirror::note_filling; empty: the index is too small for that
  std::mutex mutex = {};     ///< for `filled` and the mirror's functions
  std::atomic<bool> has_failed = false;
  std::atomic<std::uint64_t> written = 0;
  std::uint64_t deleted = 0;

  /// Tells the meter how many documents were read, and how many more the target has.
  void count(std::uint64_t read, std::uint64_t added) const;
  /// Those of the documents that have no receipt are a client's.
  Result<void> keep_direct_writes(const Documents& on_target);
  /// The only place that deletes documents. The source must have answered for each that it is gone.
  Result<void> delete_gone(const Documents& gone);
  /// Asks the source first. Returns those that are gone.
  Result<Documents> delete_if_gone(const Documents& suspects);
};

class ShardCopy {
 public:
  /// The run has the shard's Progress::Shard already.
  ShardCopy(MirrorRun& run, std::string number, Activity now);

  /// Writes what the shard has taken since it was last copied.
  Result<void> copy();
  /// Afterwards: deletes what the map or the entries show to be gone.
  Result<void> delete_unseen();
  /// Afterwards: there may be deletes that neither shows.
  [[nodiscard]] bool needs_sweep() const;
  /// After a failure: forgets what this pass may have left incomplete.
  void give_up();
  [[nodiscard]] Copied copied() const { return {now_, map_state_}; }

  [[nodiscard]] const std::string& number() const { return number_; }
  [[nodiscard]] const Activity& now() const { return now_; }

 private:
  Result<void> fill();
  Result<void> fill_range(const Object& query);
  Result<void> copy_range(const Object& query);
  Result<void> copy_page(Documents& page);
  Result<void> before_page(bool& is_mapped);
  Result<void> note_filled(std::int64_t checkpoint);
  Result<void> begin_map();
  Result<void> add_to_map(const Documents& page);
  void remember(const Document& document);
  void forget_entries();

  MirrorRun& run_;
  const Mirror& mirror_;
  std::string number_;
  Activity now_;
  Progress::Shard& shard_;
  Place source_;
  SequenceMap map_;
  MapState map_state_ = MapState::kNone;
  bool is_map_new_ = false;
  std::vector<std::int64_t> changed_ranges_;
  std::size_t bytes_max_;
  std::int64_t checkpoint_ = -1;  // documents up to this sequence number are not read
  bool had_entries_;
  bool may_have_deletes_ = false;
};

}  // namespace esaas::copy
