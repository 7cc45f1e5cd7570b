#pragma once
// ApiService: a request's way through the API: target, route, caller, access, handler, and every error as a problem.
// Used on all shards at once; what it holds is thread-safe or immutable.

#include <vector>

#include "api/auth/refusals.h"
#include "api/auth/token_uses.h"
#include "api/http/router.h"
#include "api/http/service.h"
#include "api/routes/call.h"

namespace esaas::api {

class ApiService final : public http::Service {
 public:
  /// `foundation`'s parts outlive the service.
  explicit ApiService(Foundation foundation);

  [[nodiscard]] std::uint64_t body_bytes_max(http::Verb verb, std::string_view target) const override;
  boost::asio::awaitable<http::Response> handle(std::shared_ptr<http::Exchange> exchange) override;

 private:
  /// What is known of a request while it is answered.
  struct Way {
    std::size_t route_index;
    command::Caller caller = {};
    bool is_change = false;  ///< asked for, and not as a dry run
    std::string cluster = {};
    std::string warning = {};
  };
  boost::asio::awaitable<Result<http::Response>> dispatch(std::shared_ptr<http::Exchange> exchange, Way& way);
  void note_refusal(const http::Exchange& exchange, const Way& way, const Error& error);

  const Foundation foundation_;
  auth::TokenUses token_uses_;
  auth::Refusals refusals_;
  loop::FairShares requests_;
  const std::span<const Route> routes_;
  http::Router router_;
};

}  // namespace esaas::api
