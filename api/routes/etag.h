#pragma once
// The ETags of resources that a route declares with x-resource, and of a cluster's parts.

#include <optional>
#include <string>

#include "api/routes/call.h"

namespace esaas::api {

std::optional<command::Resource> resource_of(const Call& call);

/// For a GET, with its quotes; empty if it has none. Take it before the body: too old a tag only costs a 412.
std::string current_etag(const Call& call);

}  // namespace esaas::api
