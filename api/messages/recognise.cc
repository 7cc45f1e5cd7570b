#include "api/messages/recognise.h"

#include <re2/re2.h>
#include <boost/json/array.hpp>

#include <algorithm>
#include <array>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "api/messages/ids.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// Bounds of the work for one answer. What is beyond them stays English.
constexpr std::size_t kTextBytesMax = 4'096;
constexpr std::size_t kTextsMax = 5'000;
constexpr int kDepthMax = 24;

constexpr std::string_view kWarrant = " Warrant: ";
constexpr std::string_view kBlocksSwitch = "Blocks the switch: ";

constexpr auto kSentenceMembers = std::to_array<std::string_view>({"answer",
                                                                   "cause",
                                                                   "change",
                                                                   "changes",
                                                                   "consequences",
                                                                   "description",
                                                                   "detail",
                                                                   "doing",
                                                                   "failure",
                                                                   "findings",
                                                                   "how",
                                                                   "items",
                                                                   "last_error",
                                                                   "limits_unknown",
                                                                   "message",
                                                                   "note",
                                                                   "notes",
                                                                   "problem",
                                                                   "remedy",
                                                                   "rule_is_there_because",
                                                                   "scaling",
                                                                   "sentence",
                                                                   "summary",
                                                                   "text",
                                                                   "title",
                                                                   "unknown",
                                                                   "warning",
                                                                   "what",
                                                                   "what_can_be_done",
                                                                   "why",
                                                                   "work"});

/// One id. Its expression is compiled when a text first has its longest fixed words.
class Pattern {
 public:
  explicit Pattern(std::string_view id) : id_(id) {
    while (!id.empty()) {
      const std::string_view fixed = id.substr(0, id.find('{'));
      fixed_bytes_ += fixed.size();
      if (fixed.size() > longest_.size()) longest_ = fixed;
      expression_ += re2::RE2::QuoteMeta({fixed.data(), fixed.size()});
      id.remove_prefix(fixed.size());
      if (id.empty()) break;
      const std::size_t end = id.find('}');
      add_placeholder(id.substr(1, end - 1));
      id.remove_prefix(end + 1);
    }
  }

  struct Value {
    std::string_view name;
    bool is_looked_up = false;
    std::string_view text = {};
  };

  [[nodiscard]] std::optional<std::vector<Value>> match(std::string_view text) const {
    if (!text.contains(longest_)) return std::nullopt;
    std::call_once(compiled_, [this] { matcher_.emplace(expression_); });
    std::vector<re2::StringPiece> parts(values_.size() + 1);
    if (!matcher_->Match({text.data(), text.size()}, 0, text.size(), re2::RE2::ANCHOR_BOTH, parts.data(),
                         static_cast<int>(parts.size())))
      return std::nullopt;
    std::vector<Value> values = values_;
    for (std::size_t i = 0; i < values.size(); ++i) values[i].text = {parts[i + 1].data(), parts[i + 1].size()};
    return values;
  }

  [[nodiscard]] std::string_view id() const { return id_; }
  [[nodiscard]] std::size_t fixed_bytes() const { return fixed_bytes_; }

 private:
  void add_placeholder(std::string_view inner) {
    if (!inner.contains('|')) {
      const bool is_text = inner.ends_with('*');
      values_.push_back({inner.substr(0, inner.size() - (is_text ? 1 : 0)), is_text});
      expression_ += is_text ? "(.+?)" : R"((\S+?))";
      return;
    }
    expression_ += "(?:";
    for (const char c : inner) expression_ += c == '|' ? "|" : re2::RE2::QuoteMeta({&c, 1});
    expression_ += ")";
  }

  std::string_view id_;
  std::string_view longest_;
  std::size_t fixed_bytes_ = 0;
  std::string expression_;
  std::vector<Value> values_;
  mutable std::once_flag compiled_;
  mutable std::optional<re2::RE2> matcher_;
};

/// The most specific first.
const std::vector<const Pattern*>& patterns() {
  static const std::deque<Pattern> all(kMessageIds.begin(), kMessageIds.end());
  static const std::vector<const Pattern*> ordered = [] {
    std::vector<const Pattern*> list;
    for (const Pattern& one : all) list.push_back(&one);
    std::ranges::stable_sort(list, std::greater{}, &Pattern::fixed_bytes);
    return list;
  }();
  return ordered;
}

class Recogniser {
 public:
  explicit Recogniser(json::object& messages) : messages_(messages) {}

