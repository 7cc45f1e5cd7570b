#include "core/model/node_memory.h"

#include <fmt/format.h>

#include "core/model/capabilities.h"

namespace esaas::model {

std::uint32_t advised_mem_mib(std::string_view version) {
  if (can::kNeedTwoGib.contains(version)) return 2048;
  return can::kNeedOneGib.contains(version) ? 1024 : 512;
}

std::string memory_warning(std::string_view version, std::string_view group, std::uint32_t mem_mib) {
  const std::uint32_t advised = advised_mem_mib(version);
  if (mem_mib >= advised) return {};
  return fmt::format("Nodes of group {} may run out of memory with {} MiB: {} should have at least {} MiB.", group,
                     mem_mib, engine_title(version), advised);
}

}  // namespace esaas::model
