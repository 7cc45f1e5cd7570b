#include "api/routes/operations/operation_list.h"

#include <boost/json/array.hpp>

#include <algorithm>
#include <charconv>
#include <memory>
#include <utility>
#include <vector>

#include "api/routes/handlers.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "core/events/event.pb.h"
#include "core/model/ids.h"
#include "store/log/past_log.h"
#include "store/views/operation_view.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

/// The most events that one page is looked for in. The next one goes on behind them.
constexpr std::uint64_t kEventsScannedMax = 200'000;

/// Whose operations are listed.
struct Scope {
  store::FinishedQuery filter;
  command::Caller caller;

  [[nodiscard]] bool holds(const std::string& tenant, const std::string& cluster) const {
    return auth::may_see(caller, tenant) && (filter.tenant.empty() || tenant == filter.tenant) &&
           (filter.cluster.empty() || cluster == filter.cluster);
  }
};

struct ListQuery {
  Scope scope;
  std::string status;                     // "any", "open", or the name of one status
  std::optional<std::size_t> limit;       // of all that the page holds
  std::optional<OperationCursor> cursor;  // absent: the first page

  [[nodiscard]] bool wants_open() const { return scope.filter.status == model::OPERATION_STATUS_UNSPECIFIED; }
  [[nodiscard]] bool wants_finished() const { return status == "any" || !wants_open(); }
};

bool is_given(const Call& call, std::string_view name) {
  return std::ranges::any_of(call.target.query, [name](const auto& parameter) { return parameter.first == name; });
}

Result<ListQuery> read_list_query(const Call& call) {
  Query query(call.target);
  ListQuery list;
  list.scope.caller = call.caller;
  auto& filter = list.scope.filter;
  filter.tenant = query.text("tenant");
  filter.cluster = query.text("cluster");
  list.status = query.choice("status", "any|open|queued|running|succeeded|failed|cancelled");
  const auto limit = query.number("limit", 1, store::kViewPageMax, kFinishedOperations);
  if (is_given(call, "limit")) list.limit = limit;
  const std::string cursor = query.text("cursor");
  ESAAS_CHECK(query.done());
  for (const auto status :
       {model::OPERATION_STATUS_SUCCEEDED, model::OPERATION_STATUS_FAILED, model::OPERATION_STATUS_CANCELLED}) {
    if (list.status == store::name_of(status)) filter.status = status;
  }
  if (!is_given(call, "cursor")) return list;
  list.cursor = OperationCursor::parse(cursor);
  if (!list.cursor || std::max(list.cursor->began, list.cursor->seen) > call.foundation.log.last_seq()) {
    return fail(ErrorCode::kInvalidArgument, "cursor: must be the next_cursor of a previous page", "cursor",
                "next_cursor");
  }
  return list;
}

struct Ended {
  std::vector<state::Operation> operations;
  std::uint64_t seen = 0;
};

/// Operations that were open when the list began and ended before their page came, oldest end first.
Result<Ended> read_ended(const store::EventLog& log, const Scope& scope, const OperationCursor& cursor,
                         std::uint64_t until, std::size_t most) {
  Ended ended{.operations = {}, .seen = until};
  store::PayloadSet ends;
  ends.set(event::Event::kOperationFinished);
  ESAAS_TRY(const auto events, log.read(cursor.seen + 1, {.to_seq = until, .payloads = ends}));
  while (true) {
    ESAAS_TRY(const event::Event* event, events->next());
    if (event == nullptr) return ended;
    const std::string& id = event->operation_finished().id();
    const bool was_shown = model::requested_seq(id).value_or(cursor.before) >= cursor.before;
    if (was_shown || !scope.holds(event->tenant(), event->cluster())) continue;
    if (ended.operations.size() == most) {
      ended.seen = event->seq() - 1;
      return ended;
    }
    ESAAS_TRY(auto operation, store::OperationView(log).find(id));
    ended.operations.push_back(std::move(operation));
  }
}

/// The open ones that fit and come next, newest first.
std::vector<std::shared_ptr<const state::Operation>> matching_open(const ListQuery& list, loop::Picture picture,
                                                                   std::uint64_t before) {
  auto open = std::move(picture.operations);
  std::erase_if(open, [&](const auto& operation) {
    const bool queued = operation->status() == model::OPERATION_STATUS_QUEUED;
    const bool wanted = list.status == "any" || list.status == "open" || list.status == (queued ? "queued" : "running");
    return !wanted || operation->requested_seq() >= before ||
           !list.scope.holds(operation->tenant(), operation->cluster());
  });
  std::ranges::sort(open, std::ranges::greater{}, [](const auto& operation) { return operation->requested_seq(); });
  return open;
}

/// One page while it is made.
class OperationPage {
 public:
  OperationPage(const Call& call, ListQuery list) : call_(call), list_(std::move(list)) {}

