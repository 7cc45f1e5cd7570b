#pragma once
// RoleAdmission: which roles the master lets the framework have. Of several it only says that they are refused, so one
// refused role would keep all others away. After a refusal the framework has those that were admitted, and each other
// role is asked for by itself, again after growing pauses. Without I/O; not thread-safe.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "core/base/time.h"

namespace esaas::mesos {

/// The master's words mean that the framework may not have its roles: its access lists or its --roles do not allow
/// them.
bool is_about_roles(std::string_view refusal);

class RoleAdmission {
 public:
  using Roles = std::set<std::string>;

  void want(Roles roles) { wanted_ = std::move(roles); }

  /// What to subscribe with: all, as long as nothing was refused.
  Roles to_subscribe_with();
  /// False: everything was tried, and it is to be tried again later.
  bool subscription_refused(const Roles& asked, const std::string& why, Time now);

  /// The roles to have from now on, when others than those in force are wanted and due; asked for until `taken`,
  /// `refused` or `unanswered` tells what came of it.
  std::optional<Roles> next(Time now);
  /// When `next` has something to ask at the earliest.
  [[nodiscard]] std::optional<Time> next_at() const;
  void taken(Roles asked);
  void refused(const Roles& asked, const std::string& why, Time now);
  void unanswered(Time now);

  /// Of those that are wanted.
  [[nodiscard]] Roles in_force() const;
  /// What the master was told last, answered or not.
  [[nodiscard]] Roles told() const { return asking_ ? *asking_ : in_force(); }
  /// Why, by role, it is known not to be in force.
  [[nodiscard]] std::map<std::string, std::string> missing() const;

 private:
  /// What a subscription is tried with, from the best on.
  enum class Attempt : std::uint8_t { kAll, kAdmitted, kNone, kOne };
  struct Refusal {
    std::string why;
    std::uint32_t times = 0;
    Time until;
  };

  void note(const std::string& role, const std::string& why, Time now);
  [[nodiscard]] bool is_superfluous(const std::string& role) const { return !wanted_.contains(role); }

  Roles wanted_;
  Roles admitted_;                           // by a master, the last time that it was asked
  std::map<std::string, Refusal> refusals_;  // by role
  Attempt attempt_ = Attempt::kAll;
  std::size_t turn_ = 0;     // of the role that is subscribed with alone
  bool one_by_one_ = false;  // several at once were refused
  std::optional<Roles> asking_;
  Time not_before_;  // the master did not answer
};

}  // namespace esaas::mesos
