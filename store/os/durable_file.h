#pragma once
// Files that survive a crash: the one place that syncs. Thread-safe for different paths. Errors are kInternal, with the
// path and the reason; those of a full disk have the rule kDiskFull.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace esaas::store {

inline constexpr std::string_view kDiskFull = "disk_full";
/// It would pass by itself with room on the disk.
inline bool is_disk_full(const Error& error) { return error.rule == kDiskFull; }

/// "cannot WHAT PATH: REASON", by errno.
std::unexpected<Error> io_error(std::string_view what, const std::filesystem::path& path);

enum class Readers : std::uint8_t { kOwner, kGroup };

/// Replaces the file as a whole or not at all, by way of `path`.tmp. Nobody but `readers` can ever read it.
Result<void> write_durably(const std::filesystem::path& path, std::string_view bytes,
                           Readers readers = Readers::kGroup);
/// The same for the owner alone: for whatever may hold a secret.
inline Result<void> write_privately(const std::filesystem::path& path, std::string_view bytes) {
  return write_durably(path, bytes, Readers::kOwner);
}
/// Synced, but a crash may leave a part of it.
Result<void> write_in_place(const std::filesystem::path& path, std::string_view bytes);

/// Makes durable what was renamed in or out of a directory.
Result<void> sync_directory(const std::filesystem::path& path);
/// Makes durable what was written to a file in another way.
Result<void> sync_file(const std::filesystem::path& path);

Result<std::string> read_whole(const std::filesystem::path& path);
/// Nothing when there is no such file. One of more than 256 MiB is an error.
Result<std::optional<std::string>> read_if_there(const std::filesystem::path& path);

}  // namespace esaas::store
