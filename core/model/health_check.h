#pragma once
// How the controller finds out whether a companion works. A plain value.

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas::model {

struct HealthCheck {
  enum class Type : std::uint8_t { kProcess, kTcp, kHttp };

  Type type = Type::kProcess;
  std::string path = "/";  ///< kHttp: a GET of it must answer 2xx
  /// A task counts as healthy only when it has run so long: a wrong configuration often ends it a moment after its
  /// start.
  Duration ready_after = {};
  Result<void> (*judge_body)(std::string_view body) = nullptr;  ///< kHttp; null: the body is not read
};

}  // namespace esaas::model
