#pragma once
// CallQueue: the requests that wait for a connection. Namespaces take turns, and none can fill the queue, so a tenant
// with much to do delays another by one request.

#include <deque>
#include <map>
#include <string>

#include "reconcilers/kubernetes/watch/link.h"
#include "reconcilers/loop/fair_shares.h"

namespace esaas::kubernetes {

class CallQueue {
 public:
  struct Queued {
    Call call;
    Link::Answer answer;
    loop::FairShares::Lease lease = {};
  };

  explicit CallQueue(std::size_t calls_max) : shares_(calls_max) {}

  /// False: its namespace has its share of the queue already.
  [[nodiscard]] bool push(Call call, Link::Answer answer);
  /// Precondition: it is not empty.
  Queued pop();
  [[nodiscard]] bool empty() const { return by_space_.empty(); }

 private:
  loop::FairShares shares_;
  std::map<std::string, std::deque<Queued>> by_space_;
  std::string last_served_;
};

}  // namespace esaas::kubernetes
