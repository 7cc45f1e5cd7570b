#pragma once
// ClusterShares: how many costly reads each cluster has under way, so that one cannot take the places of all.
// Thread-safe.

#include <cstddef>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "core/base/result.h"

namespace esaas::loop {

class ClusterShares {
 public:
  /// Given back when its last copy ends, on any thread; it may outlive this object.
  using Share = std::shared_ptr<void>;

  /// `rule` names the refusal.
  ClusterShares(std::size_t each, std::string rule) : each_(each), rule_(std::move(rule)) {}

  /// kResourceExhausted: the cluster has all of its own.
  Result<Share> take(const std::string& cluster);

 private:
  struct Taken {
    std::mutex mutex;
    std::multiset<std::string> clusters;
  };

  std::size_t each_;
  std::string rule_;
  std::shared_ptr<Taken> taken_ = std::make_shared<Taken>();
};

}  // namespace esaas::loop
