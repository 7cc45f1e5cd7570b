#pragma once
// Condition: one thing that is wrong or waiting (api/manual/conditions.md). Pure.

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/state/state.pb.h"

namespace esaas::reports {

enum class Severity : std::uint8_t { kCritical, kWarning, kInfo };

/// In the order in which conditions of one severity are listed.
enum class ConditionType : std::uint8_t {
  kControllerStopped,
  kLogUnwritable,
  kPlatformDisconnected,
  kSetAside,
  kKeysUnusable,
  kOldMasterReturned,
  kRed,
  kNodeFails,
  kSilent,
  kNodeDown,
  kAlert,
  kOperationPaused,
  kBlocked,
  kTransferStalled,
  kSnapshotFailed,
  kDrillFailed,
  kContentDrift,
  kPolicyViolated,
  kMessagesLost,
  kIndexerStalled,
  kMessagesRejected,
  kQueryAboveLimit,
  kQueryFails,
  kYellow,
  kScalingAdvised,
  kCampaignPaused,
  kAgentUnreachable,
  kAgentOverdue,
  kControllerCannotLead,
  kNoStandby,
  kBackupFailed,
  kCertificateExpires,
  kSinkStalled,
  kQuotaRefused,
  kBudgetExceeded,
  kWaiting,
  kNotFormed,
  kNodeStarting,
  kOperationQueued,
  kScalingHeld,
  kIndexerPaused,
  kAuthorityUnfinished,
  kDeleted,
  kFrozen,
  kPlanned,
  kCampaignWaiting,
  kAgentLeaving,
  kBudgetAtRisk,
  kUnsafeSetup,  ///< stays the last
};

/// Both may have {cluster}, {node}, {operation}, {rule}, and {name} for the subject. A command never destroys anything.
struct Remedy {
  std::string_view text = {};
  std::string_view command = {};
};

struct ConditionTraits {
  enum Effect : std::uint8_t { kReports, kStopsWork };

  ConditionType type;
  std::string_view name;
  Severity severity;
  Effect effect;
  Remedy remedy;
  std::string_view check = {};  ///< the name that `esaas doctor` had for it before there were types
};

std::span<const ConditionTraits> condition_types();
const ConditionTraits& traits_of(ConditionType type);
std::string_view name_of(Severity severity);

/// Borrows from the Situation in which it was found. A fleet may have 100,000, of which a page is shown, so its
/// sentences are made on demand.
struct Condition {
  struct Subject {
    std::string_view kind = "service";
    std::string_view name = {};
  };

  ConditionType type;
  std::function<std::string()> message;
  Severity severity = traits_of(type).severity;
  Remedy remedy = traits_of(type).remedy;
  std::string_view check = traits_of(type).check;
  Subject subject = {};
  std::string_view tenant = {};
  std::string_view node = {};
  std::string_view operation = {};
  std::string_view campaign = {};
  std::string_view rule = {};
  std::int64_t since_us = 0;  ///< 0: not known
  std::uint64_t id = 0;       ///< tells apart those of one type, subject and node
  bool is_root_cause = false;
  /// For views that show more of it.
  std::variant<std::monostate, const state::Hold*, const state::Failure*, const model::Alert*, const state::Scaler*>
      source = {};

  template <typename T>
  [[nodiscard]] const T* source_as() const {
    const T* const* found = std::get_if<const T*>(&source);
    return found == nullptr ? nullptr : *found;
  }
  [[nodiscard]] std::string_view cluster() const { return subject.kind == "cluster" ? subject.name : ""; }
  [[nodiscard]] bool needs_attention() const { return severity != Severity::kInfo; }
  [[nodiscard]] bool stops_work() const { return traits_of(type).effect == ConditionTraits::kStopsWork; }
  [[nodiscard]] std::string remedy_text() const;
  [[nodiscard]] std::string command() const;
  /// Sorts as `is_worse` does, and stays the same while the condition keeps its type and severity.
  [[nodiscard]] std::string key() const;
};

using ConditionList = std::vector<Condition>;

bool is_worse(const Condition& one, const Condition& other);

/// Adds the conditions of one subject to a list.
struct Reporter {
  ConditionList& list;
  Condition::Subject subject = {};
  std::string_view tenant = {};

  /// The reference holds until the next one is added.
  Condition& add(ConditionType type, std::function<std::string()> message, std::int64_t since_us = 0) const;
};

}  // namespace esaas::reports