  asio::awaitable<Result<http::Response>> make() {
    const bool begins = !list_.cursor;
    OperationCursor cursor = list_.cursor.value_or(OperationCursor{});
    bool is_past_the_open = !list_.wants_open() || (!begins && cursor.seen == 0);
    if (!is_past_the_open) {
      loop::Picture picture = call_.foundation.front.picture_of_operations();
      const std::uint64_t now = picture.seq;
      if (begins) cursor = {.before = now + 1, .began = now, .seen = now};
      ESAAS_CO_CHECK(co_await add_ended(cursor, now));
      is_past_the_open = cursor.seen >= now && add_open(cursor, std::move(picture));
      if (is_past_the_open) cursor = {.before = cursor.began + 1, .began = cursor.began};
    }
    if (!is_past_the_open) {
      next_ = cursor;
    } else if (list_.wants_finished()) {
      ESAAS_CO_CHECK(co_await add_finished(cursor));
    }
    json::object answer;
    if (next_) answer["next_cursor"] = next_->text();
    answer["items"] = std::move(items_);
    co_return http::json_response(answer);
  }

 private:
  asio::awaitable<Result<void>> add_ended(OperationCursor& cursor, std::uint64_t now);
  bool add_open(OperationCursor& cursor, loop::Picture picture);
  asio::awaitable<Result<void>> add_finished(OperationCursor cursor);

  const Call& call_;
  const ListQuery list_;
  std::optional<OperationCursor> next_;
  json::array items_;
};

/// They are shown at once, as what they have become: at their place among the finished ones nobody could tell them from
/// those that were shown while they were open.
asio::awaitable<Result<void>> OperationPage::add_ended(OperationCursor& cursor, std::uint64_t now) {
  if (list_.status != "any") cursor.seen = now;  // what has ended is not asked for
  if (cursor.seen >= now) co_return Result<void>{};
  std::function<Result<Ended>()> read =
      [&log = call_.foundation.log, scope = list_.scope, cursor, until = std::min(now, cursor.seen + kEventsScannedMax),
       most = list_.limit.value_or(kOpenOperationsMax)] { return read_ended(log, scope, cursor, until, most); };
  ESAAS_CO_TRY(const auto ended, co_await call_.foundation.reads.run<Ended>(call_.exchange, std::move(read)));
  for (const auto& operation : ended.operations) items_.push_back(present(operation, *call_.foundation.front.head()));
  cursor.seen = ended.seen;
  co_return Result<void>{};
}

/// True when there are no more.
bool OperationPage::add_open(OperationCursor& cursor, loop::Picture picture) {
  for (const auto& operation : matching_open(list_, std::move(picture), cursor.before)) {
    if (items_.size() >= list_.limit.value_or(kOpenOperationsMax)) return false;
    items_.push_back(present(*operation, *call_.foundation.front.head()));
    cursor.before = operation->requested_seq();
  }
  return true;
}

asio::awaitable<Result<void>> OperationPage::add_finished(OperationCursor cursor) {
  auto query = list_.scope.filter;
  const std::string& own = list_.scope.caller.tenant;
  if (!own.empty() && !query.tenant.empty() && query.tenant != own) co_return Result<void>{};
  if (!own.empty()) query.tenant = own;
  const std::size_t room = list_.limit ? *list_.limit - items_.size() : kFinishedOperations;
  query.limit = std::max<std::size_t>(room, 1);  // on a full page one of them tells that there is a next one
  query.before_seq = cursor.before;
  std::function<Result<store::FinishedPage>()> read = [&log = call_.foundation.log, query,
                                                       began = cursor.began]() -> Result<store::FinishedPage> {
    if (began == 0) return store::OperationView(log).finished(query);
    ESAAS_TRY(const event::Event last, log.read_one(began));
    return store::OperationView(store::PastLog(log, began, last.time_at_us())).finished(query);
  };
  ESAAS_CO_TRY(const auto page,
               co_await call_.foundation.reads.run<store::FinishedPage>(call_.exchange, std::move(read)));
  if (room == 0) {
    if (!page.operations.empty() || page.next_before_seq != 0) next_ = cursor;
    co_return Result<void>{};
  }
  for (const auto& operation : page.operations) items_.push_back(present(operation, *call_.foundation.front.head()));
  if (page.next_before_seq != 0) next_ = {.before = page.next_before_seq, .began = cursor.began};
  co_return Result<void>{};
}

}  // namespace

std::string OperationCursor::text() const {
  std::string text = std::to_string(before);
  if (began != 0) text += "." + std::to_string(began);
  if (seen != 0) text += "." + std::to_string(seen);
  return text;
}

std::optional<OperationCursor> OperationCursor::parse(std::string_view text) {
  OperationCursor cursor;
  const char* at = text.data();
  const char* const end = at + text.size();
  for (std::uint64_t* number : {&cursor.before, &cursor.began, &cursor.seen}) {
    const auto [next, error] = std::from_chars(at, end, *number);
    if (error != std::errc{} || *number == 0) return std::nullopt;
    if (next == end) return cursor;
    if (*next != '.') return std::nullopt;
    at = next + 1;
  }
  return std::nullopt;
}

Answer list_operations(Call& call) {
  ESAAS_CO_TRY(auto list, read_list_query(call));
  co_return co_await OperationPage(call, std::move(list)).make();
}

}  // namespace esaas::api
