#pragma once
// The connections of this process to a cluster's nodes, which the engines count like those of any client.

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace esaas::copy {

/// An id for each that is established to one of these hosts and ports. Thread-safe; it may wait for a name server.
std::set<std::uint64_t> own_sockets_to(const std::vector<std::pair<std::string, std::uint32_t>>& peers);

}  // namespace esaas::copy
