#include "store/export/usage_file.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "store/export/cloud_events.h"
#include "store/export/focus_records.h"
#include "store/export/interval_records.h"
#include "store/export/zstd_frames.h"
#include "store/views/time_search.h"

namespace esaas::store {
namespace {

/// Of years with four digits, as RFC 3339 has them: 0001 to 9999.
constexpr std::int64_t kMomentMinUs = -62'135'596'800'000'000;
constexpr std::int64_t kMomentMaxUs = 253'402'300'799'999'999;
/// A cursor's version is 1, and these on top.
constexpr unsigned kCompleteBit = 1;
constexpr unsigned kWholeEventsBit = 2;
constexpr std::size_t kCheckDigits = 16;

std::unexpected<Error> bad_cursor(std::string detail) {
  return fail(ErrorCode::kInvalidArgument, "cursor: " + std::move(detail), "cursor", "cursor_of_this_export");
}

/// The next part up to a dot.
std::string_view take_part(std::string_view& text) {
  const auto dot = text.find('.');
  const std::string_view part = text.substr(0, dot);
  text.remove_prefix(dot == std::string_view::npos ? text.size() : dot + 1);
  return part;
}

template <typename Number>
bool take_number(std::string_view& text, Number& number) {
  const std::string_view part = take_part(text);
  const auto read = std::from_chars(part.data(), part.data() + part.size(), number);
  return read.ec == std::errc() && read.ptr == part.data() + part.size();
}

bool has_whole_events(const UsagePlace& place) {
  return place.format == UsageFileFormat::kCloudEvents && !place.cuts_cloud_events;
}

FocusVersion version_of(UsageFileFormat format) {
  return format == UsageFileFormat::kFocus11 ? FocusVersion::k11 : FocusVersion::k10;
}

Result<std::unique_ptr<RecordSource>> make_source(const EventLog& log, const UsagePlace& place, Time until,
                                                  const Pace* pace) {
  if (is_focus(place.format)) {
    ESAAS_TRY(auto usage, FocusUsage::open(log, {place.from, until, place.tenant, place.cluster, pace}));
    return std::make_unique<FocusRecords>(std::move(usage), version_of(place.format));
  }
  const Time from = has_whole_events(place) ? std::chrono::floor<std::chrono::hours>(place.from) : place.from;
  ESAAS_TRY(UsageCursor cursor, UsageView(log).intervals({from, place.to, until, place.tenant, place.cluster, pace}));
  if (place.format == UsageFileFormat::kCloudEvents) {
    ESAAS_TRY(std::string source, log_source(log));
    const auto range = has_whole_events(place) ? std::optional(std::pair(place.from, until)) : std::nullopt;
    return std::make_unique<CloudEventRecords>(std::move(cursor), std::move(source), range);
  }
  const auto format = place.format == UsageFileFormat::kCsv ? UsageFormat::kCsv : UsageFormat::kJsonLines;
  return std::make_unique<IntervalRecords>(std::move(cursor), format);
}

/// What a file begins with.
std::string header_of(UsageFileFormat format) {
  std::string text;
  if (format == UsageFileFormat::kCsv) append_interval_header(UsageFormat::kCsv, text);
  if (is_focus(format)) text = FocusRecords::header(version_of(format));
  return text;
}

}  // namespace

std::string_view name_of(UsageFileFormat format) {
  switch (format) {
    case UsageFileFormat::kCsv: return "csv";
    case UsageFileFormat::kJsonLines: return "jsonl";
    case UsageFileFormat::kCloudEvents: return "cloudevents";
    case UsageFileFormat::kFocus11: return "focus-1.1";
    case UsageFileFormat::kFocus: break;
  }
  return "focus";
}

bool is_focus(UsageFileFormat format) {
  return format == UsageFileFormat::kFocus || format == UsageFileFormat::kFocus11;
}

std::string UsagePlace::to_text() const {
  std::string text =
      std::to_string(1 + (is_complete ? kCompleteBit : 0) + (has_whole_events(*this) ? kWholeEventsBit : 0));
  for (const std::string& number :
       {std::to_string(as_of_seq), std::to_string(to_us(from)), std::to_string(to_us(to)), std::to_string(record)}) {
    text.append(".").append(number);
  }
  std::string checked = text;
  checked.append(1, '\0').append(name_of(format)).append(is_compressed ? ".zst" : "");
  checked.append(1, '\0').append(tenant).append(1, '\0').append(cluster);
  return text + "." + to_hex(to_bytes(blake2b_256(checked))).substr(0, kCheckDigits);
}

Result<void> UsagePlace::read(std::string_view text) {
  std::string_view rest = text;
  std::int64_t begin_us = 0;
  std::int64_t end_us = 0;
  unsigned version = 0;
  const bool is_known = take_number(rest, version) && version - 1 <= kCompleteBit + kWholeEventsBit;
  is_complete = ((version - 1) & kCompleteBit) != 0;
  cuts_cloud_events = ((version - 1) & kWholeEventsBit) == 0;
  if (!is_known || !take_number(rest, as_of_seq) || !take_number(rest, begin_us) || !take_number(rest, end_us) ||
      !take_number(rest, record)) {
    return bad_cursor("was not returned by an export");
  }
  // What a cursor says was checked when it was made, and anybody can make one.
  if (begin_us < kMomentMinUs || end_us > kMomentMaxUs || begin_us >= end_us) {
    return bad_cursor("was not returned by an export");
  }
  from = from_us(begin_us);
  to = from_us(end_us);
  if (to_text() != text) return bad_cursor("belongs to another format, compression, tenant or cluster");
  return {};
}

Result<UsageFile> UsageFile::open(const EventLog& log, const UsagePlace& place, const Pace* pace) {
  if (place.as_of_seq > log.last_seq()) {
    return fail(ErrorCode::kInvalidArgument, "the log has no event " + std::to_string(place.as_of_seq), "until_seq",
                "in_the_log");
  }
  if (place.from >= place.to) {
    return fail(ErrorCode::kInvalidArgument,
                "from: " + to_rfc3339(place.from) + " must be before " + to_rfc3339(place.to), "from",
                "from_before_to");
  }
  if (place.as_of_seq == 0) {
    UsageFile empty(place, place.from);
    empty.at_end_ = true;
    return empty;
  }
  ESAAS_TRY(const event::Event newest, log.read_one(place.as_of_seq));
  UsagePlace range = place;
  if (is_focus(place.format)) {
    range.from = std::chrono::floor<std::chrono::seconds>(place.from);
    range.to = std::chrono::floor<std::chrono::seconds>(place.to);
  }
  Time until = range.to;
  if (!place.is_complete) until = std::clamp(from_us(newest.time_at_us()), range.from, range.to);
  if (is_focus(place.format)) until = std::chrono::floor<std::chrono::seconds>(until);
  UsageFile file(place, until);
  file.past_ = std::make_unique<PastLog>(log, place.as_of_seq, newest.time_at_us());
  if (place.tenant.empty()) {
    ESAAS_TRY(const std::uint64_t first_after, first_seq_at(log, until));
    file.past_->keep_names_from(first_after);
  }
  ESAAS_TRY(file.source_, make_source(*file.past_, range, until, pace));
  if (pace == nullptr) {
    ESAAS_TRY(const bool is_begun, file.begin());
    ESAAS_ASSERT(is_begun, "nothing interrupts without a pace");
  }
  return file;
}

Result<bool> UsageFile::begin() {
  for (; source_ != nullptr && passed_ < place_.record; ++passed_) {
    const auto is_there = source_->next(nullptr);
    if (!is_there && is_pause(is_there.error())) return false;
    if (!is_there) return std::unexpected(is_there.error());
    if (!*is_there) return bad_cursor("is past the end");
  }
  return look_ahead();
}

/// False: the pace is over.
Result<bool> UsageFile::look_ahead() {
  if (is_ahead_ || at_end_) return true;
  ahead_.clear();
  const auto is_there = source_->next(&ahead_);
  if (!is_there && is_pause(is_there.error())) return false;
  if (!is_there) return std::unexpected(is_there.error());
  is_ahead_ = *is_there;
  at_end_ = !is_ahead_;
  return true;
}

Result<void> UsageFile::next_piece(std::uint64_t records_max, std::string& out) {
  std::string& lines = place_.is_compressed ? frame_ : out;
  const bool is_first = place_.record == 0 && !std::exchange(has_header_, true);
  if (is_first) lines += header_of(place_.format);
  is_frame_due_ = is_frame_due_ || is_first;  // no compressed file is empty
  if (place_.is_compressed) {
    records_max = std::min(records_max, kRecordsPerFrame - place_.record % kRecordsPerFrame);
  }
  ESAAS_TRY(bool goes_on, begin());
  std::uint64_t records = 0;
  while (goes_on && !at_end_ && records < records_max) {
    lines += ahead_;
    is_ahead_ = false;
    is_frame_due_ = true;
    ++records;
    passed_ = ++place_.record;
    ESAAS_TRY(goes_on, look_ahead());
  }
  const bool is_whole = at_end_ || records == records_max;
  if (!place_.is_compressed || !is_whole || !is_frame_due_) return {};
  is_frame_due_ = false;
  return append_zstd_frame(std::exchange(frame_, {}), out);
}

}  // namespace esaas::store
