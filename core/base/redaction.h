#pragma once
// Takes secrets out of text that somebody typed in the wrong place. Pure, thread-safe, and linear in the text.

#include <string>
#include <string_view>

namespace esaas {

/// Every API token begins with it.
inline constexpr std::string_view kTokenPrefix = "esaas_";
inline constexpr std::string_view kRedacted = "[redacted]";

/// Also most of one. Names of indices, which have no capital letters, never count.
bool has_token(std::string_view text);
std::string without_tokens(std::string_view text);

/// Without tokens, the passwords of URLs, and the values of query parameters such as "password". For text that is only
/// shown, since an address no longer works afterwards.
std::string without_secrets(std::string_view text);

}  // namespace esaas
