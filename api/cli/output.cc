#include "api/cli/output.h"

#include <re2/re2.h>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <iostream>
#include <set>

#include "core/base/redaction.h"
#include "store/export/text_record.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// 0.644129, where JSON's text is 6.44129E-1; as many digits as tell the number apart from its neighbours.
std::string plain_decimal(double number) {
  std::array<char, 1100> digits;  // a double has at most 309 before the point and 767 after it that matter
  const auto written = std::to_chars(digits.data(), digits.data() + digits.size(), number, std::chars_format::fixed);
  return written.ec == std::errc{} ? std::string(digits.data(), written.ptr) : json::serialize(json::value(number));
}

bool is_label(const json::value& value) {
  const auto* object = value.if_object();
  return object != nullptr && object->size() == 2 && object->contains("key") && object->contains("value");
}

std::string to_cell(const json::value& value);

/// "name=data count=3 resources=(mem_mib=512)"; what is empty is left out.
std::string pairs_of(const json::object& object) {
  std::string text;
  for (const auto& [key, member] : object) {
    const std::string shown = member.is_null() ? "" : to_cell(member);
    if (shown.empty()) continue;
    const json::value& first = member.is_array() ? member.get_array().front() : member;
    const bool is_nested = first.is_object() && !is_label(first);
    text.append(text.empty() ? "" : " ").append(key).append(is_nested ? "=(" : "=").append(shown);
    if (is_nested) text += ")";
  }
  return text;
}

std::string to_cell(const json::value& value) {
  if (const auto* text = value.if_string()) return {text->data(), text->size()};
  if (const auto* list = value.if_array()) {
    std::string joined;
    for (const auto& member : *list) {
      const bool has_spaces = member.is_object() && !is_label(member);
      joined += (joined.empty() ? "" : has_spaces ? "; " : ",") + to_cell(member);
    }
    return joined;
  }
  if (is_label(value)) return to_cell(value.at("key")) + "=" + to_cell(value.at("value"));
  if (const auto* object = value.if_object()) return pairs_of(*object);
  if (const auto* number = value.if_double()) return plain_decimal(*number);
  return json::serialize(value);
}

/// Columns are counted in characters, not bytes.
std::size_t width_of(std::string_view text) {
  return static_cast<std::size_t>(
      std::ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; }));
}

/// What a server sends must not move the terminal's cursor.
std::string without_control(std::string text) {
  for (char& c : text) {
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) c = ' ';
  }
  return text;
}

std::vector<std::string> cells_of(const json::value& item, const std::vector<Column>& columns) {
  std::vector<std::string> cells;
  cells.reserve(columns.size());
  for (const auto& column : columns) {
    cells.push_back(item.is_object() ? cell(item.get_object(), column.path) : to_cell(item));
  }
  return cells;
}

/// The lines after the first as the items of a list.
std::string with_list(std::string_view text, std::string_view bullet) {
  std::string shown;
  for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
    shown += without_control(std::string(text.substr(0, end))) + "\n" + std::string(bullet);
    text.remove_prefix(end + 1);
  }
  return shown + without_control(std::string(text));
}

/// It begins as a formula does, and is none.
bool is_negative_number(const std::string& cell) {
  static const re2::RE2 kNegative(R"(-\d+(\.\d+)?)");
  return re2::RE2::FullMatch(cell, kNegative);
}

/// An object, or a sentence.
bool needs_own_line(const json::value& member) {
  if (const auto* text = member.if_string()) return text->ends_with('.') && text->find(' ') != json::string::npos;
  return member.is_object() && !is_label(member);
}

}  // namespace

const json::value* value_at(const json::object& item, std::string_view path) {
  const auto dot = path.find('.');
  const auto* value = item.if_contains(path.substr(0, dot));
  if (value == nullptr || dot == std::string_view::npos) return value;
  const auto* object = value->if_object();
  return object == nullptr ? nullptr : value_at(*object, path.substr(dot + 1));
}

std::string cell(const json::object& item, std::string_view path) {
  const auto* value = value_at(item, path);
  std::string text = value == nullptr || value->is_null() ? "" : without_control(to_cell(*value));
  return text.empty() ? "-" : text;
}

std::string paragraph(const json::object& item, std::string_view path) {
  const auto* value = value_at(item, path);
  return value != nullptr && value->is_string() && !value->get_string().empty() ? with_list(value->get_string(), "  - ")
                                                                                : cell(item, path);
}

std::string field(const json::object& item, const Column& column) {
  const auto* value = value_at(item, column.path);
  const auto* list = value == nullptr ? nullptr : value->if_array();
  if (list != nullptr && !list->empty() && needs_own_line(list->front())) {
    std::string text = std::string(column.head) + ":\n";
    for (const auto& member : *list) text += "  " + with_list(to_cell(member), "    - ") + "\n";
    return text;
  }
  const std::string text = paragraph(item, column.path);
  return text == "-" ? "" : std::string(column.head) + ": " + text + "\n";
}