  bool take(std::string_view text, int depth = 0) {
    if (messages_.contains(text)) return true;
    if (text.empty() || depth > kDepthMax || ++texts_ > kTextsMax) return false;
    if (text.contains('\n')) return take_lines(text, depth);
    if (text.size() > kTextBytesMax) return false;
    // Any event's sentence may have one, and its last value would take it in.
    if (const std::size_t at = text.rfind(kWarrant); at != std::string_view::npos) {
      return note(text, "{what*} Warrant: {why*}",
                  {{"what", true, text.substr(0, at)}, {"why", true, text.substr(at + kWarrant.size())}}, depth);
    }
    // Likewise for any finding of a copy, and its first value.
    if (text.starts_with(kBlocksSwitch))
      return note(text, "Blocks the switch: {what*}", {{"what", true, text.substr(kBlocksSwitch.size())}}, depth);
    for (const Pattern* pattern : patterns()) {
      const auto values = pattern->match(text);
      if (values && !swallows_a_sentence(*pattern, *values)) return note(text, pattern->id(), *values, depth);
    }
    return take_parts(text, depth);
  }

  void take_members(const json::value& value, bool is_sentence) {
    if (const auto* text = value.if_string(); text != nullptr && is_sentence) take(*text);
    if (const auto* items = value.if_array()) {
      for (const json::value& item : *items) take_members(item, is_sentence);
    }
    if (const auto* members = value.if_object()) {
      for (const auto& [name, member] : *members)
        take_members(member, std::ranges::count(kSentenceMembers, std::string_view(name)) > 0);
    }
  }

 private:
  /// "{what*} is gone." is not the whole of "It stopped. Its disk is gone.". Only a reason at the end runs on.
  static bool swallows_a_sentence(const Pattern& pattern, const std::vector<Pattern::Value>& values) {
    return !pattern.id().ends_with("*}") &&
           std::ranges::any_of(values, [](const Pattern::Value& one) { return one.text.contains(". "); });
  }

  bool note(std::string_view text, std::string_view id, const std::vector<Pattern::Value>& values, int depth) {
    json::object named;
    for (const Pattern::Value& one : values) named[one.name] = one.text;
    json::object& message = messages_[text].emplace_object();
    message["id"] = id;
    message["values"] = std::move(named);
    for (const Pattern::Value& one : values) {
      if (one.is_looked_up) take(one.text, depth + 1);
    }
    return true;
  }

  /// Each line is noted by itself, since clients show them as a list.
  bool take_lines(std::string_view text, int depth) {
    bool is_known = false;
    for (std::size_t begin = 0; begin < text.size();) {
      const std::size_t end = std::min(text.find('\n', begin), text.size());
      is_known = take(text.substr(begin, end - begin), depth + 1) || is_known;
      begin = end + 1;
    }
    return is_known;
  }

  bool take_parts(std::string_view text, int depth) {
    if (const std::size_t end = text.find(". "); end != std::string_view::npos) {
      // An id of several sentences may stand before others.
      for (std::size_t last = text.rfind(". "); last > end; last = text.rfind(". ", last - 1)) {
        if (is_whole_message(text.substr(0, last + 1))) return take_sentences(text, last, depth);
      }
      return take_sentences(text, end, depth);
    }
    const std::size_t colon = text.find(": ");
    if (colon == std::string_view::npos || text.substr(0, colon).contains(' ')) return false;
    const std::string_view rest = text.substr(colon + 2);
    return take(rest, depth + 1) &&
           note(text, "{field}: {rest*}", {{"field", false, text.substr(0, colon)}, {"rest", false, rest}}, depth);
  }

  bool is_whole_message(std::string_view text) {
    return ++texts_ <= kTextsMax && std::ranges::any_of(patterns(), [&](const Pattern* pattern) {
      return pattern->id().contains(". ") && pattern->match(text).has_value();
    });
  }

  bool take_sentences(std::string_view text, std::size_t end, int depth) {
    const std::string_view first = text.substr(0, end + 1);
    const std::string_view rest = text.substr(end + 2);
    const bool is_first_known = take(first, depth + 1);
    return (take(rest, depth + 1) || is_first_known) &&
           note(text, "{first*} {rest*}", {{"first", false, first}, {"rest", false, rest}}, depth);
  }

  json::object& messages_;
  std::size_t texts_ = 0;
};

}  // namespace

bool recognise(std::string_view text, json::object& messages) { return Recogniser(messages).take(text); }

json::object messages_in(const json::value& answer) {
  json::object messages;
  Recogniser(messages).take_members(answer, false);
  return messages;
}

}  // namespace esaas::api
