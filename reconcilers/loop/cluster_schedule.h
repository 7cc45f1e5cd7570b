#pragma once
// ClusterSchedule: which clusters are to be looked at now, and which when. A pass costs what has to be looked at, not
// what exists. One thread; deterministic: ties go by name.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/time.h"

namespace esaas::loop {

/// One alarm a name, the earliest wins when it is replaced on purpose.
class Alarms {
 public:
  void set(const std::string& name, Time at);
  void clear(const std::string& name);
  /// Those that are due, taken out, in order of (time, name).
  std::vector<std::string> take_due(Time now);
  [[nodiscard]] std::optional<Time> next() const;
  [[nodiscard]] std::optional<Time> of(const std::string& name) const;

 private:
  std::map<std::string, Time> by_name_;
  std::set<std::pair<Time, std::string>> by_time_;
};

class ClusterSchedule {
 public:
  void mark_dirty(const std::string& cluster) { dirty_.insert(cluster); }
  std::set<std::string> take_dirty() { return std::exchange(dirty_, {}); }
  void unmark(const std::string& cluster) { dirty_.erase(cluster); }
  /// Costs nothing until the next turn, however often it is called before.
  void mark_all() { has_all_marked_ = true; }
  bool take_all_marked() { return std::exchange(has_all_marked_, false); }
  void forget(const std::string& cluster);

  Alarms checks;  ///< when to reconcile although nothing happened

 private:
  std::set<std::string> dirty_;
  bool has_all_marked_ = false;
};

}  // namespace esaas::loop