void add_brief(json::array& items, std::string_view member, std::string_view brief) {
  constexpr std::size_t kBytesMax = 100;
  for (json::value& value : items) {
    json::object& item = value.as_object();
    std::string text = cell(item, member);
    if (text.size() > kBytesMax) {
      std::size_t end = kBytesMax;
      while ((static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U) --end;  // not within a character
      text = text.substr(0, end) + "...";
    }
    item[brief] = text;
  }
}

void leave_out_brief_holds(json::object& holder, std::string_view member) {
  auto* holds = holder.if_contains(member);
  if (holds == nullptr || !holds->is_array()) return;
  json::array lasting;
  for (auto& hold : holds->get_array()) {
    const bool is_brief = hold.is_object() && cell(hold.get_object(), "brief") == "true";
    if (!is_brief) lasting.push_back(std::move(hold));
  }
  *holds = std::move(lasting);
}

std::string_view colour_of(std::string_view cell) {
  if (cell == "green" || cell == "succeeded") return "\x1b[32m";
  if (cell == "yellow" || cell == "cancelled" || cell == "warning") return "\x1b[33m";
  if (cell == "red" || cell == "failed" || cell == "refused" || cell == "lost" || cell == "critical") return "\x1b[31m";
  return "";
}

std::string table(const json::array& items, const std::vector<Column>& columns, bool has_colours) {
  if (items.empty()) return "none\n";
  std::vector<std::vector<std::string>> rows(1);
  for (const auto& column : columns) rows[0].emplace_back(column.head);
  for (const auto& item : items) rows.push_back(cells_of(item, columns));
  std::vector<std::size_t> widths(columns.size());
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < columns.size(); ++i) widths[i] = std::max(widths[i], width_of(row[i]));
  }
  std::string text;
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const std::string_view colour = has_colours ? colour_of(row[i]) : "";
      text.append(colour).append(row[i]).append(colour.empty() ? "" : "\x1b[0m");
      if (i + 1 < columns.size()) text.append(widths[i] - width_of(row[i]) + 2, ' ');
    }
    text += '\n';
  }
  return text;
}

std::string csv(const json::array& items, const std::vector<Column>& columns) {
  std::string text;
  const auto add_line = [&](const std::vector<std::string>& cells) {
    for (std::size_t i = 0; i < cells.size(); ++i) {
      if (i > 0) text += ',';
      if (cells[i] != "-") text += is_negative_number(cells[i]) ? cells[i] : store::csv_field(cells[i]);
    }
    text += "\r\n";
  };
  std::vector<std::string> heads;
  for (const auto& column : columns) heads.emplace_back(column.head);
  add_line(heads);
  for (const auto& item : items) add_line(cells_of(item, columns));
  return text;
}

WideColumns::WideColumns(const json::array& items, std::vector<Column> first) : columns(std::move(first)) {
  std::set<std::string, std::less<>> known;
  for (const Column& column : columns) known.emplace(column.path);
  const auto add = [&](const json::object& item, const std::string& path) {
    if (known.contains(path) || cell(item, path) == "-") return;
    known.insert(path);
    std::string head = path;
    for (char& c : head)
      c = c == '_' || c == '.' ? ' ' : static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    const std::string& kept_path = texts.emplace_back(path);
    columns.push_back({texts.emplace_back(std::move(head)), kept_path});
  };
  for (const json::value& item : items) {
    if (!item.is_object()) continue;
    for (const auto& [name, value] : item.get_object()) {
      if (known.contains(std::string_view(name))) continue;
      const auto* part = value.if_object();
      if (part == nullptr)
        add(item.get_object(), name);
      else
        for (const auto& [inner, ignored] : *part) add(item.get_object(), std::string(name) + "." + std::string(inner));
    }
  }
}

std::string error_text(const Error& error) {
  std::string text = error.detail;
  std::string where;
  if (!error.field.empty()) where = "field " + error.field;
  if (!error.rule.empty()) where += (where.empty() ? "rule " : ", rule ") + error.rule;
  if (!where.empty()) text += " (" + where + ")";
  return text;
}

int print_error(const Error& error) {
  std::cerr << "esaas: " << without_secrets(error_text(error)) << "\n";
  switch (error.code) {
    case ErrorCode::kUnavailable:
    case ErrorCode::kDeadlineExceeded:
    case ErrorCode::kInternal: return kNoServer;
    default: return kRefused;
  }
}

}  // namespace esaas::api::cli
