#include "reconcilers/runtime/monitor/alert_sync.h"

#include <boost/asio/co_spawn.hpp>

#include "core/base/assert.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "reconcilers/runtime/monitor/alertmanager.h"

namespace esaas::monitor {
namespace {

/// Alertmanager repeats a notification every 4 hours by default.
constexpr std::chrono::hours kRepeatMax{25};
/// An Alertmanager that has restarted lists nothing until Prometheus sends again, a minute or two later.
constexpr int kUnlistedIntervals = 6;

boost::asio::awaitable<Result<boost::json::value>> get_list(WebService& service, const char* path) {
  http_client::Request request;
  request.target = path;
  ESAAS_CO_TRY(const std::string body, co_await service.ask(std::move(request)));
  auto list = parse_json(body);
  if (!list || !list->is_array()) co_return fail(ErrorCode::kDataLoss, std::string(path) + " is not a JSON list");
  co_return list;
}

}  // namespace

void AlertSync::look(Time now) {
  if (settings_.alertmanager_url.empty())
    return end_unheard(now, kRepeatMax, "Alertmanager has not repeated it for a day");
  if (std::exchange(is_under_way_, true)) return;
  boost::asio::co_spawn(io_, synchronise(now), [this](const std::exception_ptr& thrown, const Result<void>& outcome) {
    ESAAS_ASSERT(thrown == nullptr, "the HTTP client does not throw");
    is_under_way_ = false;
    trouble_.note(outcome);
  });
}

boost::asio::awaitable<Result<void>> AlertSync::synchronise(Time now) {
  const auto alerts = co_await get_list(alertmanager_, "/api/v2/alerts");
  if (!alerts) {
    heard_.clear();  // time without an answer says nothing about the alerts
    co_return std::unexpected(alerts.error());
  }
  for (const auto& alert : alerts->get_array()) heard_of(text_at(alert, {"fingerprint"}), now);
  end_unheard(now, kUnlistedIntervals * settings_.interval, "Alertmanager no longer lists it");
  ESAAS_CO_TRY(const auto silences, co_await get_list(alertmanager_, "/api/v2/silences"));
  auto requests = silence_requests(front_.picture(), silences, now);
  Result<void> outcome;
  for (http_client::Request& request : requests) {
    const auto answer = co_await alertmanager_.ask(std::move(request));
    if (!answer) outcome = std::unexpected(answer.error());
  }
  co_return outcome;
}

void AlertSync::end_unheard(Time now, Duration patience, const std::string& why) {
  std::map<std::string, Time> firing;
  std::vector<loop::Submission> ended;
  const auto look_at = [&](const state::Monitoring& monitoring, const std::string& cluster) {
    for (const model::Alert& alert : monitoring.alerts()) {
      const Time heard = firing[alert.fingerprint()] = heard_.try_emplace(alert.fingerprint(), now).first->second;
      if (heard + patience < now) ended.emplace_back().command = command::ReportAlert{cluster, alert, false, why};
    }
  };
  const loop::Picture fleet = front_.picture();
  look_at(fleet.head->monitoring(), "");
  for (const auto& cluster : fleet.clusters) look_at(cluster->monitoring(), cluster->name());
  heard_ = std::move(firing);
  // What is refused now is tried again in the next round.
  if (!ended.empty()) front_.submit(std::move(ended), [](const auto&) {});
}

}  // namespace esaas::monitor
