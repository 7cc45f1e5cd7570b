#pragma once
// SharedCopy: a file with what a controller would miss if Kafka lost the shared topic: the secrets, sealed as they are
// there, and the names of the other controllers. One thread.

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/runtime/ha/config.h"
#include "reconcilers/runtime/ha/topic/shared_secrets.h"

namespace esaas::ha {

class SharedCopy {
 public:
  /// The references outlive it.
  SharedCopy(const HaConfig& config, const std::filesystem::path& data_dir, store::topic::SharedSecrets& secrets)
      : config_(config), data_dir_(data_dir), secrets_(secrets) {}

  /// Gives `secrets` those of the file, if the log beside it is a copy of the topic, and answers the controllers. Call
  /// before the topic is read. kPermissionDenied: the file was sealed with another key.
  Result<std::vector<std::string>> load();

  /// The filling that the secrets were last seen in; nothing: none are kept yet.
  [[nodiscard]] const std::optional<std::uint64_t>& filling() const { return filling_; }
  /// For a copy that fits a newer filling: secrets that this lacks have been given up with it.
  void adopt(std::uint64_t filling);

  /// Writes the file if it is out of date. To be called often: it takes a twentieth of the time at most.
  void tend(const std::vector<std::string>& controllers);
  /// The same at once.
  void save(const std::vector<std::string>& controllers);

 private:
  const HaConfig& config_;
  const std::filesystem::path data_dir_;
  store::topic::SharedSecrets& secrets_;
  std::optional<std::uint64_t> filling_;
  std::optional<std::uint64_t> saved_changes_;
  std::vector<std::string> saved_controllers_;
  Time due_{};
};

}  // namespace esaas::ha
