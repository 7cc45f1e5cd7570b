#pragma once
// The dry run of a campaign: what would become of each target, when, and at what cost.

#include <boost/asio/awaitable.hpp>
#include <boost/json/object.hpp>

#include <string>
#include <vector>

#include "api/routes/call.h"

namespace esaas::api {

/// A cluster that an undo leaves as it is.
struct LeftOut {
  std::string cluster;
  std::string why;
};

/// Refuses what the start would refuse, apart from a missing confirmation.
boost::asio::awaitable<Result<boost::json::object>> preview_campaign(const Call& call, loop::Submission start,
                                                                     std::vector<LeftOut> left_out);

}  // namespace esaas::api
