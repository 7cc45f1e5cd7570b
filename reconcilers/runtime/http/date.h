#pragma once
// Dates in the headers of HTTP, in any of its three forms (RFC 9110, 5.6.7). Pure.

#include <optional>
#include <string_view>

#include "core/base/time.h"

namespace esaas::http_client {

/// `close_to` tells the century of a year that has two digits: not more than 50 years behind it.
std::optional<Time> date_of(std::string_view text, int close_to = 2000);

}  // namespace esaas::http_client
