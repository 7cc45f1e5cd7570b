#pragma once
// Which indices have how many replicas, and the requests that change it. Pure.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/requests/requests.h"

namespace esaas::reconcile {

/// `pattern` is a name, or has '*' in it for any text; "_all" is every name.
bool matches(std::string_view pattern, std::string_view name);
/// One of the patterns does; none at all: every name.
bool matches_any(const google::protobuf::RepeatedPtrField<std::string>& patterns, std::string_view name);

/// The same of an index, which may be named by an alias or its data stream too.
bool is_named(const google::protobuf::RepeatedPtrField<std::string>& patterns, const IndexInfo& index);
/// Each pattern is tried on each name and alias, on the controller's thread. Why that is too much work; nothing: it is
/// not.
std::optional<std::string> refuse_costly_patterns(const google::protobuf::RepeatedPtrField<std::string>& patterns,
                                                  const Observation& seen);
/// `name` is its own, an alias of it, or its data stream.
bool goes_by(const IndexInfo& index, std::string_view name);

/// The number of replicas follows the number of nodes by itself.
bool expands_by_itself(const IndexInfo& index);

/// "a, b, c and 4 more".
std::string listed(const std::vector<std::string>& names, std::size_t shown = 5);

/// One request for each number of replicas that the indices have now, and for as many of them as fit into a path. The
/// subject is the indices' names.
std::vector<WantedRequest> replicas_requests(std::string_view purpose, const std::vector<const IndexInfo*>& indices,
                                             std::uint32_t replicas);

}  // namespace esaas::reconcile
