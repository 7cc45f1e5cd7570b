#pragma once
// ProxyCalls: the host's conversations with proxies. Runs on the controller's thread; every answer comes later.

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "reconcilers/runtime/clients/haproxy.h"
#include "reconcilers/runtime/host/cluster_keys.h"
#include "reconcilers/runtime/host/controller_host.h"
#include "reconcilers/runtime/host/proxy_certificates.h"

namespace esaas::loop {

class ProxyCalls {
 public:
  using Answered = std::function<void(Result<haproxy::Answer>)>;

  ProxyCalls(boost::asio::io_context& io, const HostConfig& config, ClusterKeys& keys);

  /// Ports::proxy_follow.
  void follow(const CompanionAddress& address, const model::ProxyAccess& access, const event::Event& intent,
              Answered answered);
  /// Adds to the job's queries what its proxies have recorded. A proxy that does not answer adds none.
  void collect_queries(CopyJob job, std::function<void(CopyJob)> then);
  /// Adds to `all` what the proxies have sampled. It fails if one of them does not answer.
  void collect_searches(std::vector<CompanionAddress> proxies, haproxy::Searches all,
                        std::function<void(Result<haproxy::Searches>)> then);

 private:
  void ask(const CompanionAddress& address, haproxy::Question question, Answered answered);
  void add_hints(const CompanionAddress& address, haproxy::Orders& orders) const;
  void refuse(Error error, Answered answered);

  boost::asio::io_context& io_;
  const HostConfig& config_;
  ClusterKeys& keys_;
  ProxyCertificates certificates_;
  std::set<std::string> named_;  // tasks whose certificate is known to have CompanionAddress::names
  std::optional<haproxy::Client> client_;
};

}  // namespace esaas::loop
