#include "reconcilers/mesos/client/connection.h"

#include <utility>

#include "reconcilers/mesos/client/client.h"
#include "reconcilers/mesos/client/operator_client.h"
#include "reconcilers/mesos/client/sandbox_reader.h"
#include "reconcilers/mesos/client/surveyor.h"
#include "reconcilers/mesos/protocol/resources.h"
#include "reconcilers/mesos/scheduler/scheduler.h"

namespace esaas::mesos {

using loop::Severity;

class Connection::Impl final : public Link, public Client::Handler {
 public:
  Impl(boost::asio::io_context& io, ClientConfig config, FrameworkSpec framework, Host host)
      : io_(io), config_(std::move(config)), framework_(std::move(framework)), host_(std::move(host)) {}

  // ---- Link ----

  void subscribe(const std::string& framework_id, const std::vector<std::string>& roles) override {
    framework_.id = framework_id;
    framework_.roles = roles;
    if (config_.masters.empty() && !config_.zookeeper) {
      host_.note(Severity::kWarning, "no_mesos_master", {});
      return;
    }
    config_.refuses_beside_live_tasks = true;
    config_.takes_over = !framework_id.empty() && context_->journal.state().head.framework_id().empty();
    client_.emplace(io_, config_, *this);
    client_->start(framework_info(framework_));
  }

  void confirm_framework_id() override {
    if (client_) client_->confirm_framework_id_durable();
  }

  void send(wire::scheduler::Call call) override {
    if (client_ && client_->ready() && host_.may_act()) client_->send(std::move(call));
  }

  void set_roles(const std::vector<std::string>& roles) override {
    framework_.roles = roles;
    if (client_ && host_.may_act()) client_->update_framework_info(framework_info(framework_));
  }

  /// One after the other: what the agents have is read with the roles that are shown.
  void ask_agents() override {
    if (!host_.may_act()) return;
    operator_.ask_roles([this](const Result<std::set<std::string, std::less<>>>& roles) {
      if (!roles) host_.note(Severity::kWarning, "mesos_roles_not_shown", {{"why", roles.error().detail}});
      scheduler_->audit().roles_shown(roles.value_or(std::set<std::string, std::less<>>{}));
    });
    operator_.ask_agents<AgentBooks>(scheduler_->audit().reader(), [this](Result<AgentBooks> books) {
      scheduler_->audit().answered(std::move(books), host_.now());
      host_.turn_soon();
    });
  }

  void update_quota(const std::string& tenant, std::uint64_t seq, const wire::quota::QuotaConfig& config) override {
    if (!host_.may_act()) return;
    operator_.update_quota(config, [this, tenant, seq](const Result<void>& outcome) {
      scheduler_->quotas().answered(tenant, seq, outcome, host_.now());
      host_.turn_soon();
    });
  }

  void ask_quotas() override {
    if (!host_.may_act()) return;
    operator_.ask_quota([this](const Result<wire::master::Response::GetQuota>& quotas) {
      scheduler_->quotas().told(quotas, host_.now());
      host_.turn_soon();
    });
  }

  // ---- Client::Handler ----

  void subscribed(const Client::Event::Subscribed& event, bool confirmation_needed) override {
    host_.note(Severity::kInfo, "mesos_subscribed", {{"framework_id", event.framework_id().value()}});
    framework_.id = event.framework_id().value();
    scheduler_->subscribed(event, confirmation_needed, host_.now());
    context_->failures.explain_recent(host_.now());
    surveyor_.refresh(nullptr);
    host_.turn_soon();
  }
  void event(const Client::Event& event) override {
    scheduler_->take(event, host_.now());
    host_.turn_soon();
  }
  void event_skipped(const std::string& why) override {
    host_.note(Severity::kWarning, "mesos_event_skipped", {{"why", why}});
  }
  void disconnected(const std::string& why) override {
    host_.note(Severity::kWarning, "mesos_disconnected", {{"why", why}});
    scheduler_->disconnected();
    host_.turn_soon();
  }
  void stopped(StopReason reason, const std::string& why) override {
    if (reason == StopReason::kRequested) {
      scheduler_->disconnected();
      return;
    }
    const bool for_good = reason == StopReason::kFrameworkRemoved;
    scheduler_->stopped(for_good, std::string(name_of(reason)) + ": " + why, host_.now());
    host_.turn_soon();
  }
  void roles_refused(const std::map<std::string, std::string>& why_by_role) override {
    for (const auto& [role, why] : why_by_role) {
      host_.note(Severity::kWarning, "mesos_role_refused", {{"role", role}, {"why", why}});
    }
    scheduler_->offers().refuse({why_by_role.begin(), why_by_role.end()}, host_.now());
    host_.turn_soon();
  }
  void call_failed(const Client::Call& call, const Error& error) override {
    host_.note(Severity::kWarning, "mesos_call_failed",
               {{"call", wire::scheduler::Call::Type_Name(call.type())}, {"why", error.detail}});
  }

  void master_note(const std::string& text) override {
    host_.note(Severity::kInfo, "mesos_master", {{"what", text}});
    host_.turn_soon();
  }

 private:
  friend Connection;

  boost::asio::io_context& io_;
  ClientConfig config_;
  FrameworkSpec framework_;
  const Host host_;
  std::optional<loop::PlatformContext> context_;
  Scheduler* scheduler_ = nullptr;  // the controller owns it
  std::optional<Client> client_;
  OperatorClient::Leader leading_master_ = [this] { return client_ ? client_->leading_master() : std::nullopt; };
  OperatorClient operator_{io_, leading_master_};
  SandboxReader sandboxes_{io_, operator_, leading_master_};
  Surveyor surveyor_{io_, operator_, leading_master_, host_.now, host_.publish_survey};
};

Connection::Connection(boost::asio::io_context& io, ClientConfig client, FrameworkSpec framework, Host host)
    : impl_(std::make_unique<Impl>(io, std::move(client), std::move(framework), std::move(host))) {}

Connection::~Connection() = default;

loop::MakePlatform Connection::platform(SchedulerOptions options) {
  return [impl = impl_.get(), options = std::move(options)](const loop::PlatformContext& context) {
    auto scheduler = std::make_unique<Scheduler>(context, options, *impl);
    impl->context_.emplace(context);
    impl->scheduler_ = scheduler.get();
    return scheduler;
  };
}

void Connection::stop() {
  if (impl_->client_) impl_->client_->stop();
}

void Connection::read_log(const loop::TaskOnAgent& task, std::function<void(Result<loop::TaskLog>)> answer) {
  impl_->sandboxes_.read({.framework_id = impl_->framework_.id, .agent_id = task.agent_id, .task_id = task.task_id},
                         [answer = std::move(answer)](const Result<SandboxLog>& log) {
                           if (!log) return answer(std::unexpected(log.error()));
                           answer(loop::TaskLog{.out = log->out, .err = log->err});
                         });
}

void Connection::refresh_survey(std::function<void()> done) { impl_->surveyor_.refresh(std::move(done)); }

std::string_view Connection::problem() const {
  return impl_->client_ ? name_of(impl_->client_->problem()) : "not_started";
}

std::optional<Endpoint> Connection::master() const {
  const auto access = impl_->leading_master_();
  return access ? std::optional(access->master) : std::nullopt;
}

}  // namespace esaas::mesos
