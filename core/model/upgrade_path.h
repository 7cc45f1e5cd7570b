#pragma once
// Which engine may follow which, and what each needs. Pure.

#include <cstdint>
#include <string>
#include <string_view>

#include "core/model/engine.h"

namespace esaas::model {

enum class UpgradeKind : std::uint8_t {
  kRolling,      ///< nodes of both versions work together: one is replaced after the other
  kFullRestart,  ///< they do not: none of the new version starts before all of the old one have stopped
  kRefused,
};

struct UpgradePath {
  UpgradeKind kind = UpgradeKind::kRefused;
  std::string why;   ///< a sentence: why so, or why not
  std::string rule;  ///< of a refusal
};

/// How a cluster gets from one engine to another, as their makers support it. Never a way back: there is one only
/// while nothing of the newer version has touched the data (command::go_back_to).
UpgradePath upgrade_path(std::string_view from, std::string_view to);

/// Whether the engine reads and writes an index with this index.version.created.
bool can_open(std::string_view name, std::uint32_t created_id);
/// "Elasticsearch 2.3.3" for 2030399.
std::string creator_of(std::uint32_t created_id);

/// The Java feature releases that an engine starts on, both included.
struct JavaRange {
  std::uint32_t oldest = 0;
  std::uint32_t newest = 99;
};
JavaRange java_for(std::string_view name);

/// Kibana of this version works with Elasticsearch of that one, as Elastic says: of the same major version and no older
/// minor one; Kibana 4.2 to 4.6 with 2.0 to 2.4, one by one, or a later minor version. False for what is no version.
/// OpenSearch Dashboards is named like its engine, "opensearch 2.19.1", and has the same rule.
bool kibana_works_with(std::string_view kibana, std::string_view elasticsearch);

}  // namespace esaas::model
