#include "bench/fleet_scale/campaign.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "bench/fleet_scale/slots.h"
#include "bench/http_vs_etcd/load.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"

namespace esaas::bench {
namespace {

Result<std::string> post(const Api& api, const std::string& target, const std::string& body) {
  Socket socket = Socket::connect(api.port);
  socket.send(http_request("POST", target, body, api.headers));
  auto answer = socket.read_message();
  if (answer && answer->is_success()) return std::move(answer->body);
  return fail(ErrorCode::kUnavailable, target + ": " + (answer ? answer->body : "no answer"));
}

}  // namespace

Result<double> time_preview(const Api& api, std::size_t clusters) {
  std::array<double, 3> seconds{};
  for (double& taken : seconds) {
    const auto begin = Steady::now();
    ESAAS_TRY(const std::string text,
              post(api, "/v1/campaigns?dry_run=true", R"({"selector":{"all":true},"request":{"restart":{}}})"));
    taken = seconds_between(begin);
    ESAAS_TRY(const auto preview, parse_json(text));
    if (std::cmp_less(number_at(preview, {"changed"}), clusters))
      return fail(ErrorCode::kInternal, "the preview would not restart all clusters: " + text.substr(0, 1000));
  }
  std::ranges::sort(seconds);
  return seconds[1];
}

Result<std::string> start_campaign(const Api& api, std::size_t clusters) {
  std::vector<std::string> tenants;
  for (std::size_t number = 1; number < tenants_of(clusters); number += 2)
    tenants.push_back(tenant_name(number, clusters));
  const std::string body = fmt::format(R"({{"selector":{{"tenants":["{}"]}},"waves":{{"watch_s":0}},)"
                                       R"("request":{{"label":{{"labels":[{{"key":"patched","value":"yes"}}]}}}}}})",
                                       fmt::join(tenants, R"(",")"));
  ESAAS_TRY(const std::string text, post(api, "/v1/campaigns", body));
  ESAAS_TRY(const auto accepted, parse_json(text));
  return text_at(accepted, {"campaign_id"});
}

Result<Progress> progress_of(const Api& api, const std::string& campaign) {
  ESAAS_TRY(const std::string text,
            ask_once(api.port, http_request("GET", "/v1/campaigns/" + campaign, "", api.headers)));
  ESAAS_TRY(const auto shown, parse_json(text));
  return Progress{.is_running = string_at(shown, {"campaign", "status"}) == "running",
                  .succeeded = number_at(shown, {"campaign", "counts", "succeeded"}),
                  .total = number_at(shown, {"campaign", "counts", "total"})};
}

}  // namespace esaas::bench
