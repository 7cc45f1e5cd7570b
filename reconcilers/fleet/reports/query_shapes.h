#pragma once
// Searches grouped by who sent them and by their shape: what is left of one without its values. Pure.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/companions/haproxy/runtime.h"

namespace esaas::reports {

/// "/logs-*/_search?q&size": numbers and dates in names become *, and parameters lose their values.
std::string shape_of_path(std::string_view path);
/// {"query":{"terms":{"user":[?]}}}: the keys, and the names of fields. The body may be cut off, or no JSON at all.
std::string shape_of_body(std::string_view body);

struct QueryGroup {
  std::string user;
  std::string path;
  std::string shape;
  std::uint32_t count = 0;
  std::uint64_t total_ms = 0;
  std::uint32_t max_ms = 0;
  Time last_at = {};
};

/// In no order.
std::vector<QueryGroup> group_searches(std::span<const haproxy::Search> searches);

}  // namespace esaas::reports
