// Use as files: CSV, JSON lines, CloudEvents and FOCUS, in pages or as one stream.

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "api/routes/billing/workbook.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "api/routes/turn.h"
#include "api/routes/visible.h"
#include "store/billing/calendars.h"
#include "store/export/usage_file.h"
#include "store/views/pace.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
using store::UsageFile;
using store::UsageFileFormat;
using store::UsagePlace;

constexpr std::uint64_t kPageMax = 10'000;
constexpr std::uint64_t kPieceRecords = 500;
/// A workbook is made in memory, and sent as a whole.
constexpr std::uint64_t kWorkbookRowsMax = 50'000;

struct ExportRequest {
  UsagePlace place;
  bool is_new = false;      ///< neither a cursor nor an event says where and as of when
  std::uint64_t limit = 0;  ///< 0: all of it, as a stream
  bool is_workbook = false;
};

UsageFileFormat format_of(std::string_view name) {
  for (const auto format : {UsageFileFormat::kJsonLines, UsageFileFormat::kCloudEvents, UsageFileFormat::kFocus,
                            UsageFileFormat::kFocus11}) {
    if (store::name_of(format) == name) return format;
  }
  return UsageFileFormat::kCsv;
}

std::string_view content_type(const UsagePlace& place) {
  if (place.is_compressed) return "application/zstd";
  const bool is_csv = place.format == UsageFileFormat::kCsv || store::is_focus(place.format);
  return is_csv ? "text/csv; charset=utf-8" : "application/x-ndjson";
}

/// The range is the cursor's when there is one; another one beside it is refused.
Result<void> place_by_cursor(const std::string& cursor, std::optional<Time> from, std::optional<Time> to,
                             std::uint64_t until_seq, UsagePlace& place) {
  ESAAS_CHECK(place.read(cursor));
  const bool is_same = from.value_or(place.from) == place.from && to.value_or(place.to) == place.to &&
                       (until_seq == 0 || until_seq == place.as_of_seq);
  if (is_same) return {};
  return fail(ErrorCode::kInvalidArgument, "cursor: belongs to another range or until_seq", "cursor",
              "cursor_of_this_export");
}

/// The end of the longest range of which all is known. A program that cannot write the log knows nothing after its
/// newest event; the time of events never decreases, whatever clocks do. After a start Mesos is asked first what ended
/// while no controller ran.
Time known_until(const Call& call) {
  const Time newest = from_us(call.foundation.log.last_time_at_us());
  const loop::ControllerStatus status = call.foundation.front.status();
  const Time known = status.log_writable ? std::max(newest, call.foundation.now()) : newest;
  return std::min(known, status.use_known_until.value_or(known));
}

/// By the calendar of the tenant that is exported, or by UTC. Nothing: no month is named.
asio::awaitable<Result<std::optional<store::Stretch>>> read_month(const Call& call) {
  Query query(call.target);
  const std::string named = query.text("month");
  if (named.empty()) co_return std::nullopt;
  ESAAS_CO_TRY(const billing::Month month, billing::Month::parse(named));
  std::string tenant = query.text("tenant");
  bind_tenant(call, tenant);
  std::function<Result<store::Stretch>()> read = [&log = call.foundation.log, tenant,
                                                  month]() -> Result<store::Stretch> {
    ESAAS_TRY(const store::Calendars calendars, store::Calendars::read(log));
    return store::Stretch(calendars.of(tenant).begin_of(month), calendars.of(tenant).end_of(month));
  };
  co_return co_await call.foundation.reads.run<store::Stretch>(call.exchange, std::move(read));
}

