#include "tests/simulation/neighbours.h"

#include <fmt/format.h>

#include <array>

#include "reconcilers/mesos/protocol/calls.h"
#include "reconcilers/mesos/protocol/resources.h"

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr std::string_view kLife = ".life1-0badcafe";
constexpr std::array kRoles{"es-team0", "es-team1"};
constexpr std::uint64_t kPlacesMax = 12;

mesos::wire::FrameworkInfo describe(const std::string& id) {
  mesos::FrameworkSpec spec;
  spec.name = "other";
  spec.user = "esaas";
  spec.principal = "esaas";
  spec.roles = {kRoles.begin(), kRoles.end()};
  spec.id = id;
  return mesos::framework_info(spec);
}

}  // namespace

Neighbours::Neighbours(test::SimulationClock& clock, test::Prng prng, MesosSide& mesos, MesosLink& link,
                       Journal& journal)
    : clock_(clock), prng_(prng), mesos_(mesos), link_(link), journal_(journal) {}

void Neighbours::start() {
  active_ = true;
  mesos_.on_neighbours_event([this](const embedded::StreamEvent& event) { take(event); });
  subscribe_later();
  act_later();
}

void Neighbours::stop() {
  active_ = false;
  link_.refuse_roles({});
}

bool Neighbours::made(const std::string& place) { return place.ends_with(kLife); }

// ---- What an operator does ----

void Neighbours::act_later() {
  clock_.after(prng_.between(seconds{20}, seconds{120}), [this] {
    if (!active_) return;
    act();
    act_later();
  });
}

void Neighbours::act() {
  switch (prng_.below(3)) {
    case 0: return refuse_role();
    case 1: return remove_agent();
    default: return forget_agent();
  }
}

void Neighbours::happen(const std::string& what) {
  ++counts_[what.substr(0, what.find(' '))];
  journal_.note("FAULT " + what);
}

void Neighbours::refuse_role() {
  const std::string role = kRoles[prng_.below(kRoles.size())];
  happen("role_refused " + role);
  link_.refuse_roles({role});
  clock_.after(prng_.between(seconds{5}, seconds{90}), [this] { link_.refuse_roles({}); });
}

void Neighbours::remove_agent() {
  const std::string agent = prng_.pick(mesos_.agent_names());
  if (!mesos_.agents_away().empty() || !mesos_.master_up()) return;
  happen("agent_removed " + agent);
  mesos_.remove_agent(agent);
  clock_.after(prng_.between(seconds{5}, seconds{150}), [this, agent] {
    if (mesos_.agents_away().contains(agent)) mesos_.return_agent(agent);
  });
}

void Neighbours::forget_agent() {
  const std::string agent = prng_.pick(mesos_.agent_names());
  if (!mesos_.agents_away().empty() || !mesos_.master_up()) return;
  happen("agent_forgotten " + agent);
  mesos_.lose_agent(agent);
  mesos_.forget_agent(agent);
  clock_.after(prng_.between(seconds{5}, seconds{150}), [this, agent] {
    if (mesos_.agents_away().contains(agent)) mesos_.return_agent(agent);
  });
}

// ---- The other installation ----

void Neighbours::subscribe_later() {
  clock_.after(prng_.between(seconds{1}, seconds{5}), [this] {
    if (active_) subscribe();
  });
}

void Neighbours::subscribe() {
  if (!mesos_.master_up()) return subscribe_later();
  Call call;
  call.set_type(Call::SUBSCRIBE);
  *call.mutable_subscribe()->mutable_framework_info() = describe(framework_id_);
  if (!framework_id_.empty()) call.mutable_framework_id()->set_value(framework_id_);
  const auto answer = mesos_.model().subscribe(call, {}, clock_.now());
  if (answer.status != 200) return journal_.violate("the other installation is refused: " + answer.text);
  stream_ = answer.stream;
  mesos_.pump();
}

void Neighbours::take(const embedded::StreamEvent& event) {
  if (stream_ != event.stream) return;
  if (event.event.has_subscribed()) framework_id_ = event.event.subscribed().framework_id().value();
  for (const auto& offer : event.event.offers().offers()) {
    clock_.after(milliseconds{20}, [this, offer, stream = *stream_] {
      if (stream_ == stream) use(offer);
    });
  }
  if (event.last) {
    stream_.reset();
    subscribe_later();
  }
}

/// A small place for a node of a name that ours have too, or nothing.
void Neighbours::use(const mesos::wire::Offer& offer) {
  const bool wants = active_ && places_ < kPlacesMax && prng_.chance(1, 4);
  if (!wants) return send(mesos::calls::decline({offer.id().value()}, seconds{20}));
  const std::string& role = offer.allocation_info().role();
  const std::string cluster = "c" + std::to_string(prng_.below(4));
  const std::string place = fmt::format("{}.node-0.volume-{}{}", cluster, ++places_, kLife);
  const mesos::Reservation reservation{
      .role = role, .principal = "esaas", .labels = {{"cluster", cluster}, {"node", "node-0"}, {"place", place}}};
  const auto take = [&](std::string_view name, double amount) {
    return mesos::reserved(mesos::scalar_resource(name, amount, role), reservation);
  };
  const auto disk = take("disk", 64);
  auto reserve = mesos::calls::reserve("", {take("cpus", 0.1), take("mem", 32), disk});
  auto create = mesos::calls::create("", {mesos::persistent_volume(disk, place, "esaas", "data")});
  reserve.clear_id();  // nobody waits for an answer
  create.clear_id();
  send(mesos::calls::accept({offer.id().value()}, {reserve, create}, mesos::calls::Refusal{5}));
  clock_.after(seconds{1}, [this, place] {
    if (volumes().contains(place) && held_.insert(place).second) ++counts_["neighbour_has_volume"];
  });
}

void Neighbours::send(const Call& call) {
  Call ours = call;
  ours.mutable_framework_id()->set_value(framework_id_);
  mesos_.model().call(ours, *stream_, {}, clock_.now());
  mesos_.pump();
}

std::set<std::string> Neighbours::volumes() const {
  std::set<std::string> volumes = mesos_.volumes_lost_for_good();
  for (const std::string& agent : mesos_.agent_names()) {
    for (const auto& [volume, cluster] : mesos_.volumes_on(agent)) volumes.insert(volume);
  }
  return volumes;
}

void Neighbours::check() {
  const auto there = volumes();
  for (const std::string& volume : held_) {
    if (!there.contains(volume)) journal_.violate("what another installation had is gone: " + volume);
  }
}

}  // namespace esaas::simulation
