#pragma once
// Indices that the copier keeps or leaves out, for the copier and for the reconciler of followers. Pure.

#include <string_view>

namespace esaas::copy {

inline constexpr char kReceipts[] = ".esaas-copy";
inline constexpr char kLostWrites[] = "esaas-lost-writes";
/// A note of a pass.
inline constexpr char kDirectWritesAreKept[] =
    "Clients have written to the follower's nodes directly. The source has those writes in index esaas-lost-writes.";
/// The same for a source that is only read.
inline constexpr char kDirectWrites[] = "esaas-direct-writes";
inline constexpr char kDirectWritesAreKeptHere[] =
    "Clients have written to the copy. It has those writes in index esaas-direct-writes.";

/// The rule of the error that a job returns while earlier writes are still running.
inline constexpr char kWritesHaveEnded[] = "writes_have_ended";

/// Indices of the engine, its plugins and the copier.
inline bool is_system_name(std::string_view name) {
  return name.starts_with('.') || name.starts_with("top_queries-") || name.starts_with("security-auditlog-") ||
         name.starts_with("ilm-history-");
}

/// Of those, the ones in which an engine or a plugin keeps its own records: a new cluster has its own.
inline bool is_housekeeping(std::string_view name) {
  for (const std::string_view prefix :
       {+kReceipts, ".security", ".opendistro_security", ".geoip_databases", ".tasks", ".monitoring-", ".async-search",
        ".ds-.", ".ds-ilm-history", ".slm-history", ".watcher-history", ".triggered_watches", ".plugins-ml-config",
        ".opensearch-observability", ".opensearch-sap-log-types", ".opendistro-job-scheduler", ".ql-datasources"}) {
    if (name.starts_with(prefix)) return true;
  }
  return !name.starts_with('.');
}

}  // namespace esaas::copy
