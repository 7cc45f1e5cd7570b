#include "reconcilers/companions/kibana/status.h"

#include <boost/json/parse.hpp>
#include <boost/json/value.hpp>

#include <string>

#include "core/base/json_reading.h"

namespace esaas::kibana {
namespace {

namespace json = boost::json;

}  // namespace

Result<void> parse_status(std::string_view body) {
  boost::system::error_code error;
  const json::value status = json::parse({body.data(), body.size()}, error);
  // From 8 on it has a level. A degraded one serves, and is often so for a plugin that nobody uses.
  const std::string level(string_at(status, {"status", "overall", "level"}));
  if (level == "available" || level == "degraded") return {};
  const std::string state(level.empty() ? string_at(status, {"status", "overall", "state"}) : level);
  if (state.empty()) return fail(ErrorCode::kUnavailable, "The response is not from Kibana.");
  if (state == "green") return {};
  const std::string nickname(string_at(status, {"status", "overall", "nickname"}));
  return fail(ErrorCode::kUnavailable, "Kibana is " + state + (nickname.empty() ? "." : " (" + nickname + ")."));
}

}  // namespace esaas::kibana
