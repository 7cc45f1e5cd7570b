#pragma once
// An alert as the API shows it. Pure.

#include <boost/json/object.hpp>

#include <string>

#include "core/base/time.h"
#include "core/state/state.pb.h"

namespace esaas::api {

/// `cluster` is empty for the controller's.
boost::json::object present_alert(const model::Alert& alert, const state::Monitoring& monitoring,
                                  const std::string& cluster, Time now);

}  // namespace esaas::api
