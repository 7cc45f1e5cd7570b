#pragma once
// A whole definition from the present one and a part. Pure.

#include <boost/json/object.hpp>

#include <string>
#include <vector>

#include "core/definition/definition.pb.h"
#include "core/state/state.pb.h"

namespace esaas::definition {

/// JSON Merge Patch (RFC 7396).
void merge_patch(boost::json::value& target, const boost::json::value& patch);

/// Adds the members of `more` to a patch. Unlike `merge_patch`, it keeps their nulls.
void extend_patch(boost::json::object& patch, const boost::json::object& more);

/// The patch that replaces a message of this type by `value`: it has null for each member that `value` lacks.
boost::json::object replacing(const google::protobuf::Descriptor& type, boost::json::object value);

/// `now` is in the listed form; the patch, an object, and the result are in the keyed one. A cluster's first own
/// policies or windows take the place of all of its tenant's, so a patch of them starts from those.
boost::json::object with_patch(const boost::json::object& now, const state::Tenant& tenant, boost::json::value patch);

/// Both in the listed form. What the file leaves out stays. A list that it has is the whole list, but the groups,
/// plugins, companions and users in it keep the members that it leaves out.
boost::json::object with_file(const boost::json::object& now, const boost::json::object& file);

/// A count that was written down earlier is where a group began, so it does not take away what the autoscaler has
/// added. Gives a sentence for each count that it keeps.
std::vector<std::string> keep_autoscaled_counts(const model::Definition& now, model::Definition& wanted);

}  // namespace esaas::definition
