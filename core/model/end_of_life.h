#pragma once
// When the makers of an engine stop fixing it. Pure.

#include <optional>
#include <string_view>

#include "core/base/time.h"

namespace esaas::model {

struct EndOfLife {
  std::optional<Time> at = {};  ///< nothing: none is announced, or it is long past
  bool is_reached = false;
};

EndOfLife end_of_life(std::string_view engine, Time now);

}  // namespace esaas::model
