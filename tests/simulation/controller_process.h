#pragma once
// ControllerProcess: the program around a controller that is alone, in virtual time: it recovers the state from the
// log, hosts the controller, and dies when it is told to. What survives its death is the log. One thread.

#include <functional>
#include <memory>
#include <string>

#include "core/events/event.pb.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/controllers.h"
#include "tests/simulation/faulty_log_writer.h"
#include "tests/simulation/hosted_controller.h"
#include "tests/store/memory_event_log.h"

namespace esaas::simulation {

class ControllerProcess final : public Controllers {
 public:
  ControllerProcess(Surroundings& around, store::MemoryEventLog& log, loop::OptionsOnMesos options, AppendHooks hooks);

  /// Recovers and begins. Precondition: it does not run.
  void start() override;
  void crash(const std::string& why, Duration down) override;
  [[nodiscard]] loop::ControllerOnMesos* controller() override { return hosted_ ? &hosted_->controller() : nullptr; }
  void input(const Input& input) override;
  void submit(const loop::Submission& submission, loop::Front::Answers answers) override;
  void set_writable(bool writable) override;
  [[nodiscard]] bool reaches_mesos() const override { return true; }

 private:
  void durable(const event::Event& event);
  state::FleetState recover();

  Surroundings& around_;
  test::SimulationClock& clock_;
  store::MemoryEventLog& log_;
  Ledger& ledger_;
  Journal& journal_;
  loop::OptionsOnMesos options_;
  AppendHooks hooks_;
  std::uint64_t epoch_ = 0;
  bool writable_ = true;
  std::string snapshot_;  // of the state as it was a while ago
  std::unique_ptr<store::LogWriter> writer_;
  std::unique_ptr<HostedController> hosted_;
};

}  // namespace esaas::simulation
