#pragma once
// Lockout: counts failed sign-ins by a key, such as a user name or an address, and refuses further ones for a while.
// In memory: a restart forgets them. Thread-safe.

#include <chrono>
#include <map>
#include <mutex>
#include <string>

#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas::api::auth {

class Lockout {
 public:
  /// `failures_max` failures within `period` lock the key for `period`.
  Lockout(unsigned failures_max, Duration period) : failures_max_(failures_max), period_(period) {}

  /// kResourceExhausted while the key is locked.
  [[nodiscard]] Result<void> check(const std::string& key, Time now) const;
  void count_failure(const std::string& key, Time now);
  void forget(const std::string& key);

 private:
  struct Failures {
    unsigned count = 0;
    Time until;
  };

  const unsigned failures_max_;
  const Duration period_;
  mutable std::mutex mutex_;
  std::map<std::string, Failures> failures_;  // of two periods at most; verifying is slow, which bounds them
  Time swept_at_;
};

}  // namespace esaas::api::auth
