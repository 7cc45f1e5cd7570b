#pragma once
// Signals for a terminal. Pure.

#include <boost/json/array.hpp>

#include <string>
#include <string_view>

namespace esaas::api::cli {

/// "42%", "1.2k/s", "3.4ms", "1.5GiB"; `unit` as in reconcilers/runtime/monitor/charted.h.
std::string signal_text(double value, std::string_view unit);

/// At most `width` bars from zero to the highest value. A bar shows the highest of its values; unknown is blank.
std::string sparkline(const boost::json::array& values, std::size_t width);

}  // namespace esaas::api::cli
