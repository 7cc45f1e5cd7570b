#pragma once
// An entry of an engine's routing table.

#include <cstdint>
#include <string>

namespace esaas::model {

enum class ShardState : std::uint8_t { kUnassigned, kInitializing, kStarted, kRelocating };

/// One copy of a shard. A relocating copy is in sync at its source until the move is done.
struct ShardCopy {
  std::string index;
  std::uint32_t shard = 0;
  bool primary = false;
  ShardState state = ShardState::kUnassigned;
  std::string node;           ///< the node's name; empty while unassigned
  std::string relocating_to;  ///< the target's name while relocating
  /// When it last failed, by the master's clock; 0 if it has started since, or is missing for another reason.
  std::int64_t failed_at_us = 0;
  bool is_new = false;  ///< it has not started or failed since its index was created, or since it was allocated empty
};

}  // namespace esaas::model
