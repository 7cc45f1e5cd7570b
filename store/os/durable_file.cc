#include "store/os/durable_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

namespace esaas::store {
namespace {

/// A file descriptor that closes itself.
class Descriptor {
 public:
  explicit Descriptor(int number) : number_(number) {}
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  ~Descriptor() {
    if (number_ >= 0) ::close(number_);
  }
  [[nodiscard]] int number() const { return number_; }

 private:
  int number_;
};

Result<void> write_and_sync(const Descriptor& file, const std::filesystem::path& path, std::string_view bytes) {
  if (file.number() < 0) return io_error("create", path);
  while (!bytes.empty()) {
    const auto written = ::write(file.number(), bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return io_error("write", path);
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  if (::fsync(file.number()) != 0) return io_error("sync", path);
  return {};
}

Result<void> sync_path(const std::filesystem::path& path, int flags) {
  const Descriptor opened(::open(path.c_str(), O_RDONLY | O_CLOEXEC | flags));
  if (opened.number() < 0) return io_error("open", path);
  if (::fsync(opened.number()) != 0) return io_error("sync", path);
  return {};
}

Result<std::string> read_from(const Descriptor& file, const std::filesystem::path& path, std::size_t bytes_max) {
  if (file.number() < 0) return io_error("open", path);
  std::string bytes;
  for (std::array<char, 64U << 10U> buffer;;) {
    const ssize_t count = ::read(file.number(), buffer.data(), buffer.size());
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return io_error("read", path);
    if (count == 0) return bytes;
    bytes.append(buffer.data(), static_cast<std::size_t>(count));
    if (bytes.size() > bytes_max) return fail(ErrorCode::kInternal, path.string() + " is too large");
  }
}

}  // namespace

std::unexpected<Error> io_error(std::string_view what, const std::filesystem::path& path) {
  const int failed = errno;
  return fail(ErrorCode::kInternal, "cannot " + std::string(what) + " " + path.string() + ": " + std::strerror(failed),
              {}, failed == ENOSPC || failed == EDQUOT ? std::string(kDiskFull) : std::string());
}

Result<void> sync_directory(const std::filesystem::path& path) { return sync_path(path, O_DIRECTORY); }
Result<void> sync_file(const std::filesystem::path& path) { return sync_path(path, 0); }

Result<void> write_in_place(const std::filesystem::path& path, std::string_view bytes) {
  return write_and_sync(Descriptor(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600)), path, bytes);
}

Result<void> write_durably(const std::filesystem::path& path, std::string_view bytes, Readers readers) {
  auto temporary = path;
  temporary += ".tmp";
  ::unlink(temporary.c_str());  // one that is left over may have other readers
  const mode_t mode = readers == Readers::kOwner ? 0600 : 0640;
  const Descriptor file(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode));
  if (auto written = write_and_sync(file, temporary, bytes); !written) {
    ::unlink(temporary.c_str());  // on a full disk the next write may need its room
    return written;
  }
  if (::rename(temporary.c_str(), path.c_str()) != 0) return io_error("rename", temporary);
  return sync_directory(path.has_parent_path() ? path.parent_path() : ".");
}

Result<std::string> read_whole(const std::filesystem::path& path) {
  return read_from(Descriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC)), path, SIZE_MAX);
}

Result<std::optional<std::string>> read_if_there(const std::filesystem::path& path) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (file.number() < 0 && (errno == ENOENT || errno == ENOTDIR)) return std::nullopt;
  return read_from(file, path, std::size_t{256} << 20U);
}

}  // namespace esaas::store
