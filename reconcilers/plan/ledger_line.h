#pragma once
// One reservation, as the log has it beside what the master's books say (volumes/ledger.h). A plain value.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "reconcilers/plan/offers/offer.h"

namespace esaas::reconcile {

enum class LedgerStatus : std::uint8_t {
  kBalanced,
  kUnderWay,       ///< being reserved or given back
  kAgentAway,      ///< the place's agent is not registered now: nothing can be said
  kMissing,        ///< the agent is there, and nothing of the place is reserved on it
  kVolumeMissing,  ///< reserved, but the volume does not exist
  kDiffers,        ///< other amounts than asked for
  kWithoutOwner,   ///< reserved for us, and no node's place
  kForeign,        ///< another installation's, which has our principal
  kHidden,         ///< the master does not show us what is reserved for the tenant's role: nothing can be said
  kKept,           ///< a volume that is kept for a second chance
};

inline constexpr std::array kLedgerStatuses{
    LedgerStatus::kBalanced,      LedgerStatus::kUnderWay, LedgerStatus::kAgentAway,    LedgerStatus::kMissing,
    LedgerStatus::kVolumeMissing, LedgerStatus::kDiffers,  LedgerStatus::kWithoutOwner, LedgerStatus::kForeign,
    LedgerStatus::kHidden,        LedgerStatus::kKept};

/// "balanced", "under_way", ...
std::string_view name_of(LedgerStatus status);
/// Something is wrong, and not merely unknown or on its way.
bool is_imbalance(LedgerStatus status);

struct LedgerLine {
  std::string tenant = {};
  std::string cluster = {};
  std::string node = {};
  std::string place = {};  ///< the volume's id
  std::string agent_id = {};
  std::string hostname = {};
  Quantities ours = {};    ///< as the log says
  Quantities theirs = {};  ///< as the master says
  LedgerStatus status = LedgerStatus::kBalanced;
  std::string why = {};           ///< a sentence, where there is something to say
  std::string installation = {};  ///< of what is foreign: whose it is
  bool is_renewed = false;        ///< of what is missing: its machine is another agent now
  bool wants_offer = false;       ///< of what is kept: something of it is to be given back
  /// On a scheduled platform: what keeps the place or its task from coming to be, in the platform's own words.
  std::string obstacle = {};
  std::string remedy = {};  ///< of a place whose agent is away, where that need not be given up: a sentence
};

}  // namespace esaas::reconcile
