#pragma once
// Config: all that `esaas serve` may be told, from one TOML file. A plain value; immutable once loaded. Secrets are
// never in it, only the names of the files that hold them. Every field is explained, with its default, in
// api/config/esaas.example.toml, which a test keeps complete.

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/auth/settings.h"
#include "api/http/limits.h"
#include "core/base/network.h"
#include "core/model/gateways.h"
#include "core/model/kafka_cluster.h"
#include "core/model/platforms.h"
#include "core/model/remote_cluster.h"
#include "core/state/isolation.h"
#include "reconcilers/kubernetes/config.h"
#include "reconcilers/mesos/master_address.h"
#include "reconcilers/nodes/volumes/adoption.h"
#include "reconcilers/runtime/ha/config.h"
#include "reconcilers/runtime/jobs/backup_config.h"
#include "reconcilers/runtime/logging/log.h"
#include "reconcilers/runtime/monitor/config.h"
#include "store/os/secret_file.h"

namespace esaas::model {
struct CompanionCatalogue;
}

namespace esaas::api::config {

struct HttpConfig {
  std::string address = "127.0.0.1";
  std::uint16_t port = 9080;
  std::uint32_t threads = 0;  ///< 0: one, or one for every two cores beyond two
  bool allow_plain_remote = false;
  std::filesystem::path certificate_file;
  std::filesystem::path key_file;
  std::vector<Network> trusted_proxies;
  http::Limits limits;
};

/// The embedded Mesos that `serve` starts when it is asked to (reconcilers/mesos/embedded/embedded_config.h says more).
struct EmbeddedMesosConfig {
  std::uint16_t port = 5050;  ///< of its HTTP API, on 127.0.0.1
  std::uint32_t agents = 6;
  std::uint32_t cpus_milli = 0;            ///< of each agent; 0: 4 cpus
  std::uint32_t mem_mib = 0;               ///< 0: three quarters of the host's by the number of agents
  std::uint32_t disk_mib = 0;              ///< 0: half of what is free by the number of agents
  std::uint32_t revocable_cpus_milli = 0;  ///< lent besides, for preemptible nodes
  std::uint32_t revocable_mem_mib = 0;
  std::string first_agent_address = "127.0.0.11";
  std::uint32_t first_port = 31'000;
  std::uint32_t ports = 1'000;
  std::uint32_t racks = 3;
  std::uint32_t zones = 0;          ///< 0: agents have no fault domain
  std::optional<bool> limits = {};  ///< tasks are held to their resources; absent: if the log has the safe defaults
};

struct MesosConfig {
  std::string master;            ///< as written; required unless embedded
  mesos::MasterAddress masters;  ///< what it says; of meaning unless embedded
  bool embedded = false;
  EmbeddedMesosConfig embedded_mesos;
  store::SecretFile credentials_file;         ///< "PRINCIPAL SECRET" in one line
  store::SecretFile zookeeper_password_file;  ///< of the user in "zk://USER@..."; one line
  bool tls = false;                           ///< to masters that are found through ZooKeeper
  std::filesystem::path ca_file;              ///< for masters that speak TLS; empty: the system's
  std::string framework_name = "esaas";
  std::string framework_id;  ///< of the framework that a start with an empty log takes over; empty: a new one
  reconcile::OrphanPolicy orphans = reconcile::OrphanPolicy::kAdopt;
  reconcile::UnknownTaskPolicy unknown_tasks = reconcile::UnknownTaskPolicy::kAdopt;
  std::string task_user = "nobody";  ///< tasks run as this user
  std::string address_attribute;     ///< of agents: where nodes are reached there; empty: at the agent's own address
  std::chrono::seconds failover_timeout{7 * 24 * 3600};
};

/// A plugin that may be installed on nodes of one version by its name alone.
struct PluginConfig {
  std::string name;
  std::string uri;
  std::string sha256;
};

/// One version of Elasticsearch that may be launched.
struct ArtifactConfig {
  std::string version;
  std::string uri;
  std::string sha256;
  std::string directory;
  std::string java_home;
  bool small = false;  ///< profile "small"
  bool allow_root = false;
  std::string repository_root;  ///< with the tenant's name the nodes' path.repo; empty: no shared file system
  std::vector<PluginConfig> plugins;
  std::string image = {};  ///< in place of `uri`
  std::string java_uri = {};
  std::string java_sha256 = {};
  bool security = true;
};

/// One version of Kibana that may be installed.
struct KibanaConfig {
  std::string version;
  std::string uri;
  std::string sha256;
  std::string directory;
  std::string node;           ///< the Node.js program: a path on the agents, or within the folder
  std::string elasticsearch;  ///< the version of Elasticsearch that it is installed for by itself
  std::string image;
};

struct LogConfig {
  log::Level level = log::Level::kInfo;
  log::Format format = log::Format::kText;
};

struct Config {
  std::filesystem::path data_dir;
  HttpConfig http;
  auth::SignInSettings sign_in;
  model::Platforms platforms;
  MesosConfig mesos;  ///< of meaning if the platforms have it
  std::vector<kubernetes::Config> kubernetes;
  std::vector<ArtifactConfig> artifacts;
  std::string haproxy_program = "haproxy";  ///< on the agents
  std::string haproxy_image;
  std::uint64_t proxy_move_deadline_s = 900;
  model::Gateways gateways;
  std::vector<KibanaConfig> kibanas;
  std::vector<model::RemoteCluster> remotes;
  std::vector<model::KafkaCluster> kafkas;
  std::shared_ptr<const model::CompanionCatalogue> companions;  ///< with the built-in kinds, and `kafkas`
  state::Isolation isolation;  ///< as written; serve/isolation.h adds what follows from the other tables
  LogConfig log;
  jobs::BackupConfig backup;
  monitor::MonitoringConfig monitoring;
  std::optional<ha::HaConfig> ha;              ///< absent: the log is embedded
  std::chrono::seconds digest_period{3600};    ///< the log is signed this often when it grows; 0: when asked
  std::uint64_t snapshot_events = 100'000;     ///< a snapshot after this many events
  std::uint64_t free_space_reserve_mib = 512;  ///< below it changes are refused
  std::uint64_t cache_mib = 64;
  std::uint64_t queued_commands_max = 16'384;
  bool private_cluster_names = false;
  std::uint64_t certificate_lifetime_s = 31'536'000;
  std::uint64_t keep_s = 259'200;          ///< what the controller gives up by its own judgement stays so long
  std::uint64_t failover_lag_max_s = 60;   ///< a standby with more lag does not take over by itself
  std::uint64_t stuck_after_s = 30;        ///< without a sign of the controller's thread
  std::chrono::seconds budget_check{300};  ///< what tenants have spent is looked at this often
};

}  // namespace esaas::api::config
