#pragma once
// AlertSync: gives Alertmanager the log's silences, and ends alerts whose end was never notified: Alertmanager says
// nothing about an alert that ends while it is silenced, and gives up on a receiver that is down. For one thread.

#include <map>
#include <string>

#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/monitor/trouble.h"
#include "reconcilers/runtime/monitor/web_service.h"

namespace esaas::monitor {

class AlertSync {
 public:
  AlertSync(boost::asio::io_context& io, loop::Front& front, const MonitoringConfig& settings)
      : io_(io), front_(front), settings_(settings), alertmanager_(io, settings.alertmanager_url, settings) {}

  /// Begins a round, unless the last one still runs.
  void look(Time now);
  void heard_of(const std::string& fingerprint, Time now) { heard_[fingerprint] = now; }

 private:
  boost::asio::awaitable<Result<void>> synchronise(Time now);
  void end_unheard(Time now, Duration patience, const std::string& why);

  boost::asio::io_context& io_;
  loop::Front& front_;
  const MonitoringConfig& settings_;
  WebService alertmanager_;
  std::map<std::string, Time> heard_;
  bool is_under_way_ = false;
  Trouble trouble_{"alertmanager_failed"};
};

}  // namespace esaas::monitor
