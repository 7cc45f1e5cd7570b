#pragma once
// A proposal for people and for programs. Pure.

#include <boost/json/array.hpp>

#include "api/marathon/proposal.h"

namespace esaas::marathon {

std::string report_text(const std::vector<Finding>& findings);
std::string report_text(const Proposal& proposal);
boost::json::array report_json(const std::vector<Finding>& findings);
boost::json::object report_json(const Proposal& proposal);

}  // namespace esaas::marathon
