#pragma once
// Readiness: what a platform that makes no offers can do for a cluster now. A plain value.

#include <set>
#include <string>

namespace esaas::reconcile {

struct Readiness {
  std::set<std::string, std::less<>> platforms = {};  ///< that take requests for new places
  /// By id: those that a node can start on, and that can grow or be released. Kept volumes are among them.
  std::set<std::string, std::less<>> places = {};
};

}  // namespace esaas::reconcile
