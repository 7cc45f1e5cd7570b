#include "reconcilers/companions/template.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace esaas::companion {
namespace {

std::unexpected<Error> bad_tag(std::string_view tag, std::string_view what) {
  return fail(ErrorCode::kInvalidArgument, fmt::format("{{{{{}}}}} {}", tag, what));
}

bool is_plain_word(std::string_view text) {
  return std::ranges::all_of(text, [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::string_view("._:/@+-").contains(c);
  });
}

std::string json_escaped(std::string_view value) {
  std::string text;
  for (const char c : value) {
    if (c == '"' || c == '\\') text += '\\';
    text += static_cast<unsigned char>(c) < ' ' ? fmt::format("\\u{:04x}", int{c}) : std::string(1, c);
  }
  return text;
}

class Filler {
 public:
  explicit Filler(const Values& values) : values_(values) {}

  /// `item` is what {{.}} stands for. What is not shown is only checked.
  Result<void> fill(std::string_view text, const Value* item, bool is_shown) {
    for (;;) {
      const std::size_t open = text.find("{{");
      if (is_shown) write(text.substr(0, open));
      if (open == std::string_view::npos) return {};
      const std::size_t close = text.find("}}", open);
      if (close == std::string_view::npos) return fail(ErrorCode::kInvalidArgument, "{{ lacks its }}");
      const std::string_view tag = text.substr(open + 2, close - open - 2);
      text.remove_prefix(close + 2);
      const bool is_section = tag.starts_with('#') || tag.starts_with('^');
      const std::string_view name = tag.substr(is_section ? 1 : 0);
      const auto found = values_.find(name);
      const Value* value = name == "." ? item : found == values_.end() ? nullptr : &found->second;
      if (value == nullptr) return bad_tag(tag, "is not a known value");
      if (!is_section) {
        if (is_shown) ESAAS_CHECK(write_value(name, *value));
        continue;
      }
      const std::string end_tag = "{{/" + std::string(name) + "}}";
      const std::size_t end = text.find(end_tag);
      if (end == std::string_view::npos) return bad_tag(tag, "lacks its " + end_tag);
      const std::string_view body = text.substr(0, end);
      ESAAS_CHECK(tag.starts_with('#') ? repeat(body, *value, is_shown)
                                       : fill(body, item, is_shown && value->items.empty()));
      text.remove_prefix(end + end_tag.size());
    }
  }

  std::vector<Piece> take() { return std::move(pieces_); }

 private:
  Result<void> repeat(std::string_view body, const Value& value, bool is_shown) {
    if (value.items.empty()) return fill(body, &value, false);
    for (const std::string& text : value.items) {
      const Value item{.items = {text}, .is_secret = value.is_secret};
      ESAAS_CHECK(fill(body, &item, is_shown));
    }
    return {};
  }

  void write(std::string_view text) {
    for (const char c : text) {
      if (c == '"' && !is_after_backslash_) is_quoted_ = !is_quoted_;
      if (c == '\n') is_quoted_ = false;
      is_after_backslash_ = c == '\\' && !is_after_backslash_;
    }
    pieces_.back().text += text;
  }

  Result<void> write_value(std::string_view name, const Value& value) {
    const std::string text = value.joined();
    if (is_quoted_ && value.is_secret) {
      pieces_.back().secret = text;
      pieces_.emplace_back();
    } else if (is_quoted_) {
      write(json_escaped(text));
    } else if (value.is_list) {
      std::string array;
      for (const std::string& item : value.items)
        array += fmt::format("{}\"{}\"", array.empty() ? "" : ", ", json_escaped(item));
      write(fmt::format("[{}]", array));
    } else if (!value.is_secret && is_plain_word(text)) {
      write(text);
    } else {
      return bad_tag(name, "must stand between double quotes, because its value is not a plain word");
    }
    return {};
  }

  const Values& values_;
  std::vector<Piece> pieces_ = std::vector<Piece>(1);
  bool is_quoted_ = false;
  bool is_after_backslash_ = false;
};

}  // namespace

std::string Value::joined() const { return fmt::format("{}", fmt::join(items, ",")); }

Result<std::vector<Piece>> fill_template(std::string_view text, const Values& values) {
  Filler filler(values);
  ESAAS_CHECK(filler.fill(text, nullptr, true));
  return filler.take();
}

}  // namespace esaas::companion
