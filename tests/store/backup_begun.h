#pragma once

#include <filesystem>

namespace esaas::store::testing {

/// RocksDB makes a folder below "private" for each backup before it copies anything.
inline bool has_begun_a_backup(const std::filesystem::path& backups) {
  std::error_code changed_meanwhile;
  for (std::filesystem::recursive_directory_iterator entry(backups, changed_meanwhile), end;
       !changed_meanwhile && entry != end; entry.increment(changed_meanwhile)) {
    if (entry->path().parent_path().filename() == "private") return true;
  }
  return false;
}

}  // namespace esaas::store::testing
