#pragma once
// ClusterKeys: the certificate authority of each secured cluster and the controller's credentials for it (decision
// 0038). They are made at the first launch and kept in the secret store. Thread-compatible.

#include <map>
#include <string>

#include "reconcilers/effects/elasticsearch/client.h"
#include "reconcilers/effects/haproxy/runtime.h"
#include "reconcilers/effects/tls/authority.h"
#include "reconcilers/loop/ports.h"
#include "store/secrets/secret_store.h"

namespace esaas::event {
class ElasticsearchRequestIntended;
}  // namespace esaas::event

namespace esaas::loop {

class ClusterKeys {
 public:
  /// `secrets` may be null: no cluster can be secured.
  ClusterKeys(store::SecretStore* secrets, Duration lifetime) : secrets_(secrets), lifetime_(lifetime) {}

  /// False only when the secret store is known to lack them.
  bool has(const std::string& id);
  /// Without the cluster's keys the target has no node: nothing is sent in plain text.
  es::Target target_of(ClusterAddress address);
  Result<void> add_credentials(const std::string& id, const model::Place& place, model::LaunchSpec& launch);
  Result<void> add_certificate(const CompanionAddress& proxy, haproxy::Orders& orders);
  /// Puts the password hash that `subject` names (es::secret_subject) into the body.
  Result<void> add_hash(const std::string& subject, std::string& body) const;
  /// The same for any request that sets a user, also a companion's, in the cluster with the keys `id`.
  Result<void> add_hash(const std::string& id, const event::ElasticsearchRequestIntended& request, std::string& body);

  Result<std::string> authority_of(const std::string& id);
  /// Derived from the controller's password, so nothing more is stored, erased or backed up.
  Result<std::string> companion_password(const std::string& id, const std::string& user);

  void forget(const std::string& id) { known_.erase(id); }

 private:
  struct Keys {
    tls::KeyPair authority;
    std::string password;
    std::string password_hash;
    es::Target access;
  };
  Result<const Keys*> find(const std::string& id);
  Result<const Keys*> find_or_make(const std::string& id);

  store::SecretStore* secrets_;
  Duration lifetime_;
  std::map<std::string, Keys> known_;
};

}  // namespace esaas::loop
