#include "api/serve/leader_duties.h"

#include <utility>
#include <vector>

#include "reconcilers/runtime/ha/steady_time.h"

namespace esaas::api {

void LeaderDuties::look() {
  for (const store::topic::TokenUse& use : shared_.take_token_uses()) {
    const command::Caller caller{
        .token_id = use.token_id(), .tenant = use.tenant(), .address = use.address(), .person = use.person()};
    token_uses_.note(caller, use.method(), use.url());
  }
  std::set<std::string> shown;
  std::vector<loop::Submission> submissions;
  shared_.with([&](const loop::Succession& others) {
    for (const auto& [name, member] : others.members()) {
      if (!member.is_there(ha::steady_now())) continue;
      for (const store::topic::Difference& difference : member.presence.untold()) {
        const std::string& bytes = *shown.insert(difference.SerializeAsString()).first;
        if (logged_.contains(bytes)) continue;
        // The key keeps the next leader from logging it again.
        const std::string hash = to_bytes(blake2b_256(bytes));
        submissions.push_back({.command = command::NotePlanDifference{difference.cluster(), difference.differed()},
                               .caller = {},
                               .idempotency_key = "plan-" + to_hex(hash),
                               .body_hash = hash});
      }
    }
  });
  logged_ = std::move(shown);
  if (!submissions.empty()) front_.submit(std::move(submissions), [](const std::vector<Result<loop::Accepted>>&) {});
}

}  // namespace esaas::api
