#pragma once
// MasterBooks: what a Mesos master knows of a fleet in which nothing fails, and what it answers. No sockets; one
// thread.

#include <cstddef>
#include <string>
#include <vector>

#include "reconcilers/mesos/wire/master.pb.h"
#include "reconcilers/mesos/wire/scheduler.pb.h"

namespace esaas::bench {

class MasterBooks {
 public:
  using Call = mesos::wire::scheduler::Call;
  using Event = mesos::wire::scheduler::Event;

  static Event subscribed();
  /// The three slots of this cluster.
  static Event offers_for(std::size_t cluster, const std::string& role);
  /// What follows from the call: whatever is accepted succeeds, and every task runs.
  std::vector<Event> take(const Call& call);
  [[nodiscard]] mesos::wire::master::Response answer(const mesos::wire::master::Call& call) const;

  [[nodiscard]] std::string save() const { return launched_.SerializeAsString(); }
  bool load(const std::string& saved) { return launched_.ParseFromString(saved); }

 private:
  void accept(const mesos::wire::Offer::Operation& operation, std::vector<Event>& events);
  void list_agents(mesos::wire::master::Response::GetAgents& agents) const;

  mesos::wire::Offer::Operation::Launch launched_;  // ids and resources of all tasks
  std::vector<std::string> roles_;
};

}  // namespace esaas::bench
