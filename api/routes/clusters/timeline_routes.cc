// What happened to a cluster, in plain words.

#include <boost/json/array.hpp>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "core/base/proto_json.h"
#include "store/views/index_walk.h"
#include "store/views/operation_view.h"
#include "store/views/timeline_view.h"
#include "store/views/user_names.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

Result<json::object> entry_json(const store::TimelineEntry& entry, store::UserNames& names) {
  json::object object{{"seq", entry.seq},
                      {"at", to_rfc3339(from_us(entry.at_us))},
                      {"kind", entry.kind},
                      {"severity", entry.severity},
                      {"text", entry.text}};
  const auto put = [&](std::string_view name, const std::string& text) {
    if (!text.empty()) object[name] = text;
  };
  put("node", entry.node);
  put("task_id", entry.task_id);
  put("operation_id", entry.operation_id);
  put("reason", entry.reason);
  put("user", entry.user);
  if (!entry.user.empty()) {
    ESAAS_TRY(const std::string* name, names.of(entry.user));
    put("user_name", *name);
  }
  if (!entry.lines.empty()) object["lines"] = json::array(entry.lines.begin(), entry.lines.end());
  if (entry.request) object["request"] = esaas::to_json(*entry.request);
  return object;
}

}  // namespace

Answer get_timeline(Call& call) {
  Query query(call.target);
  const Time now = call.foundation.now();
  const store::TimelineQuery asked{.kind = query.optional_choice("kind", store::kTimelineKinds),
                                   .node = query.text("node"),
                                   .from = query.time("from", now),
                                   .to = query.time("to", now),
                                   .cursor = query.number("cursor", 1, UINT64_MAX, 0),
                                   .limit = query.number("limit", 1, store::kViewPageMax, 100)};
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(auto cluster, find_cluster(call, call.parameters[0]));
  std::function<Result<json::object>()> read = [&log = call.foundation.log, head = call.foundation.front.head(), asked,
                                                cluster = std::move(cluster)]() -> Result<json::object> {
    ESAAS_TRY(const store::TimelinePage page, store::timeline(log, *cluster, asked));
    store::UserNames names(log, head);
    json::array items;
    for (const store::TimelineEntry& entry : page.entries) {
      ESAAS_TRY(json::object item, entry_json(entry, names));
      items.push_back(std::move(item));
    }
    json::object object;
    object["items"] = std::move(items);
    if (page.next_cursor != 0) object["next_cursor"] = std::to_string(page.next_cursor);
    return object;
  };
  ESAAS_CO_TRY(auto object, co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read)));
  co_return http::json_response(std::move(object));
}

}  // namespace esaas::api