Result<ExportRequest> read_request(const Call& call, const std::optional<store::Stretch>& month) {
  Query query(call.target);
  ExportRequest request;
  UsagePlace& place = request.place;
  auto from = query.time("from", call.foundation.now());
  const auto to = query.time("to", call.foundation.now());
  if (!query.text("month").empty() && (from || to)) {
    return fail(ErrorCode::kInvalidArgument, "month: cannot be combined with from or to", "month", "month_or_range");
  }
  if (month) from = month->first;
  const std::string format = query.choice("format", "csv|jsonl|cloudevents|focus|focus-1.1|xlsx");
  request.is_workbook = format == "xlsx";
  place.format = format_of(request.is_workbook ? "jsonl" : format);
  place.is_compressed = query.choice("compression", "none|zstd") == "zstd";
  place.tenant = query.text("tenant");
  place.cluster = query.text("cluster");
  const std::string cursor = query.text("cursor");
  const std::uint64_t until_seq = query.number("until_seq", 1, UINT64_MAX, 0);
  const std::uint64_t skip = query.number("skip", 0, INT64_MAX, 0);
  request.limit = query.number("limit", 1, kPageMax, 0);
  ESAAS_CHECK(query.done());
  if (request.is_workbook && (place.is_compressed || !cursor.empty() || skip != 0 || request.limit != 0)) {
    return fail(ErrorCode::kInvalidArgument, "format: xlsx comes as one whole file, without pages or compression",
                "format", "whole_file");
  }
  if (request.is_workbook) request.limit = kWorkbookRowsMax;
  bind_tenant(call, place.tenant);
  if (!cursor.empty()) {
    ESAAS_CHECK(place_by_cursor(cursor, from, to, until_seq, place));
  } else {
    request.is_new = until_seq == 0;
    const Time known = known_until(call);
    if (request.is_new && to && *to > known) {
      return fail(ErrorCode::kInvalidArgument,
                  "to: usage until " + to_rfc3339(*to) + " is not known yet; omit it to export up to now", "to",
                  "not_in_the_future");
    }
    place.as_of_seq = until_seq;
    if (month && month->first >= known) {
      return fail(ErrorCode::kInvalidArgument, "month: has not begun", "month", "not_in_the_future");
    }
    place.to = month ? std::min(month->second, known) : to.value_or(known);
    place.from = from.value_or(place.to - std::chrono::days{30});
  }
  if (place.record > UINT64_MAX - skip) {
    return fail(ErrorCode::kInvalidArgument, "skip: is past the end", "skip", "range");
  }
  place.record += skip;
  return request;
}

/// A file that is read bit by bit. Shared with the read that is under way, which may outlive the request.
struct Reading {
  store::Pace pace;
  std::optional<UsageFile> file;  ///< reads at the pace
  std::string page = {};          ///< with a limit
};

/// One turn of a reader on the pool: of a long log the fold alone takes longer than an answer may, and the other reads
/// wait for less.
constexpr std::chrono::milliseconds kTurn{250};

asio::awaitable<Result<bool>> read_for_a_turn(const Reads& reads, std::shared_ptr<http::Exchange> exchange,
                                              std::shared_ptr<Reading> reading,
                                              std::function<Result<bool>(Reading&)> step) {
  if (exchange->stopping()) co_return fail(ErrorCode::kUnavailable, "the server is stopping");
  const auto time = std::min(kTurn, exchange->limits.answer_timeout / 4);
  std::function<Result<bool>()> turn = [reading, time, step = std::move(step)] {
    reading->pace.begin(time);
    return step(*reading);
  };
  co_return co_await reads.run<bool>(std::move(exchange), std::move(turn));
}

/// So many requests take turns until they are done, at the most: each stands in the line of all reads again and again,
/// and goes on when its client has gone.
constexpr int kLongReadsMax = 16;

Result<Turn> begin_long_read(const Call& call) {
  for (int i = 0; i < kLongReadsMax; ++i) {
    if (Turn turn = take_turn(call.foundation.log, "exports/" + std::to_string(i))) return turn;
  }
  return fail(
      ErrorCode::kResourceExhausted,
      std::to_string(kLongReadsMax) + " exports are already seeking their start or reading a page: try again later", "",
      "exports_at_once_max");
}

/// Takes turns until the step says that all is done, however long that is.
asio::awaitable<Result<void>> read_in_turns(const Reads& reads, std::shared_ptr<http::Exchange> exchange,
                                            std::shared_ptr<Reading> reading,
                                            std::function<Result<bool>(Reading&)> step) {
  for (bool is_done = false; !is_done;) {
    ESAAS_CO_TRY(is_done, co_await read_for_a_turn(reads, exchange, reading, step));
  }
  co_return Result<void>();
}

/// The whole file from its place on.
class FileStream final : public http::BodyStream {
 public:
  FileStream(const Call& call, std::shared_ptr<Reading> reading)
      : reads_(call.foundation.reads), exchange_(call.exchange), reading_(std::move(reading)) {}

  asio::awaitable<Result<bool>> next(std::string& piece) override {
    std::function<Result<bool>(Reading&)> step = [](Reading& reading) -> Result<bool> {
      UsageFile& file = *reading.file;
      reading.page.clear();
      ESAAS_CHECK(file.next_piece(file.place().is_compressed ? store::kRecordsPerFrame : kPieceRecords, reading.page));
      return file.at_end();
    };
    ESAAS_CO_TRY(const bool is_done, co_await read_for_a_turn(reads_, exchange_, reading_, std::move(step)));
    piece.swap(reading_->page);
    co_return !is_done;
  }

