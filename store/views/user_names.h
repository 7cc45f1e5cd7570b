#pragma once
// UserNames: the names of those who act in the log: a person's full name, or the service or description of a token. A
// revoked token is looked up in the log. One thread at a time; must not outlive the log.

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/base/result.h"
#include "core/state/state.pb.h"
#include "store/log/event_log.h"
#include "store/views/audit_view.h"
#include "store/views/trace_view.h"

namespace esaas::store {

/// Of an account or token that exists.
std::optional<std::string> current_user_name(const state::Fleet& head, const std::string& user);

class UserNames {
 public:
  /// `head` has the tokens that are in force.
  UserNames(const EventLog& log, std::shared_ptr<const state::Fleet> head) : log_(log), head_(std::move(head)) {}

  /// Empty: it was given none. The reference lives as long as this.
  Result<const std::string*> of(const std::string& user);
  /// "olga, by campaign-7" where the controller has acted for the user.
  Result<std::string> of(const AuditEntry& entry);
  Result<void> add_to(Trace& trace);

 private:
  [[nodiscard]] Result<std::string> find(const std::string& user) const;

  const EventLog& log_;
  const std::shared_ptr<const state::Fleet> head_;
  std::map<std::string, std::string, std::less<>> known_;
};

}  // namespace esaas::store
