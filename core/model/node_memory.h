#pragma once
// How much memory a node of each engine needs. Pure.

#include <cstdint>
#include <string>
#include <string_view>

namespace esaas::model {

/// The least that is advised for the vendor's complete build, where memory is a hard limit. Half of it is heap.
std::uint32_t advised_mem_mib(std::string_view version);

/// A warning for a group whose nodes have less; otherwise empty.
std::string memory_warning(std::string_view version, std::string_view group, std::uint32_t mem_mib);

}  // namespace esaas::model
