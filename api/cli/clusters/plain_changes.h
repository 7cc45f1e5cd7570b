#pragma once
// Changes whose command needs no code of its own: the request is one message, and the command has an argument or an
// option for each of its members.

#include <array>
#include <span>
#include <string_view>
#include <utility>

#include "api/http/request.h"
#include "core/model/model.pb.h"

namespace esaas::api {

struct PlainChange {
  http::Verb verb;
  std::string_view path;  ///< of the route
  google::protobuf::Message* (*message)(model::Request& request);
  std::string_view command;  ///< below `esaas cluster indices`
  std::string_view help;
  /// What each member is; repeated names are arguments, and what is left out has no option.
  std::span<const std::pair<std::string_view, std::string_view>> members;
};

inline constexpr std::array<std::pair<std::string_view, std::string_view>, 1> kOnlyIndices{
    {{"indices", "Names or patterns"}}};
inline constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kIndexSettings{
    {{"indices", "Names or patterns"},
     {"refresh_interval", "Time until writes become searchable: 30s, or -1 for never"},
     {"routing", "Shard allocation filter: require.ATTRIBUTE=VALUE, also include. and exclude.; KEY= removes one"}}};

inline constexpr std::array kPlainChanges{
    PlainChange{http::Verb::kPost, "/v1/clusters/{cluster}/indices/open",
                [](model::Request& request) -> google::protobuf::Message* { return request.mutable_open_indices(); },
                "open", "Open indices", kOnlyIndices},
    PlainChange{http::Verb::kPost, "/v1/clusters/{cluster}/indices/close",
                [](model::Request& request) -> google::protobuf::Message* { return request.mutable_close_indices(); },
                "close", "Close indices: they keep their data but cannot be read or written", kOnlyIndices},
    PlainChange{http::Verb::kPut, "/v1/clusters/{cluster}/indices/settings",
                [](model::Request& request) -> google::protobuf::Message* { return request.mutable_index_settings(); },
                "settings", "Set the refresh interval and allocation filters of indices", kIndexSettings},
};

}  // namespace esaas::api
