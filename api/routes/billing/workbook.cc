#include "api/routes/billing/workbook.h"

#include <boost/json/serialize.hpp>

#include <xlsxwriter.h>

#include <cstdio>
#include <fstream>
#include <sstream>
#include <utility>

#include "core/base/proto_json.h"
#include "core/base/time.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

constexpr lxw_row_t kRowsMax = 1'048'576;
constexpr double kColumnWidth = 20;  // shows a moment
/// 1970-01-01 as a spreadsheet counts days.
constexpr double kEpochDay = 25'569;
constexpr double kUsPerDay = 86'400'000'000;

}  // namespace

struct Workbook::Book {
  lxw_workbook* workbook = nullptr;
  lxw_worksheet* sheet = nullptr;
  lxw_format* head = nullptr;
  lxw_format* moment = nullptr;
  lxw_row_t row = 0;
};

Workbook::Workbook(const std::string& path, std::set<std::string_view> moments)
    : path_(path), moments_(std::move(moments)), book_(std::make_unique<Book>()) {
  lxw_workbook_options options{.constant_memory = LXW_TRUE, .tmpdir = nullptr, .use_zip64 = LXW_TRUE};
  book_->workbook = workbook_new_opt(path_.c_str(), &options);
  book_->head = workbook_add_format(book_->workbook);
  format_set_bold(book_->head);
  book_->moment = workbook_add_format(book_->workbook);
  format_set_num_format(book_->moment, "yyyy-mm-dd hh:mm:ss");
}

Workbook::~Workbook() {
  if (book_->workbook != nullptr) lxw_workbook_free(book_->workbook);
}

void Workbook::begin_sheet(const json::object& record) {
  book_->sheet = workbook_add_worksheet(book_->workbook, nullptr);
  worksheet_freeze_panes(book_->sheet, 1, 0);
  worksheet_set_column(book_->sheet, 0, static_cast<lxw_col_t>(record.size()), kColumnWidth, nullptr);
  lxw_col_t column = 0;
  for (const auto& member : record) {
    worksheet_write_string(book_->sheet, 0, column++, std::string(member.key()).c_str(), book_->head);
  }
  book_->row = 1;
}

void Workbook::write(std::uint16_t column, std::string_view name, const json::value& value) {
  if (value.is_number()) {
    worksheet_write_number(book_->sheet, book_->row, column, value.to_number<double>(), nullptr);
    return;
  }
  if (value.is_bool()) {
    worksheet_write_boolean(book_->sheet, book_->row, column, value.get_bool() ? 1 : 0, nullptr);
    return;
  }
  const std::string text = value.is_string() ? std::string(value.get_string()) : json::serialize(value);
  const auto time = moments_.contains(name) ? parse_rfc3339(text) : fail(ErrorCode::kInvalidArgument, "no moment");
  if (time) {
    const double days = kEpochDay + static_cast<double>(to_us(*time)) / kUsPerDay;
    worksheet_write_number(book_->sheet, book_->row, column, days, book_->moment);
  } else {
    worksheet_write_string(book_->sheet, book_->row, column, text.c_str(), nullptr);
  }
}

void Workbook::add(const json::object& record) {
  if (book_->sheet == nullptr || book_->row == kRowsMax) begin_sheet(record);
  std::uint16_t column = 0;
  for (const auto& member : record) write(column++, member.key(), member.value());
  ++book_->row;
}

Result<void> Workbook::finish() {
  const lxw_error failed = workbook_close(std::exchange(book_->workbook, nullptr));
  if (failed == LXW_NO_ERROR) return {};
  return fail(ErrorCode::kInternal, "cannot write " + path_ + ": " + lxw_strerror(failed));
}

Result<std::string> workbook_of(std::string_view lines, std::set<std::string_view> moments) {
  // The library writes only to a path. This file has no name, so nobody else can open it and nothing is left of it.
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::tmpfile(), &std::fclose);
  if (file == nullptr) return fail(ErrorCode::kInternal, "cannot write a temporary file");
  const std::string path = "/proc/self/fd/" + std::to_string(::fileno(file.get()));
  Workbook workbook(path, std::move(moments));
  for (std::size_t end = 0; (end = lines.find('\n')) != std::string_view::npos; lines.remove_prefix(end + 1)) {
    ESAAS_TRY(const json::value record, parse_json(lines.substr(0, end)));
    workbook.add(record.as_object());
  }
  ESAAS_CHECK(workbook.finish());
  std::ostringstream bytes;
  bytes << std::ifstream(path, std::ios::binary).rdbuf();
  return std::move(bytes).str();
}

}  // namespace esaas::api
