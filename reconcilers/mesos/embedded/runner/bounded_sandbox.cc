#include "reconcilers/mesos/embedded/runner/bounded_sandbox.h"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <string>
#include <tuple>

#include "reconcilers/mesos/embedded/runner/volume_image.h"

namespace esaas::embedded {
namespace {

std::unexpected<Error> sandbox_fault(const std::filesystem::path& path) {
  return fail(ErrorCode::kInternal, "cannot limit " + path.string() + ": " + std::strerror(errno));
}

bool takes_too_much(int file, struct stat& info) {
  constexpr std::int64_t kBlockBytes = 512;
  return ::fstat(file, &info) == 0 && info.st_blocks * kBlockBytes > 2 * BoundedSandbox::kOutputBytesKept;
}

}  // namespace

Result<void> BoundedSandbox::bound(const TaskSpec& spec, const std::filesystem::path& sandbox) {
  std::uint64_t mib = kAllowanceMib;
  for (const auto& resource : spec.info().resources()) {
    if (resource.name() == "disk" && !resource.disk().has_persistence())
      mib += static_cast<std::uint64_t>(resource.scalar().value());
  }
  const std::filesystem::path image = sandbox.parent_path() / "sandbox-image";
  const std::filesystem::path staging = sandbox.parent_path() / "sandbox-mount";
  if (::mkdir(staging.c_str(), 0755) != 0) return sandbox_fault(staging);
  ESAAS_CHECK(create_image(image, mib, staging));
  ::unlink(image.c_str());
  std::vector<int> outputs;
  for (const char* name : {"stdout", "stderr"}) {
    const std::filesystem::path outside = sandbox / name;
    outputs.push_back(::open(outside.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
    const bool has_both = outputs.back() >= 0 && std::ofstream(staging / name).good();
    if (!has_both || ::mount(outside.c_str(), (staging / name).c_str(), nullptr, MS_BIND, nullptr) != 0)
      return sandbox_fault(outside);
  }
  if (::mount(staging.c_str(), sandbox.c_str(), nullptr, MS_MOVE, nullptr) != 0) return sandbox_fault(sandbox);
  outputs_ = std::move(outputs);
  is_bounded_ = true;
  return {};
}

void BoundedSandbox::bound_outputs(const std::filesystem::path& sandbox) {
  for (const char* name : {"stdout", "stderr"}) {
    const int file = ::open((sandbox / name).c_str(), O_WRONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0644);
    if (file >= 0) outputs_.push_back(file);
  }
}

void BoundedSandbox::trim_outputs() const {
  for (const int file : outputs_) {
    struct stat info{};
    if (!takes_too_much(file, info)) continue;
    ::fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, info.st_size - kOutputBytesKept);
    // What is left lies beyond its end.
    const off_t length = info.st_size;
    if (takes_too_much(file, info) && info.st_size == length) std::ignore = ::ftruncate(file, length);
  }
}

}  // namespace esaas::embedded
