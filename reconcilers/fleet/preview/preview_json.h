#pragma once
// A preview as the API has it, without the cost, which needs the price lists. Pure.

#include <boost/json/object.hpp>

#include "reconcilers/fleet/preview/preview.h"

namespace esaas::reconcile {

boost::json::object json_of(const Impact& impact);
boost::json::object json_of(const Fit& fit);
/// The members `impact`, `consequences`, `nodes`, `data` and `fit`.
boost::json::object json_of(const Preview& preview);

}  // namespace esaas::reconcile
