#pragma once
// Small sets of words that the copier keeps in a cluster. Each is an index template that matches no index: unlike a
// document it never shows in searches, and every engine has templates.

#include <set>
#include <string>

#include "reconcilers/runtime/copy/rest.h"

namespace esaas::copy {

inline constexpr char kMarkerPrefix[] = "esaas-copy-";
/// Holds digests of the names of the indices that block_writes has blocked.
inline constexpr char kBlockedMarker[] = "blocked";
/// Holds the digest of the switch since which the cluster leads.
inline constexpr char kLeadsMarker[] = "leads";

Result<std::set<std::string>> read_marker(const Side& side, const std::string& name);
/// An empty set removes the marker.
Result<void> write_marker(const Side& side, const std::string& name, const std::set<std::string>& words);

}  // namespace esaas::copy
