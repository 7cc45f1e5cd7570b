#include "api/auth/lockout.h"

namespace esaas::api::auth {

Result<void> Lockout::check(const std::string& key, Time now) const {
  const std::lock_guard lock(mutex_);
  const auto found = failures_.find(key);
  if (found == failures_.end() || found->second.count < failures_max_ || found->second.until <= now) return {};
  const auto minutes = std::chrono::ceil<std::chrono::minutes>(found->second.until - now).count();
  return fail(ErrorCode::kResourceExhausted,
              "too many failed sign-ins: try again in " + std::to_string(minutes) + " min", "", "sign_in_locked");
}

void Lockout::count_failure(const std::string& key, Time now) {
  const std::lock_guard lock(mutex_);
  if (now - swept_at_ >= period_) {
    std::erase_if(failures_, [now](const auto& entry) { return entry.second.until <= now; });
    swept_at_ = now;
  }
  Failures& failures = failures_[key];
  if (failures.until <= now) failures = {.count = 0, .until = now + period_};
  if (++failures.count == failures_max_) failures.until = now + period_;
}

void Lockout::forget(const std::string& key) {
  const std::lock_guard lock(mutex_);
  failures_.erase(key);
}

}  // namespace esaas::api::auth
