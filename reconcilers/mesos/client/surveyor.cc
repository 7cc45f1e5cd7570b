#include "reconcilers/mesos/client/surveyor.h"

#include <chrono>
#include <set>
#include <utility>
#include <vector>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/steady_timer.hpp>

#include "reconcilers/mesos/client/http_transport.h"
#include "reconcilers/mesos/protocol/agent_files.h"
#include "reconcilers/mesos/protocol/flags.h"
#include "reconcilers/runtime/http/date.h"

namespace esaas::mesos {
namespace {

namespace asio = boost::asio;
using std::chrono::milliseconds;

constexpr std::size_t kSurveyedAtOnce = 16;
constexpr std::size_t kSurveyWaitersMax = 64;
constexpr std::size_t kFlagBytesMax = std::size_t{1} << 20;
constexpr milliseconds kFlagsTimeout{3000};
/// While no master is known, as before a new installation's framework id is durable.
constexpr milliseconds kSurveyRetry{1000};
/// Both grow with the fleet, so that surveys take the same small share of the controller at any size.
constexpr milliseconds kSurveyPeriod{60'000};
constexpr milliseconds kSurveyPeriodPerAgent{100};
constexpr milliseconds kSurveyRestPerAgent{10};

struct SurveyedAgent {
  std::string id;
  std::string hostname;
  agent_files::Address address;
  Volumes volumes = Volumes::kNone;
};
using SurveyedAgents = std::vector<SurveyedAgent>;

SurveyedAgents agents_to_survey(const wire::master::Response::GetAgents& listed) {
  SurveyedAgents agents;
  for (const auto& agent : listed.agents()) {
    auto address = agent_files::address_of(agent.pid());
    if (!address || (!agent.active() && !agent.deactivated())) continue;
    agents.push_back(
        {agent.agent_info().id().value(), agent.agent_info().hostname(), std::move(*address), volumes_of(agent)});
  }
  return agents;
}

loop::AgentSetup setup_in(const Result<HttpAnswer>& answer, Volumes volumes, Time now) {
  if (!answer) return {.why_unknown = answer.error().detail};
  if (answer->status != 200)
    return {.why_unknown = "GET_FLAGS was answered with status " + std::to_string(answer->status)};
  agent_files::Response response;
  if (!response.ParseFromString(answer->text) || !response.has_get_flags())
    return {.why_unknown = "the answer to GET_FLAGS has no flags in it"};
  loop::AgentSetup setup = agent_setup(response.get_flags().flags(), volumes);
  if (const auto date = http_client::date_of(answer->date))
    setup.clock_ahead = *date - std::chrono::floor<std::chrono::seconds>(now);
  return setup;
}

}  // namespace

/// Outlives the Surveyor for as long as a coroutine holds it.
class Surveyor::Impl : public std::enable_shared_from_this<Surveyor::Impl> {
 public:
  Impl(asio::io_context& io, OperatorClient& master, OperatorClient::Leader leader, std::function<Time()> now,
       std::function<void(std::shared_ptr<const loop::Survey>)> publish)
      : io_(io),
        master_(master),
        leader_(std::move(leader)),
        now_(std::move(now)),
        publish_(std::move(publish)),
        timer_(io) {}

  void refresh(std::function<void()> done) {
    if (done && (std::chrono::steady_clock::now() < rests_until_ || waiting_.size() >= kSurveyWaitersMax))
      return done();
    if (done) waiting_.push_back(std::move(done));
    if (std::exchange(is_running_, true)) return;
    survey_ = {};
    wire::master::Call call;
    call.set_type(wire::master::Call::GET_FLAGS);
    master_.ask(std::move(call), [weak = weak_from_this()](const Result<wire::master::Response>& answer) {
      const auto self = weak.lock();
      if (self && answer && answer->has_get_flags()) self->survey_.master = master_setup(answer->get_flags().flags());
    });
    master_.ask_agents<SurveyedAgents>(&agents_to_survey, [weak = weak_from_this()](Result<SurveyedAgents> listed) {
      if (const auto self = weak.lock(); self && !self->has_ended_) self->ask_agents(std::move(listed));
    });
  }

  void end() {
    has_ended_ = true;
    timer_.cancel();
    for (const auto& transport : open_) transport->close();
  }

