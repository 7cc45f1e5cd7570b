#pragma once
// SideCalls: the requests for a cluster's side questions (reconcile::Questions). A slow one does not hold up its poll:
// it stays under way, is not sent again, and its answer joins a later poll. One thread, and one poll at a time.

#include <map>
#include <string>
#include <vector>

#include "reconcilers/runtime/clients/node_calls.h"

namespace esaas::es {

class SideCalls {
 public:
  /// Begins a poll. Requests that are under way on another node are abandoned.
  void begin(const Endpoint& node, Time now);
  /// Sends what this poll has not sent, and what is not under way already. May be called again with a newer `known`.
  void ask(NodeCalls& calls, const reconcile::Questions& questions, const reconcile::Observation& known);
  /// The requests that this poll has sent.
  [[nodiscard]] std::vector<CallPtr> sent() const;
  /// Adds the answers, and ends the poll. An answer to an earlier poll moves `observed_at` back to that poll.
  void finish(const std::string& cluster, const reconcile::Questions& questions, reconcile::Observation& observation);

 private:
  struct Asked {
    CallPtr call;
    Time at;
  };
  struct Question {
    Asked newest;
    Asked earlier;  ///< its last late answer
    SteadyClock::time_point wanted_at;
    bool is_wanted = false;  ///< by this poll
    bool is_late = false;    ///< `newest` was sent by an earlier poll
  };
  void drop_outdated_uses(const std::string& version, const reconcile::Observation& known);
  void ask(NodeCalls& calls, const std::string& key, const Endpoint& node, SettingRequest request);

  Endpoint node_;
  Time now_;
  std::map<std::string, Question, std::less<>> questions_;  // by path; logins by node name
  CallPtr disks_;                                           // reused for a while
  std::vector<std::string> disks_of_;                       // the members then
  std::string uses_of_;                                     // the indices and aliases when their use was asked for
};

}  // namespace esaas::es
