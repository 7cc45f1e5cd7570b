#pragma once
// A whole definition from the present one and a part. Pure.

#include <boost/json/object.hpp>

#include <string>
#include <vector>

#include "core/definition/definition.pb.h"

namespace esaas::definition {

/// JSON Merge Patch (RFC 7396).
void merge_patch(boost::json::value& target, const boost::json::value& patch);

/// `now` is in the listed form; the patch, an object, and the result are in the keyed one.
boost::json::object with_patch(const boost::json::object& now, boost::json::value patch);

/// Both in the listed form. What the file leaves out stays. A list that it has is the whole list, but the groups,
/// plugins, companions and users in it keep the members that it leaves out.
boost::json::object with_file(const boost::json::object& now, const boost::json::object& file);

/// A count that was written down earlier is where a group began, so it does not take away what the autoscaler has
/// added. Gives a sentence for each count that it keeps.
std::vector<std::string> keep_autoscaled_counts(const model::Definition& now, model::Definition& wanted);

}  // namespace esaas::definition
