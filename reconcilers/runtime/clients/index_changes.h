#pragma once
// IndexChanges: which indices of a cluster have arrived or were written to. The engines do not tell when that was, so
// it is found by comparing polls. Pure.

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "reconcilers/plan/observation.h"

namespace esaas::es {

class IndexChanges {
 public:
  /// Sets `changed_at` in the observation's uses, if it has any.
  void note(reconcile::Observation& seen);

 private:
  struct Known {
    std::int64_t created_at_us = 0;
    std::optional<std::uint64_t> writes = {};
    Time changed_at = {};
  };

  std::optional<std::map<std::string, Known>> known_;
  Time noted_at_;
};

}  // namespace esaas::es
