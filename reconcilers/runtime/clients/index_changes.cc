#include "reconcilers/runtime/clients/index_changes.h"

namespace esaas::es {

void IndexChanges::note(reconcile::Observation& seen) {
  // After a time without lifecycle rules, all that is new would seem to have arrived just now.
  constexpr Duration kComparedWithin = std::chrono::minutes{15};
  if (seen.asked.uses_in.empty()) return;
  if (seen.observed_at > noted_at_ + kComparedWithin) known_.reset();
  std::map<std::string, Known> present;
  for (const reconcile::IndexInfo& index : seen.indices) {
    Known now{.created_at_us = index.created_at_us};
    if (known_) {
      const auto before = known_->find(index.name);
      const bool is_new = before == known_->end() || before->second.created_at_us != index.created_at_us;
      now = is_new ? Known{index.created_at_us, {}, seen.observed_at} : before->second;
    }
    if (const auto use = seen.uses.find(index.name); use != seen.uses.end()) {
      if (now.writes && use->second.writes > *now.writes) now.changed_at = seen.observed_at;
      now.writes = use->second.writes;
      use->second.changed_at = now.changed_at;
    }
    present.emplace_hint(present.end(), index.name, now);
  }
  known_ = std::move(present);
  noted_at_ = seen.observed_at;
}

}  // namespace esaas::es
