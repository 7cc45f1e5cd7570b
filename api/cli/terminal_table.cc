#include "api/cli/terminal_table.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <unicode/uchar.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <ctime>
#include <numeric>

#include "api/cli/monitoring/signal_text.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kGap = 2;
/// Narrower than this, a sentence is hard to read.
constexpr std::size_t kWrappedMin = 22;

/// The next character, and the columns that it takes: two in Chinese, none for an accent.
std::pair<std::size_t, std::size_t> next_character(std::string_view text) {
  std::int32_t bytes = 0;
  UChar32 code = 0;
  U8_NEXT(reinterpret_cast<const std::uint8_t*>(text.data()), bytes, static_cast<std::int32_t>(text.size()), code);
  const std::int32_t east_asian = u_getIntPropertyValue(code, UCHAR_EAST_ASIAN_WIDTH);
  const bool is_wide = east_asian == U_EA_WIDE || east_asian == U_EA_FULLWIDTH;
  const auto type = u_charType(code);
  return {bytes, type == U_NON_SPACING_MARK || type == U_FORMAT_CHAR ? 0 : is_wide ? 2 : 1};
}

std::size_t columns_of(std::string_view text) {
  std::size_t width = 0;
  while (!text.empty()) {
    const auto [bytes, columns] = next_character(text);
    width += columns;
    text.remove_prefix(bytes);
  }
  return width;
}

std::string local_time(Time time, bool with_clock) {
  const std::tm local = fmt::localtime(static_cast<std::time_t>(to_us(time) / 1'000'000));
  return with_clock ? fmt::format("{:%Y-%m-%d %H:%M:%S}", local) : fmt::format("{:%Y-%m-%d}", local);
}

std::string distance_text(Time time, Time now) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(std::chrono::abs(now - time)).count();
  if (seconds >= 100 * 86'400) return local_time(time, false);
  const std::string span = seconds < 120          ? fmt::format("{}s", seconds)
                           : seconds < 2 * 3'600  ? fmt::format("{}m", seconds / 60)
                           : seconds < 2 * 86'400 ? fmt::format("{}h", seconds / 3'600)
                                                  : fmt::format("{}d", seconds / 86'400);
  return time <= now ? span + " ago" : "in " + span;
}

struct Laid {
  std::string_view head;
  std::vector<std::string> cells;  ///< the head first
  std::size_t width = 0;
  std::size_t least = 0;  ///< to which it can be wrapped

  [[nodiscard]] bool is_empty() const { return std::ranges::count(cells, "-") + 1 == std::ssize(cells); }
  [[nodiscard]] bool is_prose() const { return least < width; }
  [[nodiscard]] bool has_sentence() const {
    return is_prose() && std::ranges::any_of(
                             cells, [](const std::string& text) { return text.contains(' ') && !text.contains('='); });
  }
};

Laid lay_out(const json::array& items, const Column& column, Time now) {
  Laid laid{column.head, {std::string(column.head)}};
  for (const json::value& item : items)
    laid.cells.push_back(item.is_object() ? human_cell(item.get_object(), column.path, now)
                                          : cell({{"it", item}}, "it"));
  for (const std::string& text : laid.cells) {
    const std::size_t width = columns_of(text);
    const bool can_wrap = text.find_first_of(" ,") != std::string::npos || width < text.size();
    laid.width = std::max(laid.width, width);
    laid.least = std::max(laid.least, can_wrap ? std::min(width, kWrappedMin) : width);
  }
  return laid;
}

std::size_t total(const std::vector<Laid>& columns, std::size_t Laid::* member) {
  return std::accumulate(columns.begin(), columns.end(), kGap * (columns.size() - 1),
                         [&](std::size_t sum, const Laid& column) { return sum + column.*member; });
}

/// The heads of the columns with values that had to go.
std::string narrow(std::vector<Laid>& columns, std::size_t width) {
  for (std::size_t i = columns.size(); i-- > 1 && total(columns, &Laid::width) > width;) {
    if (columns[i].is_empty()) columns.erase(columns.begin() + static_cast<std::ptrdiff_t>(i));
  }
  std::string gone;
  while (columns.size() > 1 && total(columns, &Laid::least) > width) {
    // A sentence at the end says more than the value before it.
    const bool keeps_last = columns.back().has_sentence() && columns.size() > 2;
    const auto last = columns.end() - (keeps_last ? 2 : 1);
    gone = std::string(last->head) + (gone.empty() ? "" : ", ") + gone;
    columns.erase(last);
  }
  while (total(columns, &Laid::width) > width) {
    Laid& widest =
        *std::ranges::max_element(columns, {}, [](const Laid& one) { return one.is_prose() ? one.width : 0; });
    if (!widest.is_prose()) break;
    --widest.width;
  }
  return gone;
}

