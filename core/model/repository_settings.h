#pragma once
// The settings that a repository in a bucket may have. They are logged, so none can hold a secret.

#include <array>
#include <string_view>

namespace esaas::model {

inline constexpr auto kRepositorySettings = std::to_array<std::string_view>(
    {"buffer_size", "canned_acl", "chunk_size", "compress", "endpoint", "max_restore_bytes_per_sec", "max_retries",
     "max_snapshot_bytes_per_sec", "path_style_access", "protocol", "region", "server_side_encryption",
     "server_side_encryption_kms_key_id", "server_side_encryption_type", "storage_class"});

}  // namespace esaas::model
