#pragma once
// HostedController: one life or term of a controller in virtual time. It stands where ControllerHost stands in the
// program: it runs turns when something came in or is due, and carries effects to the links. One thread; destroy it at
// any time but within one of its own steps.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/events/event.pb.h"
#include "reconcilers/kubernetes/config.h"
#include "tests/api/fake_secrets.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/controllers.h"
#include "tests/simulation/journal.h"
#include "tests/simulation/ledger.h"
#include "tests/simulation/scope.h"

namespace esaas::simulation {

class ApiLink;
class CopyLink;
class ElasticsearchLink;
class MesosLink;
class ModelKubernetes;
class ProxyLink;

/// What every controller of an installation works with. It outlives them.
struct Surroundings {
  test::SimulationClock& clock;
  Ledger& ledger;
  Journal& journal;
  MesosLink* mesos = nullptr;
  ElasticsearchLink* elasticsearch = nullptr;
  ProxyLink* proxies = nullptr;
  std::function<Result<std::string>(const std::string& task_id)> read_log;
  api::FakeSecrets secrets = {};
  CopyLink* copies = nullptr;  ///< null: nobody asks for a copy
  /// From a controller's next start on, in place of those of its options.
  std::optional<Duration> certificate_lifetime = {};
  std::optional<state::Isolation> isolation = {};
  std::function<Result<void>(const loop::CompanionAddress&)> probe = [](const auto&) { return Result<void>(); };
  ModelKubernetes* kubernetes = nullptr;  ///< null: Mesos is the only platform
  esaas::kubernetes::Options kubernetes_options = {};
  model::Platforms platforms = {};
  std::function<void(const std::string& task_id)> check_kill = {};  ///< of effect_checks.h

  /// The connections of the controller that had the links are no more.
  void hang_up() const;
};

class HostedController final : public loop::Ports, public mesos::Link {
 public:
  struct Hooks {
    std::function<void(const Error&)> fatal;               ///< in a step of its own
    std::function<bool()> may_act = [] { return true; };   ///< asked where ControllerHost asks
    std::function<bool()> goes_out = [] { return true; };  ///< told of each effect; false: it gets nowhere
    ModelThread* thread = nullptr;
  };

  /// `state` is the fold of all of `log`. The references outlive it.
  HostedController(Surroundings& around, loop::OptionsOnMesos options, state::FleetState state,
                   const store::EventLog& log, store::LogWriter& writer, Hooks hooks);
  ~HostedController() override;

  void start(bool writable);
  void input(const Controllers::Input& input);
  [[nodiscard]] loop::ControllerOnMesos& controller() { return controller_; }

  // ---- mesos::Link and loop::Ports ----
  void subscribe(const std::string& framework_id, const std::vector<std::string>& roles) override;
  void confirm_framework_id() override;
  void send(mesos::wire::scheduler::Call call) override;
  void set_roles(const std::vector<std::string>& roles) override;
  void ask_agents() override;
  void update_quota(const std::string& tenant, std::uint64_t seq,
                    const mesos::wire::quota::QuotaConfig& config) override;
  void ask_quotas() override;
  void read_failure(loop::FailedTask task) override;
  void elasticsearch_observe(loop::ClusterAddress address, reconcile::Questions questions) override;
  void elasticsearch_put(loop::ClusterAddress address, event::Event intent) override;
  void elasticsearch_request(loop::ClusterAddress address, event::Event intent) override;
  void proxy_follow(loop::CompanionAddress address, model::ProxyAccess access, event::Event intent) override;
  void add_companion_secrets(const model::LaunchInputs& inputs, model::LaunchSpec& launch) override;
  void companion_probe(loop::CompanionAddress address, model::HealthCheck check) override;
  void add_credentials(const std::string& keys, const model::Place& place, model::LaunchSpec& launch) override;
  void copy_start(loop::CopyJob job) override;
  void copy_stop(const std::string& follower) override;
  void digest_sign(event::DigestSigned asked) override;
  void post(std::function<void()> function) override;
  void fatal(const Error& error) override;
  void note(std::string_view what, std::vector<std::pair<std::string_view, std::string>> fields) override;

 private:
  bool may_act();
  bool goes_out();
  loop::PlatformMakers other_platforms();
  void step(const Controllers::Input& input);
  void input_after(Duration delay, Controllers::Input input);
  void turn_soon();
  void turn();
  void check_snapshot();

  Surroundings& around_;
  test::SimulationClock& clock_;
  const store::EventLog& log_;
  const Hooks hooks_;
  const Duration certificate_lifetime_;
  const Scope scope_;
  bool is_over_ = false;
  bool turn_due_ = false;
  std::uint64_t checked_seq_ = 0;
  std::optional<test::SimulationClock::Ticket> alarm_;
  loop::PublishedState published_;
  std::unique_ptr<ApiLink> api_link_;
  loop::ControllerOnMesos controller_;
};

}  // namespace esaas::simulation
