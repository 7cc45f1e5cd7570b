#pragma once
// ApiLink: the connections of one controller to the model's API server. A request that is on its way arrives even if
// the controller ends. Each watch keeps its own order, and none waits for another. One thread.

#include <memory>

#include "tests/simulation/kubernetes/model_kubernetes.h"
#include "tests/simulation/scope.h"

namespace esaas::simulation {

class ApiLink final : public kubernetes::Link {
 public:
  struct Host {
    std::function<bool()> goes_out;
    std::function<void(const std::function<void()>&)> step;  ///< runs it as an input of the controller
  };

  /// The references outlive it.
  ApiLink(test::SimulationClock& clock, const Scope& scope, ModelKubernetes& model, Host host)
      : clock_(clock), scope_(scope), model_(model), host_(std::move(host)) {}

  void send(kubernetes::Call call, Answer answer) override;
  void watch(std::string target, Reader reader, Answer ended) override;

 private:
  struct Stream {
    Reader reader;
    Answer ended;
    std::uint64_t epoch = 0;
    Time ends_at;
    Time last_arrival = {};
    bool is_open = true;     ///< at the server's end
    bool has_ended = false;  ///< at the controller's
  };

  Duration delay();
  void deliver(Stream& stream, std::function<void()> function);
  void pass_on(const std::shared_ptr<Stream>& stream, const std::string& piece);
  void look_after(const std::shared_ptr<Stream>& stream);

  test::SimulationClock& clock_;
  const Scope& scope_;
  ModelKubernetes& model_;
  const Host host_;
  const std::shared_ptr<bool> life_ = std::make_shared<bool>();
};

}  // namespace esaas::simulation
