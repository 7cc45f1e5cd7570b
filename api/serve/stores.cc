#include "api/serve/stores.h"

#include "api/serve/recovered_state.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/layout.h"
#include "store/log/free_space.h"

namespace esaas::api {

Result<std::unique_ptr<Stores>> Stores::open(const config::Config& config) {
  std::error_code failed;
  std::filesystem::create_directories(config.data_dir, failed);
  if (failed) {
    return fail(ErrorCode::kInternal, "cannot create " + config.data_dir.string() + ": " + failed.message(),
                "data_dir");
  }
  auto stores = std::make_unique<Stores>();
  ESAAS_TRY(stores->log, store::open_rocksdb_log({.directory = store::log_directory(config.data_dir),
                                                  .is_copy = config.ha.has_value(),
                                                  .cache_bytes = config.cache_mib << 20U,
                                                  .on_index_failure = [](const Error& why) {
                                                    log::error("index_rebuild_failed", {{"why", why.detail}});
                                                  }}));
  ESAAS_TRY(auto snapshots, store::SnapshotStore::open(store::snapshot_directory(config.data_dir)));
  stores->snapshots.emplace(std::move(snapshots));
  return stores;
}

Result<void> Stores::keep_past_states(const config::Config& config) {
  if (past_keeper) return {};
  store::PastStatesOptions options;
  options.directory = store::past_directory(config.data_dir);
  options.folded_max = kPastEventsFoldedMax;
  ESAAS_TRY(past_states, store::PastStates::open(*log, options));
  // Well before commands are refused for it.
  const std::uint64_t spare_bytes = 2 * config.free_space_reserve_mib * 1024 * 1024;
  past_keeper.emplace(
      *past_states,
      [probe = store::probe_file_system(config.data_dir), spare_bytes] {
        return store::check_reserve(probe, spare_bytes);
      },
      [](const std::string& why) { log::warning("past_state_not_kept", {{"why", why}}); });
  return {};
}

}  // namespace esaas::api
