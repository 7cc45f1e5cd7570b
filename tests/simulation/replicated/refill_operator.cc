#include "tests/simulation/replicated/refill_operator.h"

#include <algorithm>
#include <vector>

#include "reconcilers/runtime/ha/rules/refill_rules.h"

namespace esaas::simulation {

using std::chrono::seconds;
using store::topic::Presence;

void RefillOperator::notice_halt() {
  if (shared_) return;
  shared_.emplace(ground_, machine_);
  scope_.after(ground_.prng.between(seconds{5}, seconds{15}), [this] { ask(); });
}

void RefillOperator::ask() {
  const Time now = ground_.clock.now();
  std::vector<Presence> running;
  std::uint64_t newest = std::max(shared_->reading().gate().filling(), static_cast<std::uint64_t>(to_us(now)));
  for (const auto& [name, member] : shared_->others().members()) {
    if (member.is_there(now)) running.push_back(member.presence);
    newest = std::max(newest, member.presence.copy().filling());
  }
  const auto is_busy = [](const Presence& one) { return one.has_copy() && !one.copy().is_compared(); };
  if (std::ranges::none_of(running, &Presence::is_halted)) return end("nobody is halted");
  if (std::ranges::any_of(running, is_busy)) return end("a controller is reading the topic");
  const auto chosen = loop::choose_copy(running, {});
  if (!chosen) return end(chosen.error().detail);
  store::topic::Shared message;
  *message.mutable_gate() = loop::asking_gate(shared_->reading().gate(), running, *chosen, {}, newest + 1);
  shared_->write(message, 0, now + seconds{30}, [](bool) {});
  await(newest + 1, now + seconds{60});
}

void RefillOperator::await(std::uint64_t filling, Time deadline) {
  scope_.after(seconds{1}, [=, this] {
    const store::topic::Gate& gate = shared_->reading().gate();
    if (gate.filling() >= filling) return end("done");
    if (gate.refill().filling() == filling && !gate.refill().refusal().empty()) return end(gate.refill().refusal());
    ground_.clock.now() < deadline ? await(filling, deadline) : end("it takes too long");
  });
}

void RefillOperator::end(const std::string& how) {
  ground_.around.journal.note("log refill: " + how);
  shared_.reset();
}

}  // namespace esaas::simulation
