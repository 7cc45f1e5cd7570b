#pragma once
// Offering: what the configuration has for clusters, as far as users are told. Where archives come from is not their
// concern.

#include <string>
#include <vector>

namespace esaas::api {

struct Offering {
  std::string product;  ///< "elasticsearch", "opensearch" or "kibana"
  std::string version;
  std::vector<std::string> plugins;  ///< that can be installed, by name
  bool has_repositories = false;     ///< snapshots have a place that all nodes share
  std::string default_for;           ///< Kibana: the version of Elasticsearch; empty: none
  bool has_security = false;
};

}  // namespace esaas::api
