#pragma once
// What justifies something irreversible. `why` is a sentence for whoever reads the log. Pure.

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/model/model.pb.h"

namespace esaas::gate {

/// `seq` is of the request. With 0 the state itself has to show that a person asked.
model::Warrant by_request(std::uint64_t seq, std::string why);
model::Warrant by_policy(std::string why);
/// `observed` is when the evidence was asked for, not when it arrived.
model::Warrant by_evidence(Time event, Time observed, std::string why, std::vector<model::Figure> basis = {});
model::Warrant without_data(std::string why);
/// Carries out what the event `seq` passed the gate for.
model::Warrant as_decided(std::uint64_t seq);

}  // namespace esaas::gate
