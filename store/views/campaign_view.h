#pragma once
// CampaignView: campaigns from the log, with all their steps; the finished ones too. Thread-safe; must not outlive the
// log. May block on the disk.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/model/campaign.pb.h"
#include "store/log/event_log.h"

namespace esaas::store {

class CampaignView {
 public:
  explicit CampaignView(const EventLog& log) : log_(log) {}

  /// A campaign that has ended, without its steps. kNotFound: there is none, or it is open.
  [[nodiscard]] Result<model::Campaign> finished(std::string_view id) const;

  struct Page {
    std::vector<model::Campaign> campaigns;  ///< newest first
    std::uint64_t next_before_seq = 0;       ///< 0: there are no more
  };
  /// Those that have ended, and were requested before `before_seq` (0: all). An empty tenant is all of them.
  [[nodiscard]] Result<Page> all_finished(const std::string& tenant, std::uint64_t before_seq, std::size_t limit) const;

  /// The newest step of each target, in the order of the targets. Of its operations a step has the first. One that is
  /// watched shows as running: the state knows better.
  [[nodiscard]] Result<std::vector<model::CampaignStep>> steps(std::string_view id) const;

 private:
  const EventLog& log_;
};

}  // namespace esaas::store
