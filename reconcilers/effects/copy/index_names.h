#pragma once
// Indices that the copier keeps or leaves out, for the copier and for the reconciler of followers. Pure.

#include <string_view>

namespace esaas::copy {

inline constexpr char kReceipts[] = ".esaas-copy";
inline constexpr char kLostWrites[] = "esaas-lost-writes";

/// Indices of the engine, its plugins and the copier.
inline bool is_system_name(std::string_view name) {
  return name.starts_with('.') || name.starts_with("top_queries-") || name.starts_with("security-auditlog-") ||
         name.starts_with("ilm-history-");
}

}  // namespace esaas::copy