std::string row_text(const std::vector<Laid>& columns, std::size_t row, bool has_colours) {
  std::vector<std::vector<std::string>> lines;
  std::size_t height = 1;
  for (const Laid& column : columns)
    height = std::max(height, lines.emplace_back(wrapped(column.cells[row], column.width)).size());
  std::string text;
  for (std::size_t line = 0; line < height; ++line) {
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const std::string_view part = line < lines[i].size() ? std::string_view(lines[i][line]) : "";
      const std::string_view colour = has_colours && lines[i].size() == 1 ? colour_of(part) : "";
      text.append(colour).append(part).append(colour.empty() ? "" : "\x1b[0m");
      text.append(columns[i].width + kGap - std::min(columns_of(part), columns[i].width), ' ');
    }
    text.resize(text.find_last_not_of(' ') + 1);
    text += '\n';
  }
  return text;
}

}  // namespace

std::string human_cell(const json::object& item, std::string_view path, Time now) {
  std::string text = cell(item, path);
  if (text.size() >= 20 && text[10] == 'T') {
    // What happened is looked for by its time; of all else one wants to know how long ago.
    if (const auto time = parse_rfc3339(text))
      return path == "at" ? local_time(*time, true) : distance_text(*time, now);
  }
  const json::value* value = value_at(item, path);
  if (value != nullptr && value->is_bool()) return value->get_bool() ? "yes" : "no";
  if (value == nullptr || !value->is_number()) return text;
  const auto number = value->to_number<double>();
  if (path.ends_with("_mib")) return signal_text(number * 1024 * 1024, "bytes");
  if (path.ends_with("bytes")) return signal_text(number, "bytes");
  if (path.ends_with("_ratio")) return signal_text(number, "ratio");
  if (path.ends_with("_milli")) return fmt::format("{}", number / 1000);
  return path.ends_with("_hours") ? fmt::format("{:.2f}", number) : text;
}

std::string with_local_times(std::string text) {
  constexpr std::size_t kLength = std::string_view("2016-10-09T12:00:00.000000Z").size();
  for (std::size_t end = text.find('Z', kLength - 1); end != std::string::npos; end = text.find('Z', end + 1)) {
    const std::size_t begin = end + 1 - kLength;
    if (const auto time = parse_rfc3339(text.substr(begin, kLength)))
      text.replace(begin, kLength, local_time(*time, true));
  }
  return text;
}

std::string from_local_time(const std::string& text) {
  for (const char* format : {"%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M"}) {
    std::tm local{};
    const char* end = ::strptime(text.c_str(), format, &local);
    local.tm_isdst = -1;
    if (end != nullptr && *end == '\0') return to_rfc3339(Time{std::chrono::seconds{std::mktime(&local)}});
  }
  return text;
}

std::vector<std::string> wrapped(std::string_view text, std::size_t width) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    std::size_t end = 0;
    std::size_t last_break = 0;
    for (std::size_t used = 0; end < text.size();) {
      const auto [bytes, columns] = next_character(text.substr(end));
      if (text[end] == ' ') last_break = end;
      if ((used += columns) > width && end > 0) break;
      if (text[end] == ',') last_break = end + 1;
      end += bytes;
    }
    if (end < text.size() && last_break > 0) end = last_break;
    lines.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(text.find_first_not_of(' ', end), text.size()));
  }
  return lines;
}

std::string terminal_table(const json::array& items, const std::vector<Column>& columns, const Terminal& terminal) {
  if (items.empty()) return "none\n";
  std::vector<Laid> laid;
  for (const Column& column : columns) laid.push_back(lay_out(items, column, terminal.now));
  const std::string gone = narrow(laid, terminal.width);
  std::string text;
  for (std::size_t row = 0; row <= items.size(); ++row) text += row_text(laid, row, terminal.has_colours);
  if (gone.empty()) return text;
  for (const std::string& line : wrapped("(-o wide also shows " + gone + ")", terminal.width)) text += line + "\n";
  return text;
}

}  // namespace esaas::api::cli
