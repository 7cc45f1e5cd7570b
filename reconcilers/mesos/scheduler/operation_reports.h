#pragma once
// OperationReports: what Mesos says of operations on reservations and volumes: logged when it is the last word,
// acknowledged when it is durable. One thread.

#include <functional>
#include <map>
#include <string>

#include "core/base/time.h"
#include "core/model/ids.h"
#include "reconcilers/mesos/scheduler/mesos_questions.h"
#include "reconcilers/mesos/scheduler/part.h"
#include "reconcilers/mesos/scheduler/reserved_places.h"
#include "reconcilers/mesos/wire/mesos.pb.h"

namespace esaas::mesos {

class OperationReports : Part {
 public:
  OperationReports(const Part& shared, MesosQuestions& questions, ReservedPlaces& places)
      : Part(shared), questions_(questions), places_(places) {}

  void take(const wire::OperationStatus& status, Time now);
  void disconnected() { unknown_.clear(); }

 private:
  void take_of_place(const std::string& cluster_name, const state::Node& node, const wire::OperationStatus& status,
                     Time now);
  void take_of_orphan(const model::ParsedId& id, const wire::OperationStatus& status, Time now);
  bool is_unknown_for_now(const wire::OperationStatus& status, Time now);

  MesosQuestions& questions_;
  ReservedPlaces& places_;
  std::map<std::string, Time, std::less<>> unknown_;  // operations, since when the master does not know them
};

}  // namespace esaas::mesos
