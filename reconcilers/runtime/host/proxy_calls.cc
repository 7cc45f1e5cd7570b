#include "reconcilers/runtime/host/proxy_calls.h"

#include <fmt/ranges.h>
#include <boost/asio/post.hpp>

#include "core/events/event.pb.h"
#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/runtime/gateway/secret.h"
#include "reconcilers/runtime/host/proxy_orders.h"

namespace esaas::loop {

ProxyCalls::ProxyCalls(boost::asio::io_context& io, const HostConfig& config, ClusterKeys& keys)
    : io_(io), config_(config), keys_(keys), certificates_(config.secrets) {
  if (config.proxy_tls != nullptr) client_.emplace(io, *config.proxy_tls);
}

void ProxyCalls::follow(const CompanionAddress& address, const model::ProxyAccess& access, const event::Event& intent,
                        Answered answered) {
  const auto on_missing = [this](const std::string& user, const Error& why) {
    if (config_.note) config_.note(Severity::kWarning, "secret_missing", {{"user", user}, {"why", why.detail}});
  };
  haproxy::Question question{.only_asks = intent.seq() == 0};
  question.orders = orders_for(address.cluster, access, intent.servers_intended(), config_.secrets, on_missing);
  add_hints(address, question.orders);
  // A proxy from before its cluster had a Service gets the names without waiting for a change.
  const bool lacks_names = !address.names.empty() && !address.may_make_keys && !named_.contains(address.task_id);
  if (lacks_names) {
    answered = [this, task = address.task_id, then = std::move(answered)](Result<haproxy::Answer> answer) {
      if (answer) named_.insert(task);
      then(std::move(answer));
    };
  }
  if ((!question.only_asks || lacks_names) && !address.keys.empty()) {
    const auto added = keys_.add_certificate(address, question.orders);
    if (!added) return refuse(added.error(), std::move(answered));
  }
  ask(address, std::move(question), std::move(answered));
}

void ProxyCalls::add_hints(const CompanionAddress& address, haproxy::Orders& orders) const {
  if (!address.peers.empty()) orders.hints.emplace(haproxy::kPeersDoor, fmt::to_string(fmt::join(address.peers, ",")));
  if (config_.gateway_key.empty()) return;
  for (const std::uint32_t port : address.gateway_ports)
    orders.hints.emplace(std::string(haproxy::kGatewayDoors) + gateway::token_of(config_.gateway_key, port), "known");
}

void ProxyCalls::collect_queries(CopyJob job, std::function<void(CopyJob)> then) {
  if (job.proxies.empty()) return then(std::move(job));
  const CompanionAddress address = std::move(job.proxies.back());
  job.proxies.pop_back();
  ask(address, {.asks_for_queries = true},
      [this, job = std::move(job), then = std::move(then)](const Result<haproxy::Answer>& answer) mutable {
        for (const auto& [path, body] : answer.value_or(haproxy::Answer{}).queries) {
          job.order.queries.emplace_back().set_path(path);
          job.order.queries.back().set_body(body);
        }
        collect_queries(std::move(job), std::move(then));
      });
}

void ProxyCalls::collect_searches(std::vector<CompanionAddress> proxies, haproxy::Searches all,
                                  std::function<void(Result<haproxy::Searches>)> then) {
  if (proxies.empty()) return then(std::move(all));
  const CompanionAddress address = std::move(proxies.back());
  proxies.pop_back();
  ask(address, {.asks_for_searches = true},
      [this, proxies = std::move(proxies), all = std::move(all),
       then = std::move(then)](Result<haproxy::Answer> answer) mutable {
        if (!answer) return then(std::unexpected(answer.error()));
        std::ranges::move(answer->searches.recent, std::back_inserter(all.recent));
        std::ranges::move(answer->searches.slow, std::back_inserter(all.slow));
        collect_searches(std::move(proxies), std::move(all), std::move(then));
      });
}

void ProxyCalls::ask(const CompanionAddress& address, haproxy::Question question, Answered answered) {
  if (!client_)
    return refuse(fail(ErrorCode::kUnavailable, "The controller has no key to talk to proxies with.").error(),
                  std::move(answered));
  question.host = address.host;
  question.port = address.port;
  question.admit = [this, task = address.task_id](const std::string& fingerprint) {
    return certificates_.admit(task, fingerprint);
  };
  client_->follow(std::move(question), config_.companion_timeout, std::move(answered));
}

void ProxyCalls::refuse(Error error, Answered answered) {
  boost::asio::post(io_,
                    [error = std::move(error), answered = std::move(answered)] { answered(std::unexpected(error)); });
}

}  // namespace esaas::loop
