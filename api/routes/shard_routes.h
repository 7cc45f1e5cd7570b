#pragma once
// Where a cluster's shards are, as Elasticsearch says now.

#include <span>

#include "api/routes/call.h"

namespace esaas::api {

std::span<const Route> shard_routes();

}  // namespace esaas::api
