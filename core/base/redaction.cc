#include "core/base/redaction.h"

#include <algorithm>
#include <array>
#include <optional>

namespace esaas {
namespace {

/// Of a token's 43 characters. A shorter part leaves too much to guess.
constexpr std::size_t kTokenPartMin = 28;

struct Span {
  std::size_t begin = 0;
  std::size_t end = 0;
};
/// The next secret from a position on.
using Finder = std::optional<Span> (*)(std::string_view, std::size_t);

bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }
bool is_small(char c) { return c >= 'a' && c <= 'z'; }

std::size_t end_of_word(std::string_view text, std::size_t from) {
  const auto is_in_word = [](char c) {
    return is_capital(c) || is_small(c) || (c >= '0' && c <= '9') || c == '-' || c == '_';
  };
  while (from < text.size() && is_in_word(text[from])) ++from;
  return from;
}

std::optional<Span> find_token(std::string_view text, std::size_t from) {
  while ((from = text.find(kTokenPrefix, from)) != std::string_view::npos) {
    const std::size_t begin = from + kTokenPrefix.size();
    from = end_of_word(text, begin);
    const std::string_view rest = text.substr(begin, from - begin);
    if (rest.size() >= kTokenPartMin && std::ranges::any_of(rest, is_capital) && std::ranges::any_of(rest, is_small))
      return Span{begin, from};
  }
  return std::nullopt;
}

std::optional<Span> find_url_password(std::string_view text, std::size_t from) {
  while ((from = text.find("://", from)) != std::string_view::npos) {
    from += 3;
    const std::string_view authority = text.substr(from, text.find_first_of("/?# \t\r\n\"", from) - from);
    const std::size_t host = authority.rfind('@');
    const std::size_t colon = authority.find(':');
    if (host != std::string_view::npos && colon < host) return Span{from + colon + 1, from + host};
  }
  return std::nullopt;
}

std::optional<Span> find_secret_parameter(std::string_view text, std::size_t from) {
  constexpr std::array<std::string_view, 3> kNames{"password", "token", "secret"};
  while ((from = text.find_first_of("?&", from)) != std::string_view::npos) {
    const std::size_t begin = from + 1;
    from = end_of_word(text, begin);
    const std::string_view name = text.substr(begin, from - begin);
    if (!text.substr(from).starts_with('=')) continue;
    if (std::ranges::any_of(kNames, [&](std::string_view one) { return name.ends_with(one); }))
      return Span{from + 1, std::min(text.find_first_of("& \t\r\n\"", from), text.size())};
  }
  return std::nullopt;
}

std::string redacted(std::string_view text, Finder find) {
  std::string result;
  std::size_t done = 0;
  while (const auto secret = find(text, done)) {
    result.append(text.substr(done, secret->begin - done)).append(kRedacted);
    done = secret->end;
  }
  return result.append(text.substr(done));
}

}  // namespace

bool has_token(std::string_view text) { return text.size() > kTokenPartMin && find_token(text, 0).has_value(); }

std::string without_tokens(std::string_view text) { return redacted(text, find_token); }

std::string without_secrets(std::string_view text) {
  return redacted(redacted(without_tokens(text), find_url_password), find_secret_parameter);
}

}  // namespace esaas
