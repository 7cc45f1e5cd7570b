#pragma once
// OpenTelemetry's batches of log records, each of which becomes a document. Pure.

#include <boost/json/object.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"

namespace esaas::indexer {

/// A message in the encoding otlp_proto, as it would be in otlp_json. Nothing: it is no such message.
std::optional<std::string> otlp_as_json(std::string_view bytes);

/// None: the object is no batch of logs. `moment` is for records without a time.
std::vector<std::string> sources_of_otlp(const boost::json::object& batch, Time moment, bool allows_dots);

}  // namespace esaas::indexer
