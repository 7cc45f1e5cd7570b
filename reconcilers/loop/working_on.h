#pragma once
// WorkingOn: for its lifetime the ports know which cluster the controller's thread works on (decision 0046). One
// thread.

#include <string>

#include "reconcilers/loop/ports.h"

namespace esaas::loop {

class WorkingOn {
 public:
  WorkingOn(Ports& ports, const std::string& cluster) : ports_(ports) { ports_.works_on(cluster); }
  ~WorkingOn() { ports_.works_on({}); }
  WorkingOn(const WorkingOn&) = delete;
  WorkingOn& operator=(const WorkingOn&) = delete;

 private:
  Ports& ports_;
};

}  // namespace esaas::loop
