#include "store/secrets/references.h"

#include "core/state/security.h"

namespace esaas::store {
namespace {

void add(const model::ProxyAccess& access, SecretReferences& references) {
  for (const model::ProxyUser& user : access.users()) references.emplace(user.secret_id(), user.secret_version());
}

void add(const model::Keystore& keystore, SecretReferences& references) {
  if (!keystore.secret_id().empty()) references.emplace(keystore.secret_id(), keystore.secret_version());
}

void add_certificates(const state::Cluster& cluster, SecretReferences& references) {
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    const bool is_proxy = group != nullptr && state::is_proxy(*group);
    if (is_proxy && node.has_task()) references.emplace(proxy_certificate_id(node.task().task_id()), 1);
  }
}

}  // namespace

std::string password_id(std::string_view person) { return "password/" + std::string(person); }

std::string proxy_certificate_id(std::string_view task_id) { return "proxy-certificate/" + std::string(task_id); }

void add_secrets_of(const state::Cluster& cluster, SecretReferences& references) {
  add(cluster.spec().access(), references);
  add(cluster.spec().keystore(), references);
  add_certificates(cluster, references);
  if (cluster.spec().has_security()) {
    const auto [signing, also_trusted] = state::authorities_of(state::keys_of(cluster));
    references.emplace(signing, 1);
    if (!also_trusted.empty()) references.emplace(also_trusted, 1);
  }
  for (const model::ClusterUser& user : cluster.users().items())
    references.emplace(user.secret_id(), user.secret_version());
}

void add_secrets_of(const state::Operation& operation, SecretReferences& references) {
  add(operation.request().proxies().access(), references);
  add(operation.request().create().spec().access(), references);
  add(operation.spec_before().access(), references);  // a cancel gives them back
  add(operation.spec_before().keystore(), references);
  add(operation.request().keystore().keystore(), references);
  const model::ClusterUser& user = operation.request().set_user();
  if (operation.request().has_set_user()) references.emplace(user.secret_id(), user.secret_version());
}

void add_secrets_of(const state::Fleet& head, SecretReferences& references) {
  for (const state::Person& person : head.people()) {
    if (person.secret_version() != 0) references.emplace(password_id(person.account().name()), person.secret_version());
  }
  for (const state::SinkState& one : head.sinks()) {
    const model::WebhookSink& webhook = one.sink().webhook();
    if (!webhook.secret_id().empty()) references.emplace(webhook.secret_id(), webhook.secret_version());
    const model::KafkaSink& kafka = one.sink().kafka();
    if (!kafka.secret_id().empty()) references.emplace(kafka.secret_id(), kafka.secret_version());
  }
}

SecretReferences secrets_of(const state::FleetState& fleet) {
  SecretReferences references;
  add_secrets_of(fleet.head, references);
  for (const auto& [name, cluster] : fleet.clusters) add_secrets_of(cluster, references);
  for (const auto& [id, operation] : fleet.operations) add_secrets_of(operation, references);
  return references;
}

std::set<std::string> missing_secrets(const state::FleetState& fleet, const SecretStore& secrets) {
  std::set<std::string> ids;
  for (const auto& [id, version] : secrets_of(fleet)) {
    if (!id.empty() && !id.starts_with(proxy_certificate_id("")) && !secrets.get(id, version)) ids.insert(id);
  }
  return ids;
}

}  // namespace esaas::store
