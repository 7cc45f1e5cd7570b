#pragma once
// The shape of the fleet. Every node runs in a slot: two ports of an agent. Three slots in a row are on three agents,
// and hold one cluster. All agents have loopback addresses.

#include <cstddef>
#include <cstdint>
#include <string>

namespace esaas::bench {

inline constexpr std::size_t kClusterNodes = 3;
inline constexpr std::size_t kSlotsPerAgent = 10;
inline constexpr std::size_t kClustersPerTenant = 40;
inline constexpr std::uint16_t kFirstNodePort = 24'920;
inline constexpr std::uint32_t kFirstAgentAddress = 0x7F'58'00'01;  // 127.88.0.1
inline constexpr const char* kEngineVersion = "7.17.28";
inline constexpr const char* kEngineArchive = "file:///none.tar.gz";

inline std::size_t agent_of(std::size_t slot) {
  return slot / (kClusterNodes * kSlotsPerAgent) * kClusterNodes + slot % kClusterNodes;
}
inline std::size_t first_port_of(std::size_t slot) {
  return kFirstNodePort + 2 * (slot / kClusterNodes % kSlotsPerAgent);
}
/// The number of the cluster that answers there.
inline std::size_t cluster_at(std::uint32_t address, std::uint16_t port) {
  return (address - kFirstAgentAddress) / kClusterNodes * kSlotsPerAgent + std::size_t{port - 0U - kFirstNodePort} / 2;
}
inline std::string cluster_name(std::size_t cluster) { return "logs-" + std::to_string(cluster); }
inline std::size_t tenants_of(std::size_t clusters) { return (clusters + kClustersPerTenant - 1) / kClustersPerTenant; }
inline std::string tenant_name(std::size_t number, std::size_t clusters) {
  // NOLINTNEXTLINE(clang-analyzer-core.DivideZero): a fleet in which a cluster is named has a tenant
  return "team-" + std::to_string(number % tenants_of(clusters));
}

}  // namespace esaas::bench
