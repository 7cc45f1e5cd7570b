#pragma once
// The table [backup] of the configuration. A plain value.

#include <chrono>
#include <cstdint>
#include <filesystem>

namespace esaas::jobs {

/// Backups of the log, for `esaas restore`.
struct BackupConfig {
  std::filesystem::path folder;          ///< better on another disk; empty: none are taken
  std::chrono::seconds period{0};        ///< 0: only when asked
  std::size_t keep = 7;                  ///< when one is taken by the period, so many stay
  bool with_secrets = false;             ///< of those that are taken by the period
  std::uint64_t kib_per_second_max = 0;  ///< so fast they are written at the most; 0: as fast as the disk
};

}  // namespace esaas::jobs
