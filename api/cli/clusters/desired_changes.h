#pragma once
// What is between a cluster as it is and as a file has it: the operations that take it there. Pure.

#include <boost/json/object.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/model/model.pb.h"

namespace esaas::api::cli {

/// Autoscaling is set by no operation.
struct ScalerChange {
  std::string group;
  boost::json::value policy;  ///< null: it is turned off
};

struct DesiredChange {
  std::string what;  ///< for a person: "data: 3 nodes, now 2"
  model::Request request;
  std::string path = {};  ///< of the part of the cluster whose members the request has: "spec.node_groups[0]"
  std::optional<ScalerChange> scaler = {};  ///< in place of the request
};

/// Labels and settings that are written as {name: value} become the lists of a body.
Result<void> make_lists(boost::json::object& cluster);

/// The field of the cluster that a refusal of the change's request is about.
std::string field_of_cluster(const boost::json::object& cluster, const DesiredChange& change, std::string_view field);

/// `wanted` is a definition (cluster_definition.h); labels and settings may also be {name: value}. `now` is what
/// GET answers of it, or null when there is none: then it is created. What `wanted` leaves out stays as it is, and a
/// list that it has is the whole list. Refused: what no operation changes.
Result<std::vector<DesiredChange>> desired_changes(const boost::json::object& wanted, const boost::json::object* now);

}  // namespace esaas::api::cli
