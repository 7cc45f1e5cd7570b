#pragma once
// A volume that is limited to its size: an ext4 file system in a sparse file, which lies where the volume's folder
// would. A program that knows only folders therefore fails on it, and does not start a node without its data. It is
// mounted in a namespace of the supervisor's own, so no mount outlives the task, and removing a sandbox never reaches
// into it. Needs root. Used by the supervisor; blocking.

#include <cstdint>
#include <filesystem>

#include "core/base/result.h"

namespace esaas::embedded {

/// This process may try to make images.
bool may_mount_images();

/// Makes an empty image, and mounts it at the folder `target`. After an error there is no image.
Result<void> create_image(const std::filesystem::path& image, std::uint64_t mib, const std::filesystem::path& target);

/// Mounts the image. A smaller one is first copied into a new one, which takes its place in one step: a crash leaves
/// one of the two whole.
Result<void> mount_image(const std::filesystem::path& image, std::uint64_t mib, const std::filesystem::path& target);

}  // namespace esaas::embedded
