#include "api/serve/setup_findings.h"

#include <algorithm>

#include "api/config/load.h"
#include "api/serve/isolation.h"
#include "core/model/capabilities.h"
#include "core/model/companion_kind.h"

namespace esaas::api {
namespace {

bool names_an_image(const config::Config& config) {
  const auto is_of_an_image = [](const model::CompanionKind& kind) { return !kind.source.image.empty(); };
  return !config.haproxy_image.empty() ||
         std::ranges::any_of(config.artifacts, [](const auto& one) { return !one.image.empty(); }) ||
         (config.companions != nullptr && std::ranges::any_of(config.companions->kinds, is_of_an_image));
}

}  // namespace

reports::Setup setup_of(const config::Config& config) {
  reports::Setup setup{.isolation = isolation_of(config)};
  setup.lacks_confinement = setup.isolation.confine != config.isolation.confine;
  setup.is_embedded = config.mesos.embedded;
  setup.proxy_move_max = std::chrono::seconds(config.proxy_move_deadline_s);
  setup.has_gateways = config.gateways.exist();
  setup.platforms = config.platforms;
  setup.has_images = config.platforms.has_mesos && names_an_image(config);
  for (const config::ArtifactConfig& artifact : config.artifacts) {
    if (artifact.security && can::kSecurity.contains(artifact.version)) setup.secured.insert(artifact.version);
  }
  const auto add_if = [&](bool is_so, const char* check, const char* problem, const char* remedy) {
    if (is_so) setup.findings.push_back({check, "", problem, remedy});
  };
  const config::MesosConfig& mesos = config.mesos;
  const bool has_masters = config.platforms.has_mesos && !mesos.embedded;
  const bool has_credentials = !mesos.credentials_file.path.empty() || config::read_environment().mesos_secret;
  add_if(has_masters && !has_credentials, "mesos_credentials",
         "The masters ask for no credentials, so a task can start other tasks and destroy volumes.",
         "Turn on HTTP authentication on masters and agents, and set mesos.credentials_file.");
  add_if(has_masters && !mesos.tls, "mesos_tls", "The keys of nodes travel to the masters without TLS.",
         "Turn on TLS in Mesos, and use https:// in mesos.master, or mesos.tls with ZooKeeper.");
  add_if(has_masters && config.isolation.secrets_url.empty(), "task_secrets",
         "Mesos passes the keys of nodes to its helper programs as arguments, which the agents' users can read.",
         "Set isolation.secrets_url to the address of this API as the agents reach it, and restart secured clusters.");
  add_if(config.platforms.has_mesos &&
             std::ranges::any_of(config.artifacts, [](const auto& one) { return one.repository_root.empty(); }),
         "repositories", "Clusters of some engines of the catalogue cannot take snapshots.",
         "Set repository_root in each entry to an existing folder that all agents share and task_user can write.");
  add_if(config.http.allow_plain_remote && config.http.trusted_proxies.empty(), "trusted_proxies",
         "Everybody has the proxy's address, in the audit and for the lock-out of sign-ins.",
         "Set http.trusted_proxies to the addresses of the proxy.");
  const bool has_backups = !config.backup.folder.empty() && config.backup.period.count() != 0;
  add_if(!has_backups, "backups", "No backups of the log are scheduled.",
         "Set backup.directory, backup.period_s and backup.with_secrets.");
  add_if(has_backups && !config.backup.with_secrets, "backup_secrets",
         "Scheduled backups lack the secrets, without which secured clusters cannot be reached.",
         "Set backup.with_secrets = true, and protect the folder.");
  add_if(config.ha && config.ha->replication_factor < 3, "kafka_replicas",
         "The log's topic is made with fewer than three replicas.",
         "Set ha.replication_factor = 3, and add replicas to the topics.");
  return setup;
}

}  // namespace esaas::api
