#pragma once
// Whether a cluster needs a person, and why. Pure.

#include <boost/json/object.hpp>

#include <cstdint>

#include "reconcilers/fleet/reports/attention.h"

namespace esaas::api {

boost::json::object present(const reports::Attention& attention, const state::Cluster& cluster);

}  // namespace esaas::api
