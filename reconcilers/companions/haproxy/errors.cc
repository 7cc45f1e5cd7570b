#include "reconcilers/companions/haproxy/errors.h"

#include <fmt/format.h>

#include <array>

namespace esaas::haproxy {
namespace {

struct ErrorPage {
  int status;
  std::string_view type;
  std::string_view reason;  ///< {0} is the program, {1} what is behind it
};

constexpr std::array kErrorPages{
    ErrorPage{400, "esaas_request_exception", "The {0} got a request that is not valid HTTP."},
    ErrorPage{401, "security_exception", "The {0} needs a valid user and password."},
    ErrorPage{403, "security_exception", "The {0} does not admit clients from this network."},
    ErrorPage{408, "esaas_timeout_exception", "The {0} did not get the whole request in time."},
    ErrorPage{500, "esaas_proxy_exception", "The {0} failed."},
    ErrorPage{502, "esaas_proxy_exception",
              "The {0} got no valid answer from the {1}. The request may have been applied."},
    ErrorPage{503, "esaas_unavailable_exception", "The {0} can reach no {1}."},
    ErrorPage{504, "esaas_timeout_exception",
              "The {1} did not answer within the time limit of the {0}. The request may still be applied."},
};

}  // namespace

std::string error_reply(int status, std::string_view type, std::string_view reason) {
  const std::string cause = fmt::format(R"("type":"{}","reason":"{}")", type, reason);
  return fmt::format(
      R"(status {0} content-type application/json string '{{"error":{{"root_cause":[{{{1}}}],{1}}},"status":{0}}}')",
      status, cause);
}

std::string error_pages(std::string_view self, std::string_view server) {
  std::string lines;
  for (const auto& [status, type, reason] : kErrorPages)
    lines += "    http-error " + error_reply(status, type, fmt::format(fmt::runtime(reason), self, server)) + "\n";
  return lines;
}

}  // namespace esaas::haproxy
