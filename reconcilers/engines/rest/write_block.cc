#include "reconcilers/engines/rest/write_block.h"

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

#include <string>

namespace esaas::es {
namespace {

/// With allow_no_indices, 2.x applies the setting to every index when none of those named exists.
constexpr std::string_view kIndexBlockEndpoint = "/_settings?ignore_unavailable=true&allow_no_indices=false";

}  // namespace

SettingRequest index_block_request(std::string_view indices, bool is_blocked, bool is_flooded) {
  boost::json::object settings{{"index.blocks.write", is_blocked}};
  if (is_flooded) settings["index.blocks.read_only_allow_delete"] = true;
  return {"PUT", std::string(indices).append(kIndexBlockEndpoint), boost::json::serialize(settings)};
}

SettingRequest block_until_committed_request(std::string_view indices) {
  const boost::json::object settings{{"index.blocks.write", kUntilCommitted}};
  return {"PUT", std::string(indices).append(kIndexBlockEndpoint), boost::json::serialize(settings)};
}

bool is_index_block(std::string_view path) { return path.contains(kIndexBlockEndpoint); }

SettingRequest waiting_block_request(std::string_view indices) {
  return {"PUT", std::string(indices).append("/_block/write"), {}};
}

SettingRequest cluster_block_request(std::string_view value) {
  model::Setting setting;
  setting.set_key(std::string(kClusterReadOnly));
  setting.set_value(std::string(value));
  return {"PUT", "/_cluster/settings", settings_body({}, {setting})};
}

}  // namespace esaas::es
