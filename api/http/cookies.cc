#include "api/http/cookies.h"

#include <ranges>
#include <utility>

namespace esaas::api::http {

std::string Cookies::assignment(std::string_view name) const {
  return std::string(secure_ ? "__Host-" : "").append(name).append("=");
}

std::string_view Cookies::get(const Request& request, std::string_view name) const {
  const std::string start = assignment(name);
  for (const auto part : std::views::split(request.cookie, ';')) {
    std::string_view pair(part.begin(), part.end());
    while (pair.starts_with(' ')) pair.remove_prefix(1);
    if (pair.starts_with(start)) return pair.substr(start.size());
  }
  return {};
}

void Cookies::set(Response& response, std::string_view name, std::string_view value, std::chrono::seconds lifetime,
                  SameSite same_site) const {
  std::string text = assignment(name).append(value);
  text.append("; Path=/; HttpOnly; Max-Age=").append(std::to_string(lifetime.count()));
  text += same_site == SameSite::kStrict ? "; SameSite=Strict" : "; SameSite=Lax";
  if (secure_) text += "; Secure";
  response.headers.emplace_back("Set-Cookie", std::move(text));
}

}  // namespace esaas::api::http
