#pragma once
// An event's parts lie all over the heap, and were written by another thread. A loop over a batch spends much of its
// time waiting for them, unless it asks for them ahead.

#include <cstddef>
#include <span>

#include "core/events/event.pb.h"
#include "core/events/visit.h"

namespace esaas::store {

/// For a loop that has come to `events[at]`. Always inlined, or GCC takes it for a call without effect and drops it.
[[gnu::always_inline]] inline void prefetch_ahead(std::span<const event::Event> events, std::size_t at) {
  constexpr std::size_t kAhead = 4;
  constexpr std::size_t kCacheLineBytes = 64;
  if (at + 2 * kAhead >= events.size()) return;
  const auto* farther = reinterpret_cast<const char*>(&events[at + 2 * kAhead]);
  for (std::size_t i = 0; i < sizeof(event::Event); i += kCacheLineBytes) __builtin_prefetch(farther + i);
  const event::Event& event = events[at + kAhead];
  const void* payload = nullptr;
  event::visit(event, [&](const auto& one) { payload = &one; });
  __builtin_prefetch(payload);
  __builtin_prefetch(&event.actor());
  __builtin_prefetch(&event.tenant());
  __builtin_prefetch(&event.cluster());
  __builtin_prefetch(&event.operation_id());
}

}  // namespace esaas::store
