#include "reconcilers/runtime/ha/membership.h"

#include <sodium/randombytes.h>

#include <algorithm>
#include <set>
#include <utility>

#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/http/fetch.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/os/worker.h"

namespace esaas::ha {
namespace {

namespace asio = boost::asio;
using Role = ControllerView::Role;

constexpr std::chrono::milliseconds kElectionWait{50};
/// The heir before this one may be in the middle of its claim.
constexpr Duration kHeirSettles = std::chrono::seconds{1};
/// After so long there is no heir. Brokers that have just started take seconds to choose one, and to serve its claim.
constexpr Duration kWithoutHeir = std::chrono::seconds{10};
constexpr std::chrono::seconds kProbeTimeout{1};
constexpr std::chrono::seconds kAnnounceTimeout{1};
/// A difference stays in the presence for so long, and the leader logs it once. So many at a time bound the events.
constexpr Duration kDifferenceShown = std::chrono::seconds{10};
constexpr std::size_t kDifferencesShownMax = 16;
constexpr std::size_t kUsesAtOnce = 64;

/// A probe answers why it failed; empty: it succeeded.
using Probe = asio::awaitable<std::string>;

Probe ask_health(PeerLink& link, std::string url) {
  const auto connection = co_await link.connect(std::move(url), kafka::within(kProbeTimeout));
  if (!connection) co_return connection.error().why;
  http_client::Request request{.target = "/healthz"};
  const auto answer = co_await (*connection)->exchange(std::move(request), 4'096);
  if (!answer) co_return answer.error().why;
  co_return answer->head.status == 200 ? std::string() : "/healthz answers " + std::to_string(answer->head.status);
}

/// The subscription would notice a silent network only after five heartbeats, 75 s.
Probe connect_to(asio::io_context& io, http_client::Peer master) {
  http_client::Connection connection(io);
  connection.set_deadline(kafka::within(kProbeTimeout));
  const auto opened = co_await connection.open(std::move(master));
  co_return opened ? std::string() : opened.error().why;
}

ControllerView view_of(const store::topic::Presence& presence, Role role, std::uint64_t leading) {
  ControllerView view{.name = presence.controller(),
                      .url = presence.url(),
                      .version = presence.version(),
                      .role = role,
                      .seq = presence.seq()};
  if (role == Role::kGone) return view;
  if (presence.has_lag_us()) view.lag = Duration{presence.lag_us()};
  view.problem = presence.problem();
  view.is_halted = presence.is_halted();
  view.reaches_leader = role == Role::kLeader || (leading != 0 && presence.reaches() == leading);
  view.mesos_connected = presence.mesos_connected();
  view.plan_differences = presence.plan_differences();
  return view;
}

}  // namespace

Membership::Membership(const HaConfig& config, std::string version, SharedTopic& shared, PeerLink& link)
    : config_(config),
      version_(std::move(version)),
      process_(randombytes_random()),
      shared_(shared),
      link_(link),
      started_at_(steady_now()) {}

Result<void> Membership::start() {
  ESAAS_TRY(auto election, kafka::Election::open(config_.kafka, config_.topic, config_.topic, config_.session_timeout));
  elector_ = store::start_thread("ha-election", [this, election = std::move(election)](const std::stop_token& stop) {
    take_part(stop, *election);
  });
  announcer_ = store::start_thread("ha-presence", [this](const std::stop_token& stop) { announce(stop); });
  return {};
}

void Membership::set(Standing standing) {
  const std::lock_guard lock(mutex_);
  if (!standing.problem.empty() && standing.problem != standing_.problem) {
    log::info("cannot_lead", {{"why", standing.problem}});
  }
  if (!standing.mesos || !standing_.mesos) reaches_mesos_ = standing.mesos.has_value();  // it has just subscribed
  standing_ = std::move(standing);
}

void Membership::offer(std::optional<store::topic::Copy> copy) {
  const std::lock_guard lock(mutex_);
  copy_ = std::move(copy);
}

void Membership::remember(std::vector<std::string> controllers) {
  const std::lock_guard lock(mutex_);
  remembered_ = std::move(controllers);
}

std::vector<std::string> Membership::known() const {
  std::set<std::string> names;
  shared_.with([&](const loop::Succession& others) {
    for (const auto& [name, member] : others.members()) names.insert(name);
  });
  const std::lock_guard lock(mutex_);
  if (steady_now() - started_at_ < loop::kMemberRemembered) names.insert(remembered_.begin(), remembered_.end());
  names.erase(config_.name);
  return {names.begin(), names.end()};
}

void Membership::take_part(const std::stop_token& stop, kafka::Election& election) {
  std::string refusal;
  while (!stop.stop_requested()) {
    std::unique_lock lock(mutex_);
    // An heir that does not hear Kafka would never claim, and would keep the others from it.
    const bool hears = steady_now() - shared_.heard_at() < loop::kPresenceLasts;
    const bool stands = hears && standing_.generation == 0 && standing_.problem.empty() && !standing_.abstains;
    lock.unlock();
    const Result<bool> chosen = election.poll(stands, kElectionWait);
    if (chosen && *chosen != (heir_since_.load() != Time::max())) {
      heir_since_ = *chosen ? steady_now() : Time::max();
      if (*chosen) log::info("elected_heir");
    }
    if (!chosen && std::exchange(refusal, chosen.error().detail) != chosen.error().detail) {
      log::warning("election_refused", {{"why", refusal}});
    }
  }
}

void Membership::announce(const std::stop_token& stop) {
  for (bool has_namesake = false; !stop.stop_requested();) {
    const kafka::Deadline next = kafka::within(loop::kPresenceEvery);
    probe();
    const bool meets_namesake = shared_.with([&](const loop::Succession& others) {
      const auto own = others.members().find(config_.name);
      return own != others.members().end() && own->second.presence.process() != process_;
    });
    if (meets_namesake && !std::exchange(has_namesake, true))
      log::error("two_controllers_have_one_name", {{"name", config_.name}});
    const Time now = steady_now();
    std::vector<store::topic::Shared> messages(1);
    *messages.front().mutable_presence() = presence();
    {
      const std::lock_guard lock(mutex_);
      for (auto& [key, use] : std::exchange(uses_, {})) *messages.emplace_back().mutable_token_use() = std::move(use);
      std::erase_if(untold_, [&](const auto& shown) { return now - shown.first > kDifferenceShown; });
      for (const auto& [since, difference] : untold_) *messages.front().mutable_presence()->add_untold() = difference;
    }
    if (shared_.write(messages, kafka::within(kAnnounceTimeout))) {
      shared_.with_reading([&](loop::SharedReading& reading) { reading.note_heard(now); });
    }
    store::rest(stop, next - std::chrono::steady_clock::now());
  }
}

void Membership::probe() {
  std::unique_lock lock(mutex_);
  const Standing standing = standing_;
  lock.unlock();
  asio::io_context io;
  const std::uint64_t leading = leading_generation();
  const auto other = standing.generation == 0 ? leader() : std::nullopt;
  const std::string failure = other ? http_client::wait_for(io, ask_health(link_, other->url)) : "";
  // From the second in a row: a new leader's port takes a moment.
  failed_probes_ = failure.empty() ? 0 : failed_probes_ + 1;
  if (other && failed_probes_ == 2) log::warning("leader_not_reached", {{"url", other->url}, {"why", failure}});
  const bool reaches_leader = other && failure.empty();
  const bool reaches_master = standing.mesos && http_client::wait_for(io, connect_to(io, *standing.mesos)).empty();
  lock.lock();
  reaches_ = reaches_leader ? leading : 0;
  if (standing.mesos && standing_.mesos) reaches_mesos_ = reaches_master;
}

bool Membership::has_heard_others() const {
  const std::vector<std::string> names = known();
  return shared_.with_reading(
      [&](const loop::SharedReading& reading) { return reading.has_heard(names, steady_now()); });
}

bool Membership::should_claim() {
  const Time now = steady_now();
  std::unique_lock lock(mutex_);
  // One that does not hear Kafka hears no heartbeats either, and must not take that for a vacancy.
  const bool can =
      standing_.problem.empty() && !standing_.abstains && now - shared_.heard_at() < 2 * loop::kPresenceEvery;
  lock.unlock();
  if (!can || shared_.with([&](const loop::Succession& others) { return others.may_another_act(now); })) return false;
  if (now - std::exchange(vacancy_.second, now) > 2 * loop::kPresenceEvery) vacancy_.first = now;
  if (!has_heard_others()) return false;
  if (heir_since_.load() != Time::max()) return heir_since_.load() < now - kHeirSettles;
  const bool steps_in = now - vacancy_.first > kWithoutHeir && shared_.with([&](const loop::Succession& others) {
    return others.is_first_able(config_.name, now);
  });
  if (steps_in) {
    log::warning(
        "claims_without_election",
        {{"why", "no controller has taken over: the chosen one's claim fails, or another consumer uses group " +
                     config_.topic}});
    vacancy_.first = now;
  }
  return steps_in;
}

bool Membership::reaches_mesos() const {
  const std::lock_guard lock(mutex_);
  return reaches_mesos_;
}

void Membership::relay(const command::Caller& use) {
  const std::lock_guard lock(mutex_);
  if (uses_.size() >= kUsesAtOnce) return;
  const auto [entry, is_new] = uses_.try_emplace(use.token_id + " " + use.address);
  if (!is_new) return;
  entry->second.set_token_id(use.token_id);
  entry->second.set_address(use.address);
  entry->second.set_method(use.method);
  entry->second.set_url(use.url);
  entry->second.set_person(use.person);
  entry->second.set_tenant(use.tenant);
}

void Membership::relay(const reconcile::PlanWatch::Difference& difference) {
  const std::lock_guard lock(mutex_);
  ++plan_differences_;
  if (untold_.size() >= kDifferencesShownMax) return;
  store::topic::Difference& shown = untold_.emplace_back(steady_now(), store::topic::Difference()).second;
  shown.set_cluster(difference.cluster);
  shown.mutable_differed()->set_controller(config_.name);
  shown.mutable_differed()->set_version(version_);
  shown.mutable_differed()->set_at_seq(difference.seq);
  shown.mutable_differed()->set_what(difference.what);
}

store::topic::Presence Membership::presence() const {
  store::topic::Presence presence;
  presence.set_controller(config_.name);
  presence.set_url(config_.url);
  presence.set_version(version_);
  presence.set_process(process_);
  const std::vector<std::string> others_known = known();
  const std::lock_guard lock(mutex_);
  if (copy_) *presence.mutable_copy() = *copy_;
  presence.set_is_halted(standing_.is_halted);
  if (standing_.refill_step) presence.set_refill_step(*standing_.refill_step);
  if (standing_.is_halted) presence.mutable_knows()->Add(others_known.begin(), others_known.end());
  presence.set_seq(standing_.seq);
  presence.set_problem(standing_.problem);
  presence.set_reaches(reaches_);
  presence.set_mesos_connected(standing_.mesos.has_value());
  presence.set_plan_differences(plan_differences_);
  const auto current_at = shared_.with([&](loop::Succession& others) { return others.current_at(standing_.seq); });
  if (current_at) presence.set_lag_us((steady_now() - *current_at).count());
  if (standing_.generation != 0) presence.set_lag_us(0);
  return presence;
}

std::uint64_t Membership::leading_generation() const {
  return shared_.with([](const loop::Succession& others) {
    const auto* leader = others.leader(steady_now());
    return leader == nullptr ? 0 : leader->generation();
  });
}

ControllerView Membership::self() const {
  std::unique_lock lock(mutex_);
  const Role role = standing_.generation != 0 ? Role::kLeader : Role::kStandby;
  const bool hears = steady_now() - shared_.heard_at() < loop::kPresenceLasts;
  lock.unlock();
  ControllerView view = view_of(presence(), role, leading_generation());
  view.plans_pending = role == Role::kStandby ? plans_pending_.load() : 0;
  if (!hears && role == Role::kStandby && !view.is_halted)
    view.problem = "it does not reach Kafka, and so knows nothing of the others";
  return view;
}

std::optional<ControllerView> Membership::leader() const {
  if (ControllerView own = self(); own.role == Role::kLeader) return own;
  return shared_.with([&](const loop::Succession& others) -> std::optional<ControllerView> {
    const auto* leader = others.leader(steady_now());
    if (leader == nullptr || leader->controller() == config_.name) return std::nullopt;
    const auto member = others.members().find(leader->controller());
    if (member == others.members().end()) return std::nullopt;
    return view_of(member->second.presence, Role::kLeader, leader->generation());
  });
}

std::vector<ControllerView> Membership::all() const {
  std::map<std::string, ControllerView> views{{config_.name, self()}};
  if (auto leading = leader()) views.try_emplace(leading->name, *leading);
  const std::uint64_t leading = leading_generation();
  shared_.with([&](const loop::Succession& others) {
    for (const auto& [name, member] : others.members()) {
      views.try_emplace(
          name, view_of(member.presence, member.is_there(steady_now()) ? Role::kStandby : Role::kGone, leading));
    }
  });
  std::vector<ControllerView> sorted;
  sorted.reserve(views.size());
  for (auto& [name, view] : views) sorted.push_back(std::move(view));
  return sorted;
}

bool Membership::is_current() const {
  const auto lag = self().lag;
  const std::lock_guard lock(mutex_);
  if (standing_.lease_holds) return standing_.lease_holds();
  return standing_.is_verified && lag && *lag < config_.lease;
}

}  // namespace esaas::ha
