#pragma once
// The clusters and companions that are equivalent to Marathon's apps, with what maps and what does not. Pure.

#include <boost/json/object.hpp>

#include <cstdint>
#include <string>
#include <vector>

#include "api/marathon/export.h"
#include "core/model/model.pb.h"

namespace esaas::marathon {

/// On every imported cluster: the id of its first app. A repeated import knows its own cluster by it.
inline constexpr const char* kOriginLabel = "marathon.app";

/// What is empty comes from the export.
struct Choices {
  std::string tenant = {};
  std::string name = {};
  std::string version = {};
  std::string only = {};       ///< one cluster, by its proposed name
  std::uint32_t disk_mib = 0;  ///< of data nodes for which the export has none
};

struct Finding {
  std::string app;
  bool maps = false;
  std::string what;
  std::string detail;  ///< what it becomes, or why it does not map
};

struct CompanionRequest {
  std::string group;
  std::string method;
  std::string path;          ///< below the cluster's
  boost::json::object body;  ///< an indexer's lacks `kafka.name`, which only the installation knows

  [[nodiscard]] bool is_indexer() const { return body.contains("kafka"); }
};

struct Proposal {
  std::string origin;
  std::string old_version;  ///< empty: unknown
  bool may_be_in_catalogue = true;
  model::CreateCluster create;
  std::vector<CompanionRequest> companions;
  std::vector<Finding> findings;
  std::vector<std::string> blockers;  ///< why it cannot be created as it is
};

struct Import {
  std::vector<Proposal> clusters;
  std::vector<Finding> left_out;  ///< apps and pods of no cluster
};

Result<Import> propose(const Export& exported, const Choices& choices);

/// Lines for a shell that take the running cluster over. None if its version is unknown, or is to change.
std::vector<std::string> take_over_commands(const Proposal& proposal);

/// Lines for a shell that copy the data. They use the variable OLD.
std::vector<std::string> data_commands(const Proposal& proposal);

}  // namespace esaas::marathon
