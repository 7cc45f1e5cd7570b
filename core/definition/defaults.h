#pragma once
// What a new group or snapshot schedule has unless it says otherwise. No client has defaults of its own for these.
// Pure.

#include <boost/json/object.hpp>

#include "core/model/model.pb.h"

namespace esaas::definition {

inline constexpr int kProxiesByDefault = 2;

/// Fills the `spec` of a creation or of a listed definition. Groups that `now` has keep their count and size. What has
/// the wrong type stays, to be refused later.
void add_defaults(boost::json::object& cluster, const model::ClusterSpec& now);

/// A schedule of which nothing is left is removed. An interval or number that is left out stays as `now` has it, since
/// a smaller one would delete snapshots.
void add_schedule_defaults(boost::json::object& policies, const model::Policies& now);

}  // namespace esaas::definition
