#pragma once
// GET /v1/operations: the open operations, newest first, then the finished ones, page by page. Each operation that was
// there when the first page was made is on one page, whatever ends between two of them: a cursor says at which seq the
// list began, and from where on its open part has to look for operations that ended before they were shown.

#include <boost/asio/awaitable.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/http/response.h"
#include "api/routes/call.h"
#include "core/base/result.h"

namespace esaas::api {

/// What a page without `limit` holds at most. That many open operations came at once before there were pages of them.
inline constexpr std::size_t kOpenOperationsMax = 1000;
inline constexpr std::size_t kFinishedOperations = 100;

struct OperationCursor {
  std::uint64_t before = 0;  ///< what was requested before this seq comes next
  std::uint64_t began = 0;   ///< the list is of the operations of this seq; 0: of the finished ones alone, as they come
  std::uint64_t seen = 0;  ///< in the open part: what ended up to this seq was shown; 0: the part of the finished ones

  /// "120", "120.800" or "120.800.815".
  [[nodiscard]] std::string text() const;
  static std::optional<OperationCursor> parse(std::string_view text);

  friend bool operator==(const OperationCursor&, const OperationCursor&) = default;
};

}  // namespace esaas::api
