#pragma once
// esaas whatif --autoscaling: the stored samples of node groups under other autoscaling policies.

#include <boost/json/object.hpp>

#include <string>

#include "api/cli/log/offline_log.h"

namespace esaas::api::cli {

struct AutoscalingQuestion {
  std::string data_dir;
  std::string file;
  std::string from;   ///< a seq or a time; empty: 30 days before `until`
  std::string until;  ///< empty: now
};

/// Prints the answer, or adds it to `object` if there is one.
Result<void> ask_autoscaling(const OfflineLog& offline, const AutoscalingQuestion& question,
                             boost::json::object* object);

}  // namespace esaas::api::cli
