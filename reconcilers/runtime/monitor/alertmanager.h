#pragma once
// Alertmanager's formats: its webhook (version 4) and the silences of its API (v2). Pure.

#include <boost/json/value.hpp>

#include <string>
#include <vector>

#include "core/commands/decide.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/http/message.h"

namespace esaas::monitor {

struct NotifiedAlert {
  command::ReportAlert report;
  std::string tenant;  ///< its label; empty: it has none
};
/// One of a notification's `alerts`. Long texts are cut. Errors: kInvalidArgument.
Result<NotifiedAlert> read_notified_alert(const boost::json::value& alert);

/// The requests that make this installation's silences in Alertmanager equal to those in the log. `listed` is the
/// answer to GET /api/v2/silences. Silences of others are left alone.
std::vector<http_client::Request> silence_requests(const loop::Picture& fleet, const boost::json::value& listed,
                                                   Time now);

}  // namespace esaas::monitor
