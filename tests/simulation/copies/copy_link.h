#pragma once
// CopyLink: stands where CopyRunner stands in the program. Each job runs the real copier on a fiber, and each of its
// requests takes virtual time, so clients, faults and the controller act in the middle of a pass. A request or its
// answer may be lost, and an answer may be slow. One thread.

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>

#include "reconcilers/runtime/copy/copier.h"
#include "tests/simulation/controllers.h"
#include "tests/simulation/copies/fiber.h"
#include "tests/support/prng.h"
#include "tests/support/simulation_clock.h"

namespace esaas::simulation {

class CopyLink {
 public:
  /// Asks the nodes in turn; an error when none answers.
  using Send = std::function<Result<es::RequestAnswer>(const loop::ClusterAddress&, const std::string& method,
                                                       const std::string& target, const std::string& body)>;

  CopyLink(test::SimulationClock& clock, test::Prng prng, Controllers& process, Send send)
      : clock_(clock), prng_(prng), process_(process), send_(std::move(send)) {}
  /// Ends the jobs. The clock must not run afterwards.
  ~CopyLink();

  void start(loop::CopyJob job);
  void stop(const std::string& follower);
  /// Jobs send no further request, their results are nobody's, and what the copiers have learnt is forgotten.
  void process_ended();
  void set_rough(bool rough) { rough_ = rough; }

 private:
  struct Link {
    bool is_stopped = false;
    copy::Copier copier;
  };
  struct Worker {
    Fiber fiber;
    std::shared_ptr<Link> link;
    std::uint64_t life = 0;
  };

  void run(Worker& worker, const loop::CopyJob& job);
  void sleep(Worker& worker, Duration duration);
  [[nodiscard]] bool is_stopped(const Worker& worker) const { return worker.life != life_ || worker.link->is_stopped; }
  copy::Side side_of(Worker& worker, const loop::ClusterAddress& address);
  Result<es::RequestAnswer> request(Worker& worker, const loop::ClusterAddress& address, const std::string& method,
                                    const std::string& target, const std::string& body);
  Result<gate::Permit> permit(Worker& worker, const std::string& follower, const loop::IndexDrop& drop);
  void tell(const Worker& worker, Controllers::Input input);

  test::SimulationClock& clock_;
  test::Prng prng_;
  Controllers& process_;
  Send send_;
  std::map<std::string, std::shared_ptr<Link>> links_;  // by follower
  std::list<Worker> workers_;
  std::uint64_t life_ = 0;  // goes up with each end of the controller's process
  bool rough_ = false;
};

}  // namespace esaas::simulation
