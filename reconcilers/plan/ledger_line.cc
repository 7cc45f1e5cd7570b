#include "reconcilers/plan/ledger_line.h"

namespace esaas::reconcile {

std::string_view name_of(LedgerStatus status) {
  switch (status) {
    case LedgerStatus::kBalanced: return "balanced";
    case LedgerStatus::kUnderWay: return "under_way";
    case LedgerStatus::kAgentAway: return "agent_away";
    case LedgerStatus::kMissing: return "missing";
    case LedgerStatus::kVolumeMissing: return "volume_missing";
    case LedgerStatus::kDiffers: return "differs";
    case LedgerStatus::kWithoutOwner: return "without_owner";
    case LedgerStatus::kForeign: return "foreign";
    case LedgerStatus::kHidden: return "hidden";
    case LedgerStatus::kKept: return "kept";
  }
  return "unknown";
}

bool is_imbalance(LedgerStatus status) {
  return status == LedgerStatus::kMissing || status == LedgerStatus::kVolumeMissing ||
         status == LedgerStatus::kDiffers || status == LedgerStatus::kWithoutOwner;
}

}  // namespace esaas::reconcile
