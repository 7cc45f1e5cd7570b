#pragma once
// Remarks: the warnings that Kubernetes has recorded about a place's Pod or claim. A failed mount or provisioning shows
// nowhere else. Events cannot be watched by our label, so they are read for what has waited a while.

#include <functional>
#include <map>
#include <string>

#include "reconcilers/kubernetes/watch/writes.h"

namespace esaas::kubernetes {

class Remarks {
 public:
  Remarks(Link& link, Writes::Wake wake) : link_(link), wake_(std::move(wake)) {}

  /// The newest warning about the Pod or the claim, as a sentence; empty until one is known. Asks when that is due.
  std::string about(const std::string& cluster, const Meta& pod, const Meta* claim, Time now);
  /// Forgets those that nobody asks for any more.
  void settle(Time now);

 private:
  struct Remark {
    std::string text;
    Time asked_at;
  };

  Link& link_;
  Writes::Wake wake_;
  std::map<std::string, Remark> by_pod_;  // by uid
};

}  // namespace esaas::kubernetes
