#pragma once
// All that takes a topic to a search, as a merge patch of a cluster's definition: a template, an alias that rolls
// over, a rule, a pipeline and an indexer. Pure.

#include <boost/json/object.hpp>

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/model/model.pb.h"

namespace esaas::definition {

struct LogSetup {
  std::string name;  ///< of each of its parts
  std::string kafka = {};
  std::vector<std::string> topics = {};
  std::string format = {};  ///< of the lines, for a ready pipeline; empty: none
  std::string charset = {};
  std::uint64_t delete_after_s = 0;  ///< 0: never
};

/// Null for no format. kInvalidArgument: it is not known, or the engine has no pipelines.
Result<boost::json::value> ready_pipeline(const std::string& format, const std::string& version);

/// `spec` is the cluster's as it will be. The rule goes before any that would overrule it.
Result<boost::json::object> patch_for(const LogSetup& setup, const model::ClusterSpec& spec);

}  // namespace esaas::definition
