#include "reconcilers/mesos/protocol/role_admission.h"

#include <algorithm>
#include <chrono>
#include <iterator>

#include "core/base/backoff.h"

namespace esaas::mesos {
namespace {

constexpr Duration kFirstPause = std::chrono::seconds{5};
constexpr Duration kLongestPause = std::chrono::seconds{320};
constexpr std::size_t kAttemptsAtOnce = 10;
constexpr const char* kNotAskedYet = "this role has not been requested from the master separately yet";

}  // namespace

// Master::authorizeFramework and the validation of --roles word them so (1.11, src/master/master.cpp).
bool is_about_roles(std::string_view refusal) {
  return refusal.find(" with roles {") != std::string_view::npos ||
         refusal.find("the master's --roles") != std::string_view::npos;
}

RoleAdmission::Roles RoleAdmission::in_force() const {
  Roles roles;
  std::ranges::set_intersection(admitted_, wanted_, std::inserter(roles, roles.end()));
  return roles;
}

RoleAdmission::Roles RoleAdmission::to_subscribe_with() {
  asking_.reset();
  switch (attempt_) {
    case Attempt::kAll: {
      Roles roles = wanted_;
      for (const auto& [role, refusal] : refusals_) roles.erase(role);
      return roles;
    }
    case Attempt::kAdmitted: return in_force();
    case Attempt::kNone: return {};
    case Attempt::kOne: break;
  }
  if (wanted_.empty()) return {};
  return {*std::next(wanted_.begin(), static_cast<std::ptrdiff_t>(turn_ % wanted_.size()))};
}

bool RoleAdmission::subscription_refused(const Roles& asked, const std::string& why, Time now) {
  if (asked.size() == 1) note(*asked.begin(), why, now);
  one_by_one_ = true;
  switch (attempt_) {
    case Attempt::kAll:
      attempt_ = Attempt::kAdmitted;
      if (const Roles admitted = in_force(); !admitted.empty() && admitted != asked) return true;
      [[fallthrough]];
    case Attempt::kAdmitted:
      admitted_.clear();
      attempt_ = Attempt::kNone;
      if (!asked.empty()) return true;
      [[fallthrough]];
    case Attempt::kNone:  // some masters admit a framework only with a role that it may have
      attempt_ = Attempt::kOne;
      turn_ = 0;
      return !wanted_.empty();
    case Attempt::kOne: break;
  }
  ++turn_;
  return turn_ % kAttemptsAtOnce != 0 && turn_ % std::max<std::size_t>(wanted_.size(), 1) != 0;
}

std::optional<Time> RoleAdmission::next_at() const {
  if (asking_) return std::nullopt;
  std::optional<Time> next;
  const auto sooner = [&next](Time at) { next = next ? std::min(*next, at) : at; };
  if (std::ranges::any_of(admitted_, [this](const std::string& role) { return is_superfluous(role); })) sooner(Time{});
  for (const std::string& role : wanted_) {
    if (admitted_.contains(role)) continue;
    const auto refusal = refusals_.find(role);
    sooner(refusal == refusals_.end() ? Time{} : refusal->second.until);
  }
  return next ? std::max(*next, not_before_) : next;
}

std::optional<RoleAdmission::Roles> RoleAdmission::next(Time now) {
  const auto due = next_at();
  if (!due || now < *due) return std::nullopt;
  Roles roles = in_force();
  for (const std::string& role : wanted_) {
    if (admitted_.contains(role)) continue;
    const auto refusal = refusals_.find(role);
    if (refusal != refusals_.end() && now < refusal->second.until) continue;
    roles.insert(role);
    // What was refused before would take the others with it.
    if (one_by_one_ || refusal != refusals_.end()) break;
  }
  asking_ = roles;
  return roles;
}

void RoleAdmission::taken(Roles asked) {
  for (const std::string& role : asked) refusals_.erase(role);
  if (asking_ == asked) asking_.reset();
  admitted_ = std::move(asked);
  attempt_ = Attempt::kAll;
  // Each other one has been refused by itself.
  one_by_one_ = one_by_one_ && std::ranges::any_of(wanted_, [this](const std::string& role) {
                  return !admitted_.contains(role) && !refusals_.contains(role);
                });
}

void RoleAdmission::refused(const Roles& asked, const std::string& why, Time now) {
  asking_.reset();
  Roles added;
  std::ranges::set_difference(asked, admitted_, std::inserter(added, added.end()));
  if (added.size() == 1) {
    note(*added.begin(), why, now);
  } else if (added.empty()) {
    unanswered(now);  // it does not let us have what it did before: the next subscription tells
  } else {
    one_by_one_ = true;
  }
}

void RoleAdmission::unanswered(Time now) {
  asking_.reset();
  not_before_ = now + kFirstPause;
}

std::map<std::string, std::string> RoleAdmission::missing() const {
  std::map<std::string, std::string> missing;
  for (const std::string& role : wanted_) {
    if (admitted_.contains(role)) continue;
    const auto refusal = refusals_.find(role);
    if (refusal != refusals_.end()) {
      missing.emplace(role, refusal->second.why);
    } else if (one_by_one_) {
      missing.emplace(role, kNotAskedYet);
    }
  }
  return missing;
}

void RoleAdmission::note(const std::string& role, const std::string& why, Time now) {
  Refusal& refusal = refusals_[role];
  refusal.why = why;
  refusal.until = now + doubled(kFirstPause, refusal.times, kLongestPause);
  ++refusal.times;
}

}  // namespace esaas::mesos
