#pragma once
// SecretFiles: Mesos hands a task's environment to its helper programs as arguments, which every user of the agent can
// read. So the secrets of a launch wait here, in memory, until the agent fetches them once as a file. Thread-safe.

#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/time.h"
#include "core/model/model.pb.h"

namespace esaas::api {

inline constexpr std::string_view kSecretFilesPath = "/v1/task-secrets/";

class SecretFiles {
 public:
  /// Long enough for the pull of an image, which comes first.
  static constexpr Duration kKeptFor = std::chrono::hours{1};
  static constexpr std::size_t kKeptMax = 32'768;

  /// Takes the secret variables out of the launch, and has its command read them from a file below `base_url`.
  void withhold(model::LaunchSpec& launch, const std::string& base_url, Time now);
  /// Commands for /bin/sh. A ticket works once.
  std::optional<std::string> collect(std::string_view ticket, Time now);

 private:
  void forget_old(Time now);

  std::mutex mutex_;
  std::map<std::string, std::string> by_ticket_hash_;
  std::deque<std::pair<Time, std::string>> oldest_first_;
};

}  // namespace esaas::api
