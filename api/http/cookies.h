#pragma once
// Cookies that scripts cannot read and other sites cannot send. Pure.

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

#include "api/http/request.h"
#include "api/http/response.h"

namespace esaas::api::http {

enum class SameSite : std::uint8_t { kStrict, kLax };

class Cookies {
 public:
  /// `secure`: browsers use HTTPS. Names then have the prefix __Host-, so that a sibling domain cannot set them.
  explicit Cookies(bool secure) : secure_(secure) {}

  /// Empty when it is absent. Points into the request.
  [[nodiscard]] std::string_view get(const Request& request, std::string_view name) const;
  /// `value` needs no escaping (RFC 6265, 4.1.1).
  void set(Response& response, std::string_view name, std::string_view value, std::chrono::seconds lifetime,
           SameSite same_site = SameSite::kStrict) const;
  void remove(Response& response, std::string_view name) const { set(response, name, {}, {}); }

 private:
  [[nodiscard]] std::string assignment(std::string_view name) const;

  bool secure_;
};

}  // namespace esaas::api::http
