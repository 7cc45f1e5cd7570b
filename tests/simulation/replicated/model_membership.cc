#include "tests/simulation/replicated/model_membership.h"

namespace esaas::simulation {
namespace {

constexpr Duration kAnnounceTimeout = std::chrono::seconds{1};

}  // namespace

ModelMembership::ModelMembership(CommonGround& ground, Machine& machine, ModelSharedTopic& shared,
                                 std::function<bool()> peer_answers)
    : ground_(ground),
      machine_(machine),
      shared_(shared),
      peer_answers_(std::move(peer_answers)),
      scope_(ground.clock, &machine.other_threads),
      member_(ground.election.new_member()) {
  announce();
}

void ModelMembership::set(Standing standing) {
  standing_ = std::move(standing);
  const bool hears = ground_.clock.now() - shared_.reading().heard_at() < loop::kPresenceLasts;
  const bool stands = hears && standing_.generation == 0 && standing_.problem.empty() && !standing_.abstains;
  if (ground_.kafka.is_reached_by(machine_.kafka)) is_heir_ = ground_.election.poll(member_, stands);
}

void ModelMembership::announce() {
  const Time now = ground_.clock.now();
  store::topic::Shared message;
  store::topic::Presence& presence = *message.mutable_presence();
  presence.set_controller(machine_.name);
  presence.set_seq(standing_.seq);
  presence.set_problem(standing_.problem);
  presence.set_is_halted(standing_.is_halted);
  if (copy_) *presence.mutable_copy() = *copy_;
  std::set<std::string>& known = machine_.disk.controllers;
  for (const auto& [name, member] : shared_.others().members()) {
    if (name != machine_.name) known.insert(name);
  }
  if (standing_.is_halted) presence.mutable_knows()->Add(known.begin(), known.end());
  presence.set_mesos_connected(standing_.mesos_connected);
  if (other_leader() != nullptr && peer_answers_()) presence.set_reaches(shared_.others().leader(now)->generation());
  shared_.write(message, 0, now + kAnnounceTimeout, [this, now](bool is_read) {
    if (is_read) shared_.note_heard(now);
    scope_.after(now + loop::kPresenceEvery - ground_.clock.now(), [this] { announce(); });
  });
}

bool ModelMembership::has_heard_others() const {
  const std::vector known(machine_.disk.controllers.begin(), machine_.disk.controllers.end());
  return shared_.reading().has_heard(known, ground_.clock.now());
}

bool ModelMembership::should_claim() const {
  return !shared_.others().may_another_act(ground_.clock.now()) && is_heir_ && standing_.problem.empty() &&
         !standing_.abstains && has_heard_others();
}

const store::topic::Presence* ModelMembership::other_leader() const {
  const loop::Succession& others = shared_.others();
  const store::topic::Heartbeat* leader = others.leader(ground_.clock.now());
  if (standing_.generation != 0 || leader == nullptr || leader->controller() == machine_.name) return nullptr;
  const auto member = others.members().find(leader->controller());
  return member == others.members().end() ? nullptr : &member->second.presence;
}

bool ModelMembership::is_current() const {
  const auto current_at = shared_.others().current_at(standing_.seq);
  return current_at && ground_.clock.now() - *current_at < kLease;
}

}  // namespace esaas::simulation
