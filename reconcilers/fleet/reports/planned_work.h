#pragma once
// PlannedWork: what the open campaigns have yet to do to clusters and agents. Pure, and immutable.

#include <memory>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/state/state.pb.h"

namespace esaas::reports {

class PlannedWork {
 public:
  struct Entry {
    const model::Campaign* campaign = nullptr;
    bool has_begun = false;
    std::string_view node = {};  ///< whose agent is the target; empty: the cluster is
  };

  explicit PlannedWork(std::shared_ptr<const state::Fleet> head);

  [[nodiscard]] const std::shared_ptr<const state::Fleet>& head() const { return head_; }
  [[nodiscard]] std::vector<Entry> of(const state::Cluster& cluster) const;

 private:
  std::shared_ptr<const state::Fleet> head_;
  std::unordered_map<std::string_view, std::vector<Entry>> by_cluster_;
  std::unordered_map<std::string_view, std::vector<Entry>> by_agent_;
};

}  // namespace esaas::reports