 private:
  const Reads reads_;
  std::shared_ptr<http::Exchange> exchange_;
  std::shared_ptr<Reading> reading_;
};

asio::awaitable<Result<std::shared_ptr<Reading>>> open(const Call& call, const UsagePlace& place) {
  std::function<Result<std::shared_ptr<Reading>>()> read = [&log = call.foundation.log,
                                                            place]() -> Result<std::shared_ptr<Reading>> {
    auto reading = std::make_shared<Reading>();
    ESAAS_TRY(reading->file, UsageFile::open(log, place, &reading->pace));
    return reading;
  };
  co_return co_await call.foundation.reads.run<std::shared_ptr<Reading>>(call.exchange, std::move(read));
}

/// Up to the limit; or only to where it begins, which has to be there.
Result<bool> read_on(Reading& reading, std::uint64_t end) {
  UsageFile& file = *reading.file;
  if (file.place().record < end) ESAAS_CHECK(file.next_piece(end - file.place().record, reading.page));
  if (file.at_end()) return true;
  // Whether there is another page.
  return file.place().record < end ? Result<bool>(false) : file.begin();
}

/// From then on no event can be logged any more that is of before the end of the range.
asio::awaitable<Result<void>> complete(const Call& call, UsagePlace& place) {
  const store::EventLog& log = call.foundation.log;
  if (to_us(place.to) > log.last_time_at_us()) {
    // What the controller has taken before this is durable when it answers.
    std::vector<loop::Submission> nothing;
    ESAAS_CO_CHECK(co_await submit_all(call, std::move(nothing)));
  }
  place.as_of_seq = log.last_seq();
  place.is_complete = true;
  co_return Result<void>();
}

Answer answer_workbook(const Call& call, std::shared_ptr<Reading> reading) {
  if (!reading->file->at_end()) {
    co_return fail(ErrorCode::kInvalidArgument,
                   "format: the workbook would have more than " + std::to_string(kWorkbookRowsMax) +
                       " rows; choose fewer days or one tenant, or use esaas usage --export --format xlsx",
                   "format", "workbook_rows_max");
  }
  std::function<Result<std::string>()> write = [reading] { return workbook_of(reading->page, {"from", "to"}); };
  http::Response response;
  response.content_type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
  ESAAS_CO_TRY(response.body,
               co_await call.foundation.reads.run<std::string>(call.exchange, std::move(write), ReadKind::kScan));
  co_return response;
}

}  // namespace

Answer export_usage(Call& call) {
  ESAAS_CO_TRY(const auto month, co_await read_month(call));
  ESAAS_CO_TRY(auto request, read_request(call, month));
  if (request.is_new) ESAAS_CO_CHECK(co_await complete(call, request.place));
  // A stream from the first record on begins at once, and is silent while the log is folded.
  const bool begins_at_once = request.limit == 0 && request.place.record == 0;
  Turn one_of_few;
  if (!begins_at_once) {
    ESAAS_CO_TRY(one_of_few, begin_long_read(call));
  }
  ESAAS_CO_TRY(const std::shared_ptr<Reading> reading, co_await open(call, request.place));
  const UsageFile& file = *reading->file;
  const std::uint64_t end = request.limit == 0 ? 0 : request.place.record + request.limit;
  if (!begins_at_once) {
    std::function<Result<bool>(Reading&)> step = [end](Reading& one) { return read_on(one, end); };
    ESAAS_CO_CHECK(co_await read_in_turns(call.foundation.reads, call.exchange, reading, std::move(step)));
  }
  if (request.is_workbook) co_return co_await answer_workbook(call, reading);
  http::Response response;
  response.content_type = content_type(request.place);
  response.headers.emplace_back("ESaaS-Cursor", request.place.to_text());
  response.headers.emplace_back("ESaaS-Until-Seq", std::to_string(request.place.as_of_seq));
  response.headers.emplace_back("ESaaS-Until", to_rfc3339(file.until()));
  if (request.limit == 0) {
    response.stream = std::make_unique<FileStream>(call, reading);
    co_return response;
  }
  if (!file.at_end()) response.headers.emplace_back("ESaaS-Next-Cursor", file.place().to_text());
  response.body = std::move(reading->page);
  co_return response;
}

}  // namespace esaas::api
