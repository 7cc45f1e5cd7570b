#include "reconcilers/mesos/embedded/runner/volume_image.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "store/os/child_program.h"
#include "store/os/durable_file.h"

namespace esaas::embedded {
namespace {

namespace fs = std::filesystem;

constexpr const char* kMakeFileSystem = "/sbin/mkfs.ext4";

std::unexpected<Error> image_fault(const std::string& what, const fs::path& image) {
  return fail(ErrorCode::kInternal, "cannot " + what + " the volume " + image.string() + ": " + std::strerror(errno));
}

/// No escaped name ends like this (work_folders.h).
fs::path draft_of(const fs::path& image) { return image.string() + "%new"; }

Result<void> attach_image(const fs::path& image, const fs::path& target) {
  if (::unshare(CLONE_NEWNS) != 0 || ::mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) != 0)
    return image_fault("mount", image);
  // mount(8) shares the loop device of an image that is mounted already; a second one would corrupt it.
  ESAAS_CHECK(store::run_program({"mount", "-t", "ext4", "-o", "loop,discard,nosuid,nodev", image, target}));
  ::rmdir((target / "lost+found").c_str());  // engines take every folder there for their own
  return {};
}

/// `content` may be empty.
Result<void> format_image(const fs::path& image, std::uint64_t mib, const fs::path& content) {
  const int file = ::open(image.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  const bool is_sized = file >= 0 && ::ftruncate(file, static_cast<off_t>(mib << 20U)) == 0;
  if (file >= 0) ::close(file);
  if (!is_sized) return image_fault("create", image);
  std::vector<std::string> words{kMakeFileSystem, "-q", "-F", "-m0", "-Tdefault", image};
  if (!content.empty()) words.insert(words.end() - 1, {"-d", content});
  ESAAS_CHECK(store::run_program(words, [] { return false; }));
  return {};
}

Result<void> put_in_place(const fs::path& draft, const fs::path& image) {
  if (::rename(draft.c_str(), image.c_str()) != 0) return image_fault("replace", image);
  return store::sync_directory(image.parent_path());
}

Result<void> grow_image(const fs::path& image, std::uint64_t mib, const fs::path& target) {
  ESAAS_CHECK(format_image(draft_of(image), mib, target));
  if (::umount(target.c_str()) != 0) return image_fault("unmount", image);
  ESAAS_CHECK(put_in_place(draft_of(image), image));
  return attach_image(image, target);
}

Result<void> without_draft(const fs::path& image, Result<void> outcome) {
  ::unlink(draft_of(image).c_str());
  return outcome;
}

}  // namespace

bool may_mount_images() {
  return ::geteuid() == 0 && ::access("/dev/loop-control", W_OK) == 0 && ::access(kMakeFileSystem, X_OK) == 0;
}

Result<void> create_image(const fs::path& image, std::uint64_t mib, const fs::path& target) {
  Result<void> made = format_image(draft_of(image), mib, {});
  if (made) made = attach_image(draft_of(image), target);
  if (made) made = put_in_place(draft_of(image), image);
  return without_draft(image, std::move(made));
}

Result<void> mount_image(const fs::path& image, std::uint64_t mib, const fs::path& target) {
  ESAAS_CHECK(attach_image(image, target));
  std::error_code error;
  if (fs::file_size(image, error) >= mib << 20U) return {};
  return without_draft(image, grow_image(image, mib, target));
}

}  // namespace esaas::embedded
