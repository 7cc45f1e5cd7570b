// Reading a cluster's documents, and what its clients search for.

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <algorithm>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/data/audited_read.h"
#include "api/routes/data/search.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/text.h"
#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/fleet/reports/query_shapes.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

constexpr std::size_t kGroupsShown = 50;

/// The first read of a secured cluster waits for its user.
asio::awaitable<Result<es::RequestAnswer>> ask_engine(const Call& call, const std::string& cluster,
                                                      const loop::EngineRead& read) {
  using Answered = Result<es::RequestAnswer>;
  asio::steady_timer pause(co_await asio::this_coro::executor);
  for (int attempts_left = 40;; --attempts_left) {
    std::function<void(std::function<void(Answered)>)> start = [&](std::function<void(Answered)> answer) {
      call.foundation.front.read_documents(cluster, read, std::move(answer));
    };
    Answered answer = co_await ask_in_share(call.exchange, call.foundation.shares->searches, std::move(start),
                                            "the request timed out", engine_timeout(call.exchange->limits));
    if (answer || answer.error().rule != loop::kSearchUserPending || attempts_left == 0) co_return answer;
    pause.expires_after(std::chrono::milliseconds{250});
    co_await pause.async_wait(asio::use_awaitable);
  }
}

json::array groups_json(const std::vector<haproxy::Search>& searches, bool by_time) {
  std::vector<reports::QueryGroup> groups = reports::group_searches(searches);
  std::ranges::stable_sort(groups, std::greater{}, [&](const auto& one) { return by_time ? one.total_ms : one.count; });
  json::array items;
  for (const reports::QueryGroup& group : std::span(groups).first(std::min(groups.size(), kGroupsShown))) {
    items.push_back(json::object{{"user", group.user},
                                 {"path", group.path},
                                 {"shape", group.shape},
                                 {"count", group.count},
                                 {"percent", (group.count * 100 + searches.size() / 2) / searches.size()},
                                 {"mean_ms", group.total_ms / group.count},
                                 {"max_ms", group.max_ms},
                                 {"last_at", to_rfc3339(group.last_at)}});
  }
  return items;
}

}  // namespace

Answer search_documents(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  ESAAS_CO_TRY(const Search search, read_search(std::move(body), call.foundation.now()));
  command::NoteDocumentsRead note{cluster->name(), search.indices, "_search"};
  ESAAS_CO_CHECK(co_await audit_read(call, *cluster, std::move(note)));
  const std::string& version = cluster->spec().version();
  loop::EngineRead read = request_for(search, version);
  auto answer = co_await ask_engine(call, cluster->name(), read);
  const bool is_too_large = !answer && answer.error().detail.contains("body limit exceeded");
  if (is_too_large) {
    read = request_for(search, version, Asked::kWithoutFields);
    answer = co_await ask_engine(call, cluster->name(), read);
  }
  ESAAS_CO_CHECK(answer);
  std::string failure =
      is_too_large ? "These documents exceed 16 MiB together, so their fields are left out. Ask for fewer." : "";
  if (search.query.contains(':') && answer->body.contains(R"("hits":[])")) {
    read = request_for(search, version, Asked::kQueryCheck);
    const auto checked = co_await ask_engine(call, cluster->name(), read);
    if (checked) failure = query_failure(*checked);
  }
  std::function<Result<http::Response>()> write = [search, failure,
                                                   answer = std::move(*answer)]() -> Result<http::Response> {
    ESAAS_TRY(json::object found, present(search, answer));
    if (!failure.empty()) found["failure"] = failure;
    return http::json_response(found);
  };
  co_return co_await call.foundation.reads.run<http::Response>(call.exchange, std::move(write));
}

Answer send_request(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  ESAAS_CO_TRY(const TypedRequest typed, read_typed_request(std::move(body)));
  command::NoteDocumentsRead note{cluster->name(), to_valid_utf8(typed.indices), typed.endpoint};
  ESAAS_CO_CHECK(co_await audit_read(call, *cluster, std::move(note)));
  ESAAS_CO_TRY(auto answer, co_await ask_engine(call, cluster->name(), typed.read));
  std::function<Result<http::Response>()> write = [answer = std::move(answer)]() -> Result<http::Response> {
    return http::json_response(json::object{{"status", answer.status}, {"body", to_valid_utf8(answer.body)}});
  };
  co_return co_await call.foundation.reads.run<http::Response>(call.exchange, std::move(write));
}

Answer list_queries(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  using Sampled = Result<haproxy::Searches>;
  std::function<void(std::function<void(Sampled)>)> start = [&](std::function<void(Sampled)> answer) {
    call.foundation.front.read_searches(cluster->name(), std::move(answer));
  };
  ESAAS_CO_TRY(auto sampled, co_await ask_in_share(call.exchange, call.foundation.shares->searches, std::move(start),
                                                   "the request timed out"));
  std::function<Result<http::Response>()> write = [sampled = std::move(sampled)]() -> Result<http::Response> {
    return http::json_response(json::object{{"sampled", sampled.recent.size()},
                                            {"slow_ms", haproxy::kSlowMs},
                                            {"frequent", groups_json(sampled.recent, false)},
                                            {"slow", groups_json(sampled.slow, true)}});
  };
  co_return co_await call.foundation.reads.run<http::Response>(call.exchange, std::move(write));
}

}  // namespace esaas::api
