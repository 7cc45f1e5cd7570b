#pragma once
// Kinds: what the program knows of each kind of operation, a row for each. The compiler asks for the row of a new one.
// Pure.
//
// A kind that only asks something of Elasticsearch about named indices has six places: its message
// (core/model/model.proto), its line in core/model/request.cc, its row in kinds.cc, its route
// (api/routes/clusters/routes.yaml, with the kind's line in api/routes/operations/schemas.yaml) and its command
// (see api/cli/clusters/patch.h). What changes nodes has reconcilers of its own besides, and the compiler names the
// switches that lack it.

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/commands/begin.h"

namespace esaas::command {

/// One request to Elasticsearch about the indices of an operation.
struct IndexRequest {
  const google::protobuf::RepeatedPtrField<std::string>* indices = nullptr;  ///< borrowed of the request
  std::string_view method;
  std::string_view action;  ///< "_close": what follows the names in the path
  std::string body = {};
  std::string_view done = {};  ///< a sentence for the operation's end
};

struct Kind {
  /// What a request must be in itself; null: anything will do.
  Result<void> (*validate)(const model::Request& request) = nullptr;
  /// The events by which it takes hold of its cluster; null: it is fulfilled at once (fulfil.h).
  Result<Events> (*begin)(const state::Cluster& cluster, const std::string& operation_id,
                          const model::Request& request) = nullptr;
  /// Why it cannot be undone, as advice; empty: it can (store/views/undo.h).
  std::string_view no_inverse = {};
  /// What it asks of Elasticsearch, if that is all that it does.
  IndexRequest (*asks)(const model::Request& request) = nullptr;
};

/// Nothing: the request names no kind.
std::optional<Kind> find_kind(const model::Request& request);

}  // namespace esaas::command