 private:
  void ask_agents(Result<SurveyedAgents> listed) {
    const auto access = leader_();
    if (!access || (!listed && listed.error().code == ErrorCode::kUnavailable)) return finish(kSurveyRetry);
    // A survey without agents says that their limits are unknown; none at all would look as if all were well.
    if (!listed && fleet_size_ > 0) return finish(kSurveyPeriod);
    unasked_ = std::move(listed).value_or(SurveyedAgents{});
    workers_ = kSurveyedAtOnce;
    for (std::size_t i = 0; i < kSurveyedAtOnce; ++i)
      asio::co_spawn(io_, work(shared_from_this(), *access), asio::detached);
  }

  static asio::awaitable<void> work(std::shared_ptr<Impl> self, MasterAccess access) {
    while (!self->has_ended_ && !self->unasked_.empty()) {
      const SurveyedAgent agent = std::move(self->unasked_.back());
      self->unasked_.pop_back();
      const Result<HttpAnswer> flags = co_await self->ask(agent_files::Call::GET_FLAGS, agent.address, access);
      loop::AgentSetup setup = setup_in(flags, agent.volumes, self->now_());
      setup.hostname = agent.hostname;
      if (setup.limits_cpu || setup.limits_memory) {
        const Result<HttpAnswer> tasks = co_await self->ask(agent_files::Call::GET_CONTAINERS, agent.address, access);
        // The embedded Mesos has no such call: its flags speak of its running tasks.
        if (agent_files::Response listed; tasks && tasks->status == 200 && listed.ParseFromString(tasks->text))
          add_unlimited_tasks(listed.get_containers(), setup);
      }
      self->survey_.agents[agent.id] = std::move(setup);
    }
    if (self->has_ended_ || --self->workers_ > 0) co_return;
    self->fleet_size_ = static_cast<milliseconds::rep>(self->survey_.agents.size());
    self->publish_(std::make_shared<const loop::Survey>(std::move(self->survey_)));
    self->finish(kSurveyPeriod);
  }

  asio::awaitable<Result<HttpAnswer>> ask(agent_files::Call::Type type, const agent_files::Address& address,
                                          const MasterAccess& access) {
    const auto transport = std::make_shared<HttpTransport>(io_, access.tls);
    open_.insert(transport);
    asio::steady_timer deadline(io_, kFlagsTimeout);
    deadline.async_wait([transport](const boost::system::error_code& cancelled) {
      if (!cancelled) transport->close();
    });
    agent_files::Call call;
    call.set_type(type);
    HttpRequest request = make_request(address.path, call.SerializeAsString(), access.credentials);
    const Result<void> opened = co_await transport->open(address.endpoint);
    Result<HttpAnswer> answer =
        fail(ErrorCode::kUnavailable, "it cannot be reached at " + address.endpoint.to_string());
    if (opened) answer = co_await transport->exchange_whole(std::move(request), kFlagBytesMax);
    open_.erase(transport);
    co_return answer;
  }

  void finish(milliseconds pause) {
    is_running_ = false;
    rests_until_ = std::chrono::steady_clock::now() + kSurveyRestPerAgent * fleet_size_;
    timer_.expires_after(pause + kSurveyPeriodPerAgent * fleet_size_);
    timer_.async_wait([weak = weak_from_this()](const boost::system::error_code& cancelled) {
      if (const auto self = weak.lock(); self && !cancelled && !self->has_ended_) self->refresh(nullptr);
    });
    for (const auto& done : std::exchange(waiting_, {})) done();
  }

  asio::io_context& io_;
  OperatorClient& master_;
  OperatorClient::Leader leader_;
  std::function<Time()> now_;
  std::function<void(std::shared_ptr<const loop::Survey>)> publish_;
  asio::steady_timer timer_;
  std::chrono::steady_clock::time_point rests_until_;
  std::vector<std::function<void()>> waiting_;
  SurveyedAgents unasked_;
  std::set<std::shared_ptr<HttpTransport>> open_;
  loop::Survey survey_;
  std::size_t workers_ = 0;
  milliseconds::rep fleet_size_ = 0;
  bool is_running_ = false;
  bool has_ended_ = false;
};

Surveyor::Surveyor(asio::io_context& io, OperatorClient& master, OperatorClient::Leader leader,
                   std::function<Time()> now, std::function<void(std::shared_ptr<const loop::Survey>)> publish)
    : impl_(std::make_shared<Impl>(io, master, std::move(leader), std::move(now), std::move(publish))) {}

Surveyor::~Surveyor() { impl_->end(); }

void Surveyor::refresh(std::function<void()> done) { impl_->refresh(std::move(done)); }

}  // namespace esaas::mesos
