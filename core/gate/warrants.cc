#include "core/gate/warrants.h"

#include <utility>

namespace esaas::gate {
namespace {

model::Warrant on_ground(model::Ground ground, std::string why, std::uint64_t seq = 0) {
  model::Warrant warrant;
  warrant.set_ground(ground);
  warrant.set_why(std::move(why));
  warrant.set_seq(seq);
  return warrant;
}

}  // namespace

model::Warrant by_request(std::uint64_t seq, std::string why) {
  return on_ground(model::GROUND_REQUEST, std::move(why), seq);
}

model::Warrant by_policy(std::string why) { return on_ground(model::GROUND_POLICY, std::move(why)); }

model::Warrant by_evidence(Time event, Time observed, std::string why, std::vector<model::Figure> basis) {
  model::Warrant warrant = on_ground(model::GROUND_EVIDENCE, std::move(why));
  warrant.set_event_at_us(to_us(event));
  warrant.set_observed_at_us(to_us(observed));
  for (model::Figure& figure : basis) *warrant.add_basis() = std::move(figure);
  return warrant;
}

model::Warrant without_data(std::string why) { return on_ground(model::GROUND_NO_DATA, std::move(why)); }

model::Warrant as_decided(std::uint64_t seq) {
  return on_ground(model::GROUND_DECIDED, "It was decided by event " + std::to_string(seq) + ".", seq);
}

}  // namespace esaas::gate
