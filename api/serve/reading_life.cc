#include "api/serve/reading_life.h"

#include <functional>
#include <string_view>
#include <utility>

#include "api/http/listening.h"
#include "api/serve/recovered_state.h"
#include "api/serve/wiring.h"
#include "store/layout.h"
#include "store/log/free_space.h"
#include "store/snapshots/snapshot_store.h"

namespace esaas::api {
namespace {

Error disk_full() {
  return {ErrorCode::kUnavailable,
          "the log's disk is full: changes are refused until space is freed",
          {},
          std::string(store::kDiskFull)};
}

/// Those that are kept are needed by none who only reads.
class NoSecrets final : public store::SecretStore {
 public:
  Result<std::uint32_t> put(std::string_view, std::string_view) override { return std::unexpected(disk_full()); }
  [[nodiscard]] Result<std::string> get(std::string_view, std::uint32_t) const override {
    return std::unexpected(disk_full());
  }
  Result<std::size_t> erase_unless(const std::function<bool(std::string_view, std::uint32_t)>&) override { return 0; }
  [[nodiscard]] std::shared_ptr<void> hold_erasures() override { return nullptr; }
  [[nodiscard]] Result<void> copy_to(const std::filesystem::path&) const override {
    return std::unexpected(disk_full());
  }
};

}  // namespace

ReadingLife::ReadingLife(const config::Config& config, const std::string& version)
    : config_(config), version_(version), no_secrets_(std::make_unique<NoSecrets>()) {}

ReadingLife::~ReadingLife() {
  if (http_) http_->stop();
  backups_.reset();
  if (host_) host_->stop();
  host_.reset();  // before the server: requests that it never answered have timers there
}

Result<void> ReadingLife::start() {
  ESAAS_CHECK(http::check_address_is_free(config_.http.address, config_.http.port));
  ESAAS_TRY(log_, store::open_rocksdb_log({.directory = store::log_directory(config_.data_dir), .only_reads = true}));
  ESAAS_TRY(const auto snapshots, store::SnapshotStore::open(store::snapshot_directory(config_.data_dir)));
  ESAAS_TRY(auto fleet, recover_state(*log_, snapshots));
  loop::HostConfig settings = host_config_of(config_, {}, version_);
  settings.only_reads = true;
  settings.free_space = [] { return Result<std::uint64_t>(std::unexpected(disk_full())); };
  settings.note = note_of_controller;
  loop::ControllerHost& host = host_.emplace(std::move(settings), *log_, nullptr, std::move(fleet));
  host.start();
  ESAAS_TRY(past_states_, store::PastStates::open(*log_, {.directory = store::past_directory(config_.data_dir),
                                                          .read_only = true,
                                                          .folded_max = kPastEventsFoldedMax}));
  backups_.emplace(config_.backup,
                   jobs::BackupGround{.front = host,
                                      .log = *log_,
                                      .secrets = *no_secrets_,
                                      .now = system_now,
                                      .check_room = [] { return Result<void>(std::unexpected(disk_full())); },
                                      .only_lists = true});
  http_.emplace(HttpGround{.config = config_,
                           .version = version_,
                           .controller = host,
                           .log = *log_,
                           .secrets = *no_secrets_,
                           .backups = &*backups_,
                           .past_states = *past_states_,
                           .sink_progress = [](std::string_view) { return std::nullopt; },
                           .now = system_now});
  return http_->start();
}

}  // namespace esaas::api
