#include "store/log/free_space.h"

#include <fcntl.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>
#include <utility>

namespace esaas::store {
namespace {

/// 0, or the errno of what failed.
int write_and_sync(const std::filesystem::path& file, std::string_view bytes) {
  const int descriptor = ::open(file.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (descriptor < 0) return errno;
  int failed = 0;
  while (failed == 0 && !bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
    if (written >= 0) bytes.remove_prefix(static_cast<std::size_t>(written));
    if (written < 0 && errno != EINTR) failed = errno;
  }
  if (failed == 0 && ::fsync(descriptor) != 0) failed = errno;
  ::close(descriptor);
  return failed;
}

}  // namespace

bool is_disk_full(int system_error) { return system_error == ENOSPC || system_error == EDQUOT; }

SpaceProbe probe_file_system(std::filesystem::path directory) {
  return [directory = std::move(directory)]() -> Result<std::uint64_t> {
    struct statvfs facts{};
    if (::statvfs(directory.c_str(), &facts) != 0) {
      return fail(ErrorCode::kInternal,
                  "cannot determine the free space of " + directory.string() + ": " + std::strerror(errno));
    }
    return std::uint64_t{facts.f_bavail} * facts.f_frsize;
  };
}

Result<void> check_reserve(const SpaceProbe& probe, std::uint64_t reserve_bytes) {
  ESAAS_TRY(const std::uint64_t free_bytes, probe());
  if (free_bytes >= reserve_bytes) return {};
  return fail(ErrorCode::kResourceExhausted,
              "only " + std::to_string(free_bytes) + " bytes are free where the log is kept; " +
                  std::to_string(reserve_bytes) + " are kept in reserve",
              {}, "free_space_reserve");
}

Result<void> try_to_write(const std::filesystem::path& directory, std::size_t bytes) {
  const std::filesystem::path file = directory / "room-on-disk.tmp";
  const int failed = write_and_sync(file, std::string(bytes, '\0'));
  ::unlink(file.c_str());
  if (failed == 0) return {};
  const std::string why = "cannot write to " + directory.string() + ": " + std::strerror(failed);
  return fail(ErrorCode::kInternal, why, {}, is_disk_full(failed) ? std::string(kDiskFull) : std::string());
}

}  // namespace esaas::store
