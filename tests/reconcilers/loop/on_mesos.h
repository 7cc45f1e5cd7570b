#pragma once
// A controller whose platform is the Mesos scheduler, for tests that play the master.

#include <memory>

#include "reconcilers/loop/controller.h"
#include "reconcilers/loop/platforms.h"
#include "reconcilers/mesos/scheduler/scheduler.h"

namespace esaas::loop {

struct OptionsOnMesos : ControllerOptions, mesos::SchedulerOptions {};

class ControllerOnMesos : public Controller {
 public:
  /// `ports` are also the link to Mesos. `others` are the platforms beside it.
  template <typename PortsAndLink>
  ControllerOnMesos(const OptionsOnMesos& options, state::FleetState state, const store::EventLog& log,
                    store::LogWriter& writer, PublishedState& published, PortsAndLink& ports,
                    PlatformMakers others = {})
      : Controller(options, std::move(state), log, writer, published, ports, [&](const PlatformContext& context) {
          others.emplace(model::kMesos, [&](const PlatformContext& own) {
            return std::make_unique<mesos::Scheduler>(own, options, ports);
          });
          return std::make_unique<Platforms>(context, others);
        }) {}

  [[nodiscard]] mesos::Scheduler& mesos() {
    return static_cast<mesos::Scheduler&>(*static_cast<Platforms&>(platform()).find(model::kMesos));
  }
  [[nodiscard]] bool mesos_connected() const { return platform().status().connected; }
};

}  // namespace esaas::loop
