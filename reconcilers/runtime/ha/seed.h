#pragma once
// A seed: a running controller's log, snapshots, past states and position as one stream, from which a new standby
// starts instead of reading the whole topic. It holds no secret. The stream is a line "SIZE PATH" and the bytes for
// each file, then the line "end". RocksDB and the snapshots have checksums of their own, and the topic confirms the
// newest event's hash.

#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/runtime/ha/peer_link.h"
#include "store/log/rocksdb_event_log.h"

namespace esaas::ha {

/// Reads a seed from a data directory. It holds hard links to all files, so that neither compactions nor new snapshots
/// take one away meanwhile. One at a time for a directory.
class SeedPacker {
 public:
  explicit SeedPacker(const std::filesystem::path& data_dir);
  SeedPacker(const SeedPacker&) = delete;
  SeedPacker& operator=(const SeedPacker&) = delete;
  ~SeedPacker();

  Result<bool> link(const store::DurableLog& log);
  /// Empty after the last.
  Result<std::string> next_piece();

 private:
  const std::filesystem::path data_dir_;
  const std::filesystem::path folder_;
  std::vector<std::pair<std::filesystem::path, std::uint64_t>> files_;
  std::ifstream file_;
  std::uint64_t bytes_left_ = 0;
  bool has_ended_ = false;
};

/// Fills a data directory that has no log from the controller at `url`. Blocks while `goes_on`. After an error the
/// directory still has none. Errors: kResourceExhausted (it is seeding another), kUnavailable, kDataLoss, kInternal.
Result<void> fetch_seed(PeerLink& link, const std::string& url, const std::filesystem::path& data_dir,
                        const std::function<bool()>& goes_on);

/// Removes what a transfer left behind when its process ended.
void remove_unfinished_seeds(const std::filesystem::path& data_dir);

/// Writes the files of a seed below a folder, from pieces of any size.
class SeedUnpacker {
 public:
  explicit SeedUnpacker(std::filesystem::path folder) : folder_(std::move(folder)) {}

  /// kDataLoss: this is no seed, or it names a place that no seed has. kInternal: a file cannot be written.
  Result<void> take(std::string_view piece);
  [[nodiscard]] bool is_whole() const { return is_whole_; }

 private:
  Result<void> begin_file(const std::string& line);
  Result<void> end_file();

  const std::filesystem::path folder_;
  std::string line_;
  std::filesystem::path path_;
  std::ofstream file_;
  std::uint64_t bytes_left_ = 0;
  bool is_whole_ = false;
};

}  // namespace esaas::ha
