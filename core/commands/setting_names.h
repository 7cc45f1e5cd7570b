#pragma once
// What a setting means to an engine, however it is spelled. Pure.

#include <string>
#include <string_view>

#include "core/model/model.pb.h"

namespace esaas::command {

/// Without the prefixes that Elasticsearch 2 and 5 strip ("default.", "force."), without the position in a list, and
/// with underscores for camel case: "default.http.bindHost.0" is "http.bind_host".
std::string canonical_key(std::string_view key);

/// A value goes into the log, which keeps it for ever, and into the arguments of tasks.
bool names_secret(std::string_view key);

/// It makes a node read or write a file outside of its own folders.
bool names_foreign_file(const model::Setting& setting);

}  // namespace esaas::command
