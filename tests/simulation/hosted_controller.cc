#include "tests/simulation/hosted_controller.h"

#include <fmt/format.h>

#include "core/state/fleet_codec.h"
#include "reconcilers/companions/values.h"
#include "reconcilers/engines/rest/security.h"
#include "reconcilers/kubernetes/platform/pod_platform.h"
#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/copies/copy_link.h"
#include "tests/simulation/elasticsearch_link.h"
#include "tests/simulation/kubernetes/api_link.h"
#include "tests/simulation/mesos_link.h"
#include "tests/simulation/proxy_link.h"

namespace esaas::simulation {
namespace {

loop::OptionsOnMesos as_configured(loop::OptionsOnMesos options, const Surroundings& around) {
  if (around.certificate_lifetime) options.settings.certificate_lifetime = *around.certificate_lifetime;
  if (around.isolation) options.settings.isolation = *around.isolation;
  options.settings.platforms = around.platforms;
  return options;
}

void add_variable(model::LaunchSpec& launch, const char* name, const std::string& value) {
  if (value.empty()) return;
  model::EnvironmentVariable& variable = *launch.add_environment();
  variable.set_name(name);
  variable.set_value(value);
}

}  // namespace

void Surroundings::hang_up() const {
  mesos->process_ended();
  elasticsearch->process_ended();
  proxies->process_ended();
  if (copies != nullptr) copies->process_ended();
}

HostedController::HostedController(Surroundings& around, loop::OptionsOnMesos options, state::FleetState state,
                                   const store::EventLog& log, store::LogWriter& writer, Hooks hooks)
    : around_(around),
      clock_(around.clock),
      log_(log),
      hooks_(std::move(hooks)),
      certificate_lifetime_(around.certificate_lifetime.value_or(options.settings.certificate_lifetime)),
      scope_(clock_, hooks_.thread),
      controller_(as_configured(std::move(options), around), std::move(state), log, writer, published_, *this,
                  other_platforms()) {}

loop::PlatformMakers HostedController::other_platforms() {
  if (around_.kubernetes == nullptr) return {};
  const auto as_input = [this](const std::function<void()>& function) {
    step([&](loop::ControllerOnMesos&) { function(); });
  };
  api_link_ = std::make_unique<ApiLink>(clock_, scope_, *around_.kubernetes,
                                        ApiLink::Host{[this] { return goes_out(); }, as_input});
  const auto make = [this](const loop::PlatformContext& context) {
    return std::make_unique<kubernetes::PodPlatform>(context, around_.kubernetes_options, *api_link_);
  };
  return {{around_.kubernetes_options.name, make}};
}

HostedController::~HostedController() {
  if (alarm_) clock_.cancel(*alarm_);
}

void HostedController::start(bool writable) {
  controller_.set_writable(writable);
  controller_.start(clock_.now());
  turn_soon();
}

bool HostedController::may_act() {
  is_over_ = is_over_ || !hooks_.may_act();
  return !is_over_;
}

bool HostedController::goes_out() { return may_act() && hooks_.goes_out(); }

void HostedController::input(const Controllers::Input& input) {
  if (hooks_.thread == nullptr || !hooks_.thread->is_paused()) return step(input);
  // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): it misses the destructor of std::function
  scope_.bind([this, input] { step(input); })();
}

/// The host asks before it waits for a step and not after, so the first step after a pause runs unasked.
void HostedController::step(const Controllers::Input& input) {
  if (is_over_) return;
  input(controller_);
  if (may_act()) turn_soon();
}

void HostedController::input_after(Duration delay, Controllers::Input input) {
  scope_.after(delay, [this, input = std::move(input)] { step(input); });
}

void HostedController::turn_soon() {
  if (!std::exchange(turn_due_, true)) scope_.after(Duration{0}, [this] { turn(); });
}

void HostedController::turn() {
  turn_due_ = false;
  if (!may_act()) return;
  const std::optional<Time> next = controller_.turn(clock_.now());
  check_snapshot();
  if (alarm_) clock_.cancel(*alarm_);
  alarm_.reset();
  if (next) alarm_ = scope_.after(*next - clock_.now(), [this] { turn_soon(); });
}

/// Snapshots are made of the published objects, so one that an event changed unnoticed would be stored wrongly.
void HostedController::check_snapshot() {
  constexpr std::uint64_t kEvery = 16;
  const std::uint64_t seq = controller_.state().seq();
  if (seq < checked_seq_ + kEvery) return;
  checked_seq_ = seq;
  controller_.picture_when_durable([this, seq, bytes = state::encode(controller_.state())](const loop::Picture& whole) {
    if (whole.seq == seq && state::encode(*whole.head, whole.clusters, whole.operations) != bytes)
      around_.journal.violate(fmt::format("the published objects are not the state at event {}", seq));
  });
}

void HostedController::subscribe(const std::string& framework_id, const std::vector<std::string>& roles) {
  if (goes_out()) around_.mesos->start(framework_id, roles);
}
void HostedController::confirm_framework_id() {
  if (goes_out()) around_.mesos->confirm();
}
void HostedController::send(mesos::wire::scheduler::Call call) {
  if (goes_out()) around_.mesos->send(std::move(call));
}
void HostedController::set_roles(const std::vector<std::string>& roles) {
  if (goes_out()) around_.mesos->set_roles(roles);
}

void HostedController::ask_agents() {
  if (goes_out()) around_.mesos->ask_agents();
}
void HostedController::update_quota(const std::string& tenant, std::uint64_t seq,
                                    const mesos::wire::quota::QuotaConfig& config) {
  if (goes_out()) around_.mesos->update_quota(tenant, seq, config);
}
void HostedController::ask_quotas() {
  if (goes_out()) around_.mesos->ask_quotas();
}

void HostedController::read_failure(loop::FailedTask task) {
  input_after(std::chrono::milliseconds{5}, [this, task = std::move(task)](loop::ControllerOnMesos& controller) {
    controller.failures().read(task, around_.read_log(task.task_id), clock_.now());
  });
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): it misses the destructor of std::function

void HostedController::elasticsearch_observe(loop::ClusterAddress address, reconcile::Questions questions) {
  if (goes_out()) around_.elasticsearch->observe(std::move(address), std::move(questions));
}

void HostedController::elasticsearch_put(loop::ClusterAddress address, event::Event intent) {
  if (!around_.ledger.setting_intended(intent)) {
    around_.journal.violate("a setting is sent before its intent is durable");
  }
  if (goes_out()) around_.elasticsearch->put(std::move(address), std::move(intent));
}

void HostedController::elasticsearch_request(loop::ClusterAddress address, event::Event intent) {
  if (intent.seq() == 0 || intent.seq() > log_.last_seq()) {
    around_.journal.violate("a request is sent before its intent is durable");
  }
  if (goes_out()) around_.elasticsearch->request(std::move(address), std::move(intent));
}

void HostedController::proxy_follow(loop::CompanionAddress address, model::ProxyAccess, event::Event intent) {
  if (intent.seq() > log_.last_seq()) around_.journal.violate("a proxy is told before the intent is durable");
  if (goes_out()) around_.proxies->follow(std::move(address), std::move(intent));
}

void HostedController::companion_probe(loop::CompanionAddress address, model::HealthCheck) {
  input_after(std::chrono::milliseconds{5}, [this, address = std::move(address)](loop::ControllerOnMesos& controller) {
    controller.companions().probed(address.cluster, address.node, around_.probe(address), clock_.now());
  });
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): it misses the destructor of std::function

void HostedController::add_companion_secrets(const model::LaunchInputs& inputs, model::LaunchSpec& launch) {
  add_variable(launch, companion::kCaVariable, inputs.upstream().keys());
  add_variable(launch, companion::kPasswordVariable, inputs.upstream().user());
}

void HostedController::add_credentials(const std::string& keys, const model::Place&, model::LaunchSpec& launch) {
  add_variable(launch, es::kAuthorityVariable, keys);
  add_variable(launch, es::kCertificateVariable, std::to_string(to_us(clock_.now() + certificate_lifetime_)));
}

void HostedController::copy_start(loop::CopyJob job) {
  if (around_.copies != nullptr && goes_out()) around_.copies->start(std::move(job));
}

void HostedController::copy_stop(const std::string& follower) {
  if (around_.copies != nullptr && goes_out()) around_.copies->stop(follower);
}

void HostedController::digest_sign(event::DigestSigned asked) {
  input_after(std::chrono::milliseconds{20}, [this, asked = std::move(asked)](loop::ControllerOnMesos& controller) {
    controller.digests().answered(store::sign_digest(log_, around_.secrets, asked), clock_.now());
  });
}

void HostedController::post(std::function<void()> function) {
  scope_.after(Duration{0}, [this, function = std::move(function)] {
    if (!may_act()) return;
    function();
    turn_soon();
  });
}

void HostedController::fatal(const Error& error) {
  scope_.after(Duration{0}, [fatal = hooks_.fatal, error] { fatal(error); });
}

void HostedController::note(std::string_view what, std::vector<std::pair<std::string_view, std::string>> fields) {
  if (!around_.journal.verbose()) return;
  std::string text(what);
  for (const auto& [name, value] : fields) text += fmt::format(" {}={}", name, value);
  around_.journal.note(std::move(text));
}

}  // namespace esaas::simulation
