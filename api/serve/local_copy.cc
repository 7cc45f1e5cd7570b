#include "api/serve/local_copy.h"

#include <algorithm>
#include <utility>

#include "api/serve/recovered_state.h"
#include "core/events/event.pb.h"
#include "core/gate/gate.h"
#include "reconcilers/runtime/ha/seed.h"
#include "reconcilers/runtime/ha/steady_time.h"
#include "store/layout.h"
#include "store/log/free_space.h"

namespace esaas::api {
namespace {

namespace fs = std::filesystem;

constexpr char kCopyBroken[] = "copy_broken";
constexpr Duration kDiskEvery = std::chrono::milliseconds{500};
constexpr Duration kPositionEvery = std::chrono::seconds{10};

}  // namespace

bool LocalCopy::exists(const config::Config& config) {
  std::error_code ignored;
  return fs::exists(store::log_directory(config.data_dir), ignored);
}

bool LocalCopy::seed(const config::Config& config, std::vector<ha::ControllerView> controllers, ha::PeerLink& link,
                     const std::function<bool()>& is_stopping) {
  std::erase_if(controllers, [&](const auto& one) {
    return one.name == config.ha->name || one.seq == 0 || !one.problem.empty() || !one.lag;
  });
  // A current standby before the leader, which has other work.
  std::ranges::sort(controllers, {}, [&](const auto& one) {
    return std::pair(one.lag >= config.ha->lease, one.role == ha::ControllerView::Role::kLeader);
  });
  bool was_busy = false;
  for (const ha::ControllerView& other : controllers) {
    const auto fetched = ha::fetch_seed(link, other.url, config.data_dir, [&] { return !is_stopping(); });
    if (fetched) log::info("seeded", {{"from", other.name}});
    if (fetched || is_stopping()) return true;
    was_busy = was_busy || fetched.error().code == ErrorCode::kResourceExhausted;
    log::warning("seed_failed", {{"from", other.name}, {"why", fetched.error().detail}});
  }
  return !was_busy;
}

Result<void> LocalCopy::blame(Result<void> read) {
  if (!read && read.error().code == ErrorCode::kDataLoss) read.error().rule = kCopyBroken;
  return read;
}

bool LocalCopy::can_be_remade(const Error& error) {
  return error.rule == store::topic::kCopyDiverged || error.rule == kCopyBroken;
}

Result<void> LocalCopy::set_aside(const config::Config& config, const Error& why) {
  const fs::path log = store::log_directory(config.data_dir);
  const fs::path aside = log.string() + ".dropped-" + std::to_string(to_us(system_now()) / 1'000);
  ESAAS_CHECK(gate::pass(gate::Act::kDropLogCopy, gate::without_data("its files are kept in " + aside.string())));
  log::error("copy_dropped", {{"why", why.detail}, {"kept_in", exists(config) ? aside.string() : "nothing"}});
  std::error_code error;
  fs::remove_all(store::snapshot_directory(config.data_dir), error);
  fs::remove_all(store::past_directory(config.data_dir), error);
  fs::rename(log, aside, error);
  if (!exists(config)) return {};
  return fail(ErrorCode::kInternal, "cannot rename " + log.string() + ": " + error.message());
}

Result<void> LocalCopy::open() {
  ha::remove_unfinished_seeds(config_.data_dir);
  auto opened = Stores::open(config_);
  if (!opened) return blame(std::unexpected(opened.error()));
  stores_ = std::move(*opened);
  topic_.emplace(*config_.ha, log(), store::topic_position_file(config_.data_dir));
  std::error_code ignored;
  is_whole_ = fs::exists(store::topic_position_file(config_.data_dir), ignored);
  return {};
}

/// A power failure may have taken events of the copy that a snapshot has.
Result<state::FleetState> LocalCopy::recover() {
  auto fleet = recover_state(log(), *stores_->snapshots);
  if (fleet || fleet.error().code != ErrorCode::kDataLoss) return fleet;
  log::warning("snapshot_not_used", {{"why", fleet.error().detail}});
  ESAAS_TRY(const auto files, stores_->snapshots->list());
  std::error_code ignored;
  for (const fs::path& file : files) fs::remove(file, ignored);
  fleet = recover_state(log(), *stores_->snapshots);
  if (!fleet) ESAAS_CHECK(blame(std::unexpected(fleet.error())));
  return fleet;
}

Result<void> LocalCopy::save_position() { return is_whole_ ? topic_->save_position() : Result<void>(); }

Result<void> LocalCopy::tend(bool is_topic_whole) {
  const Time now = ha::steady_now();
  topic_->measure(now);
  is_whole_ = is_whole_ || (topic_->fits_topic() && is_topic_whole);
  if (topic_->stays_longer(now, config_.ha->lease) && !topic_->is_irreplaceable()) {
    return topic_->follower().check_end();
  }
  if (now >= disk_due_) {
    disk_due_ = now + kDiskEvery;
    // RocksDB goes on writing to files that were deleted under it.
    if (!exists(config_))
      return blame(fail(ErrorCode::kDataLoss, "the log in " + config_.data_dir.string() + " is gone"));
    has_room_ = store::check_reserve(store::probe_file_system(config_.data_dir), config_.free_space_reserve_mib << 20U)
                    .has_value();
  }
  // A new filling is saved at once: a start that knew only the old one would doubt the events that came since.
  if (is_whole_ && (now >= position_due_ || topic_->filling() != saved_filling_)) {
    saved_filling_ = topic_->filling();
    position_due_ = now + kPositionEvery;
    if (const auto saved = topic_->save_position(); !saved)
      log::warning("position_not_saved", {{"why", saved.error().detail}});
  }
  return {};
}

bool LocalCopy::was_restored() const {
  const auto newest = stores_->log->read_one(stores_->log->last_seq());
  return newest && newest->has_log_restored();
}

}  // namespace esaas::api
