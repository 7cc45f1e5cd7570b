#include "reconcilers/engines/copy/json.h"

#include <algorithm>

namespace esaas::copy {
namespace {

std::size_t end_of_string(std::string_view text, std::size_t quote) {
  for (std::size_t i = quote + 1; i < text.size(); ++i) {
    if (text[i] == '"') return i + 1;
    if (text[i] == '\\') ++i;
  }
  return text.size();
}

/// Engines accept comments in a document, and return them.
std::size_t end_of_comment(std::string_view text, std::size_t slash) {
  const bool is_block = text.substr(slash).starts_with("/*");
  const std::size_t end = is_block ? text.find("*/", slash + 2) : text.find_first_of("\r\n", slash);
  return end == std::string_view::npos ? text.size() : end + (is_block ? 2 : 1);
}

std::size_t end_of_object(std::string_view text, std::size_t brace) {
  int depth = 0;
  for (std::size_t i = brace; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') i = end_of_string(text, i) - 1;
    if (c == '/') i = end_of_comment(text, i) - 1;
    if (c == '{') ++depth;
    if (c == '}' && --depth == 0) return i + 1;
  }
  return text.size();
}

}  // namespace

bool is_one_of(std::string_view word, Words words) { return std::ranges::contains(words, word); }

Result<Json> parse_json(std::string_view text) {
  boost::json::parse_options options;
  options.max_depth = 256;
  options.allow_invalid_utf8 = true;
  options.allow_comments = true;
  boost::system::error_code error;
  Json value = boost::json::parse(text, error, {}, options);
  if (error) return fail(ErrorCode::kUnavailable, "a cluster's answer is not JSON: " + error.message());
  return value;
}

Result<WithSources> parse_keeping_sources(std::string_view text) {
  WithSources result;
  std::string rest;
  std::size_t copied = 0;
  for (std::size_t i = text.find('"'); i < text.size(); i = text.find('"', i)) {
    const bool is_source = text.substr(i).starts_with("\"_source\":");
    i = end_of_string(text, i);
    if (!is_source) continue;
    const std::size_t brace = text.find_first_not_of(": \t\r\n", i);
    if (brace >= text.size() || text[brace] != '{') continue;
    rest.append(text.substr(copied, brace - copied)).append(std::to_string(result.sources.size()));
    copied = i = end_of_object(text, brace);
    result.sources.emplace_back(text.substr(brace, i - brace));
  }
  ESAAS_TRY(result.json, parse_json(rest.append(text.substr(copied))));
  return result;
}

std::string id_of_unreadable_source(std::string_view text) {
  constexpr std::string_view kId = "\"_id\":";
  constexpr std::string_view kSource = "\"_source\":";
  for (std::size_t at = text.find(kId); at < text.size(); at = text.find(kId, at)) {
    const std::size_t quote = at + kId.size();
    const std::size_t source = text.find(kSource, quote);
    if (source == std::string_view::npos) break;
    const std::size_t brace = source + kSource.size();
    at = end_of_object(text, brace);
    const std::size_t next = std::min(text.find_first_not_of(" \t\r\n", at), text.size() - 1);
    if (!parse_json(text.substr(brace, at - brace)) || (text[next] != '}' && text[next] != ','))
      return text_at(parse_json(text.substr(quote, end_of_string(text, quote) - quote)).value_or(Json()));
  }
  return {};
}

}  // namespace esaas::copy
