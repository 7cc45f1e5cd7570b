#pragma once
// ReadingLife: `serve` on a full disk. It shows what the log holds and refuses every change; nothing is written, nobody
// is told anything, and Mesos, its tasks, sinks and backups are left alone. Built anew from the log, as ControllerLife.

#include <memory>
#include <optional>
#include <string>

#include "api/config/config.h"
#include "api/serve/http_side.h"
#include "reconcilers/runtime/host/controller_host.h"
#include "reconcilers/runtime/jobs/backup_keeper.h"
#include "store/log/rocksdb_event_log.h"
#include "store/secrets/secret_store.h"
#include "store/snapshots/past_states.h"

namespace esaas::api {

class ReadingLife {
 public:
  /// What is given outlives it.
  ReadingLife(const config::Config& config, const std::string& version);
  ReadingLife(const ReadingLife&) = delete;
  ReadingLife& operator=(const ReadingLife&) = delete;
  ~ReadingLife();

  /// Until it serves. Errors: kNotFound (there is no log yet), and those of reading it and of the server.
  Result<void> start();

 private:
  const config::Config& config_;
  const std::string& version_;
  std::unique_ptr<store::SecretStore> no_secrets_;
  std::unique_ptr<store::DurableLog> log_;
  std::unique_ptr<store::PastStates> past_states_;
  std::optional<loop::ControllerHost> host_;
  std::optional<jobs::BackupKeeper> backups_;
  std::optional<HttpSide> http_;
};

}  // namespace esaas::api
