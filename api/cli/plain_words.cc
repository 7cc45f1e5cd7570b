#include "api/cli/plain_words.h"

#include <algorithm>

#include "api/cli/output.h"
#include "core/base/proto_json.h"
#include "store/views/sentence.h"
#include "store/views/timeline_entry.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

std::string spaced(std::string name) {
  std::ranges::replace(name, '_', ' ');
  return name;
}

std::string change_of(const json::object& item) {
  model::Request request;
  const json::value* asked = item.if_contains("request");
  const bool is_operation = asked != nullptr && from_json(*asked, request) && request.kind_case() != 0;
  if (is_operation) return store::request_in_words(request);
  if (cell(item, "action") == "request") return cell(item, "method") + " " + cell(item, "url");
  return spaced(cell(item, item.contains("action") ? "action" : "request"));
}

}  // namespace

void add_plain_words(json::array& items, const std::string& user) {
  for (json::value& value : items) {
    json::object& item = value.as_object();
    std::string change = change_of(item);
    if (cell(item, "reason") != "-") change += " (" + cell(item, "reason") + ")";
    const std::string outcome = cell(item, item.contains("outcome") ? "outcome" : "status");
    if (outcome != "succeeded" && cell(item, "detail") != "-") change += ": " + cell(item, "detail");
    item["by"] = cell(item, item.contains(user + "_name") ? user + "_name" : user);
    item["change"] = change;
  }
}

}  // namespace esaas::api::cli
