#pragma once
// ClusterKeys: the certificate authority of each secured cluster and the controller's credentials for it (decision
// 0038). They are made at the first launch and kept in the secret store. An `id` is a state::keys_of.
// Thread-compatible.

#include <functional>
#include <map>
#include <string>

#include "core/model/remote_cluster.h"
#include "reconcilers/companions/haproxy/runtime.h"
#include "reconcilers/loop/ports.h"
#include "reconcilers/runtime/clients/elasticsearch.h"
#include "reconcilers/runtime/tls/authority.h"
#include "store/secrets/secret_store.h"

namespace esaas::event {
class ElasticsearchRequestIntended;
}  // namespace esaas::event

namespace esaas::loop {

class ClusterKeys {
 public:
  /// `secrets` may be null: no cluster can be secured.
  /// An adopted cluster gets the keys that its entry among `remotes` names.
  ClusterKeys(store::SecretStore* secrets, Duration lifetime, std::vector<model::RemoteCluster> remotes = {})
      : secrets_(secrets), lifetime_(lifetime), remotes_(std::move(remotes)) {}

  /// False only when the secret store is known to lack them.
  bool has(const std::string& id);
  /// Without the cluster's keys the target has no node: nothing is sent in plain text.
  es::Target target_of(ClusterAddress address);
  /// The same for a user whose password is its companion_password. It shows no certificate, which would outrank that.
  Result<es::Target> target_as(ClusterAddress address, const std::string& user);
  Result<void> add_credentials(const std::string& id, const model::Place& place, model::LaunchSpec& launch);
  Result<void> add_certificate(const CompanionAddress& proxy, haproxy::Orders& orders);
  /// The secret that `subject` names (es::secret_subject). Any thread.
  Result<std::string> stored_secret(const std::string& subject) const;
  /// Of the user whose secret that is. Any thread.
  Result<std::string> password_hash(const std::string& subject) const;
  Result<ClientCredentials> of_clients(const state::Cluster& cluster);
  /// What gives the password hash for a request that sets a user, in the cluster with the keys `id`, or the sealed
  /// keystore for one that offers it; null for any other request. It is slow, and may run on any thread while this
  /// lives.
  std::function<Result<std::string>()> hash_for(const std::string& id,
                                                const event::ElasticsearchRequestIntended& request);

  /// The keystore, and the password by which the node fetches later files.
  Result<void> add_file_secrets(const std::string& id, const model::LaunchInputs& inputs, model::LaunchSpec& launch);
  /// A certificate for `served_as`, and its key. It is no client certificate, so it cannot join the cluster.
  Result<std::string> server_pem(const model::Upstream& upstream);

  Result<std::string> authority_of(const std::string& id);
  /// Derived from the controller's password, so nothing more is stored, erased or backed up.
  Result<std::string> companion_password(const std::string& id, const std::string& user);

  /// Of the secret with this id, and of its successors.
  void forget(const std::string& id);

 private:
  struct Keys {
    tls::KeyPair authority;
    std::string trusted;       ///< certificates, this authority's among them
    bool is_complete = false;  ///< the one that is to be added has been made
    std::string password;
    std::string password_hash;
    es::Target access;
    std::shared_ptr<boost::asio::ssl::context> anonymous;  ///< trusts the nodes, and has no certificate
  };
  Result<const Keys*> find(const std::string& id);
  /// Makes only an authority that is being added: nobody can have a certificate of it yet.
  Result<const Keys*> find_complete(const std::string& id);
  Result<const Keys*> find_or_make(const std::string& id);
  Result<void> make(const std::string& secret_id, const std::string& password);
  Result<void> store_owners_keys(const std::string& id, const std::string& url);

  store::SecretStore* secrets_;
  Duration lifetime_;
  std::vector<model::RemoteCluster> remotes_;
  std::map<std::string, Keys> known_;
};

}  // namespace esaas::loop
