#pragma once
// Table: all that the gateways are told (decision 0060). Each asks every second, so it is made once for all of them,
// and only after a change. Thread-safe; it reads files and the secret store.

#include <chrono>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "reconcilers/fleet/reports/findings.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/gateway/certificates.h"
#include "reconcilers/runtime/gateway/routes.h"
#include "store/secrets/secret_store.h"

namespace esaas::gateway {

class Table {
 public:
  struct Edition {
    std::string version;  ///< changes with the rest
    Routes routes;
    std::vector<Served> certificates;
  };

  /// `secrets` outlives this.
  Table(model::Gateways gateways, Duration certificate_lifetime, const store::SecretStore& secrets, Time now)
      : gateways_(std::move(gateways)),
        secrets_(secrets),
        certificates_(gateways_, certificate_lifetime),
        served_at_(now) {}

  [[nodiscard]] const model::Gateways& gateways() const { return gateways_; }

  Result<std::shared_ptr<const Edition>> read(const loop::Front& front, Time now);
  /// A gateway has said that it serves the edition that it got last.
  void note_served(Time now);
  /// One has said so lately.
  [[nodiscard]] bool is_served(Time now) const;
  /// As Certificates::authority_for.
  Result<std::string> authority_for(const std::string& host, Time now);
  /// What is wrong with the gateways and their certificates. It waits for no disk.
  void add_findings(Time now, bool is_leader, std::vector<reports::Finding>& findings) const;

 private:
  /// With `mutex_`. The key of the tokens.
  Result<std::string> refresh(Time now);

  const model::Gateways gateways_;
  const store::SecretStore& secrets_;

  std::mutex mutex_;
  Certificates certificates_;
  std::map<std::string, std::string> authorities_;  // of clusters, by state::keys_of
  std::shared_ptr<const Edition> edition_;
  std::uint64_t seq_ = 0;
  std::chrono::steady_clock::time_point made_at_;
  std::chrono::steady_clock::duration making_took_{};

  mutable std::mutex status_mutex_;
  Time served_at_;  // or when this table was made
  bool was_served_ = false;
  std::vector<std::string> problems_;
};

}  // namespace esaas::gateway
