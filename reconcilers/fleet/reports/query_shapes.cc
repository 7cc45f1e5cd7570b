#include "reconcilers/fleet/reports/query_shapes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/text.h"
#include "core/base/url.h"

namespace esaas::reports {
namespace {

constexpr int kDepthMax = 40;

/// Reads JSON leniently. Only what stands in quotes before a colon is ever copied, and the value of "field".
class Shaper {
 public:
  explicit Shaper(std::string_view text) : text_(text) {}

  /// Several values in a row, as in a multi-search; equal ones count once.
  std::string sequence(int depth, char end) {
    std::vector<std::string> shapes;
    while (peek() != end && peek() != 0) {
      std::string shape = value(depth);
      if (std::ranges::count(shapes, shape) == 0) shapes.push_back(std::move(shape));
    }
    take(1);
    return fmt::format("{}", fmt::join(shapes, ","));
  }

 private:
  /// The next character that means something; 0 at the end.
  char peek() {
    take(text_.find_first_not_of(" \t\r\n,"));
    return text_.empty() ? '\0' : text_.front();
  }
  std::string_view take(std::size_t count) {
    const std::string_view taken = text_.substr(0, count);
    text_.remove_prefix(taken.size());
    return taken;
  }
  std::string_view quoted() {
    std::size_t end = 1;
    while (end < text_.size() && text_[end] != '"') end += text_[end] == '\\' ? 2U : 1U;
    return take(end + 1);
  }

  std::string value(int depth) {
    const char first = peek();
    if (first == '"') {
      quoted();
    } else if (first != '{' && first != '[') {
      take(std::max<std::size_t>(1, text_.find_first_of(",]}")));
    } else if (depth == kDepthMax) {
      text_ = {};
    } else {
      take(1);
      return first == '[' ? "[" + sequence(depth + 1, ']') + "]" : members(depth + 1);
    }
    return "?";
  }

  std::string members(int depth) {
    std::set<std::string> shapes;
    while (peek() == '"') {
      const std::string_view key = quoted();
      if (peek() != ':') break;
      take(1);
      const bool names_field = key == R"("field")" && depth > 2 && peek() == '"' && !in_leaf_query_;
      const bool outer = std::exchange(in_leaf_query_, key == R"("term")" || key == R"("match")" ||
                                                           key == R"("params")" || key == R"("match_phrase")" ||
                                                           key == R"("prefix")" || key == R"("wildcard")");
      shapes.insert(fmt::format("{}:{}", key, names_field ? std::string(quoted()) : value(depth)));
      in_leaf_query_ = outer;
    }
    // What does not follow the grammar is not understood, and is dropped.
    if (peek() != '}') text_ = {};
    take(1);
    return fmt::format("{{{}}}", fmt::join(shapes, ","));
  }

  std::string_view text_;
  bool in_leaf_query_ = false;  // where "field" would be the name of a field, and be followed by a value
};

}  // namespace

std::string shape_of_path(std::string_view path) {
  const std::size_t mark = std::min(path.find('?'), path.size());
  std::string shape;
  for (const char c : percent_decode(path.substr(0, mark), false).value_or("?")) {
    if (std::isdigit(static_cast<unsigned char>(c)) == 0) {
      shape += c;
      continue;
    }
    if (shape.ends_with("*.") || shape.ends_with("*-") || shape.ends_with("*_")) shape.pop_back();
    if (!shape.ends_with('*')) shape += '*';
  }
  std::set<std::string_view> names;
  for (const std::string_view parameter : split(path.substr(std::min(mark + 1, path.size())), '&')) {
    // Without a value it may be the rest of one that had an ampersand.
    if (parameter.contains('=')) names.insert(parameter.substr(0, parameter.find('=')));
  }
  return to_valid_utf8(fmt::format("{}{}{}", shape, names.empty() ? "" : "?", fmt::join(names, "&")));
}

std::string shape_of_body(std::string_view body) {
  const std::size_t first = body.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos) return {};
  return body[first] == '{' ? to_valid_utf8(Shaper(body).sequence(0, '\0')) : "?";
}

std::vector<QueryGroup> group_searches(std::span<const haproxy::Search> searches) {
  std::map<std::tuple<std::string, std::string, std::string>, QueryGroup> groups;
  for (const haproxy::Search& search : searches) {
    QueryGroup first{to_valid_utf8(search.user), shape_of_path(search.path), shape_of_body(search.body)};
    QueryGroup& group = groups.try_emplace({first.user, first.path, first.shape}, first).first->second;
    ++group.count;
    group.total_ms += search.took_ms;
    group.max_ms = std::max(group.max_ms, search.took_ms);
    group.last_at = std::max(group.last_at, search.at);
  }
  std::vector<QueryGroup> all;
  for (auto& [key, group] : groups) all.push_back(std::move(group));
  return all;
}

}  // namespace esaas::reports
