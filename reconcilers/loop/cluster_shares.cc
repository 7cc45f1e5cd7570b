#include "reconcilers/loop/cluster_shares.h"

namespace esaas::loop {

Result<ClusterShares::Share> ClusterShares::take(const std::string& cluster) {
  const std::lock_guard lock(taken_->mutex);
  if (taken_->clusters.count(cluster) >= each_) {
    return fail(ErrorCode::kResourceExhausted,
                "cluster " + cluster + " has " + std::to_string(each_) + " such requests pending", "", rule_);
  }
  return Share(nullptr, [taken = taken_, entry = taken_->clusters.insert(cluster)](void*) {
    const std::lock_guard giving_back(taken->mutex);
    taken->clusters.erase(entry);
  });
}

}  // namespace esaas::loop
