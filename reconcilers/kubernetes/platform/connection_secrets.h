#pragma once
// ConnectionSecrets: beside each cluster's Service a Secret for applications, with the URL, the certificate authority
// and the passwords of published users. The Service owns it. The controller may not read Secrets, so it writes each at
// its start, after a change, and once an hour.

#include <map>
#include <string>

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

class ConnectionSecrets {
 public:
  ConnectionSecrets(const Options& options, const loop::PlatformContext& context, const Cache& cache, Link& link)
      : options_(options), context_(context), cache_(cache), link_(link) {}

  void tend(const state::Cluster& cluster, Time now);
  /// Forgets those whose Service is gone.
  void settle(Time now);

 private:
  struct Written {
    std::string basis;
    Time again_at;
    bool is_under_way = false;
  };

  void write(const state::Cluster& cluster, const Meta& service, Time now);
  void answered(const std::string& service_uid, const Reply& reply, Time now);

  const Options& options_;
  const loop::PlatformContext& context_;
  const Cache& cache_;
  Link& link_;
  std::map<std::string, Written> by_service_;  // by uid
};

}  // namespace esaas::kubernetes
