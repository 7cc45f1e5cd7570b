#pragma once
// Where things are within a data directory.

#include <filesystem>

namespace esaas::store {

inline std::filesystem::path log_directory(const std::filesystem::path& data_dir) { return data_dir / "log"; }
/// There only while the log is a copy of a topic.
inline std::filesystem::path topic_position_file(const std::filesystem::path& data_dir) {
  return log_directory(data_dir) / "TOPIC";
}
/// What a controller among several keeps of the shared topic.
inline std::filesystem::path kept_shared_file(const std::filesystem::path& data_dir) {
  return data_dir / "shared.sealed";
}
inline std::filesystem::path snapshot_directory(const std::filesystem::path& data_dir) {
  return data_dir / "snapshots";
}
/// States of the past, each of which may be deleted at any time.
inline std::filesystem::path past_directory(const std::filesystem::path& data_dir) { return data_dir / "past"; }
inline std::filesystem::path history_directory(const std::filesystem::path& data_dir) { return data_dir / "history"; }
inline std::filesystem::path secret_directory(const std::filesystem::path& data_dir) { return data_dir / "secrets"; }
inline std::filesystem::path admin_token_file(const std::filesystem::path& data_dir) {
  return data_dir / "admin-token";
}
inline std::filesystem::path admin_password_file(const std::filesystem::path& data_dir) {
  return data_dir / "admin-password";
}
inline std::filesystem::path embedded_mesos_directory(const std::filesystem::path& data_dir) {
  return data_dir / "embedded-mesos";
}

}  // namespace esaas::store
