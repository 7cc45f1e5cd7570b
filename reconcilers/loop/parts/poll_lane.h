#pragma once
// PollLane: bounds the polls that are on their way. Each needs a socket, and a controller that falls behind would open
// one for every cluster (law 9). The tenant with the fewest goes first, and gets another only while it has less than
// twice what is free: its slow clusters cannot keep another tenant's from being asked. One thread.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace esaas::loop {

class PollLane {
 public:
  explicit PollLane(std::size_t sent_max) : sent_max_(sent_max) {}

  void add(const std::string& tenant, std::string cluster);
  /// The cluster whose turn it is, if there is room. It counts as on its way until `finish`.
  std::optional<std::string> take();
  /// Nothing happens if it is not on its way in this lane.
  void finish(const std::string& cluster);

 private:
  using Turn = std::pair<std::size_t, std::uint64_t>;  // polls on their way, then order of arrival
  struct Tenant {
    std::size_t sent = 0;
    std::deque<std::string> waiting;
    Turn turn;
  };

  void line_up(const std::string& name, Tenant& tenant);

  std::size_t sent_max_;
  std::map<std::string, Tenant, std::less<>> tenants_;
  std::map<Turn, std::string> turns_;                     // of tenants with waiting clusters
  std::map<std::string, std::string, std::less<>> sent_;  // the tenant, by cluster
  std::uint64_t arrivals_ = 0;
};

}  // namespace esaas::loop
