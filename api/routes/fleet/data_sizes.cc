#include "api/routes/fleet/data_sizes.h"

#include <deque>
#include <map>
#include <mutex>
#include <string>
#include <utility>

namespace esaas::api {
namespace {

constexpr std::chrono::seconds kSizeIsFreshFor{30};
constexpr std::chrono::hours kSizeIsKeptFor{24};
constexpr std::size_t kMeasuredAtOnce = 8;

}  // namespace

std::uint64_t data_bytes_of(const reconcile::NodeStore& store) {
  std::uint64_t sum = 0;
  for (const auto& [index, bytes] : store.indices) sum += bytes;
  return sum;
}

std::uint64_t data_bytes_of(const reconcile::Observation& seen) {
  std::uint64_t sum = 0;
  for (const reconcile::NodeStore& store : seen.stores) sum += data_bytes_of(store);
  return sum;
}

class DataSizes::Measurements : public std::enable_shared_from_this<Measurements> {
 public:
  explicit Measurements(loop::Front& front) : front_(front) {}

  std::optional<DataSize> look_up(const state::Cluster& cluster, Time now) {
    const std::lock_guard lock(mutex_);
    if (now - swept_at_ >= kSizeIsKeptFor) {
      std::erase_if(sizes_, [now](const auto& entry) { return now - entry.second.asked_at >= kSizeIsKeptFor; });
      swept_at_ = now;
    }
    Size& size = sizes_[cluster.created_seq()];
    const bool can_answer = cluster.phase() == state::CLUSTER_PHASE_RUNNING && cluster.health().nodes() > 0;
    if (can_answer && !size.is_asked && now - size.asked_at >= kSizeIsFreshFor) {
      size.is_asked = true;
      size.asked_at = now;
      waiting_.emplace_back(cluster.created_seq(), cluster.name());
    }
    return size.measured;
  }

  void ask_next() {
    std::unique_lock lock(mutex_);
    if (waiting_.empty() || under_way_ == kMeasuredAtOnce) return;
    auto next = std::move(waiting_.front());
    waiting_.pop_front();
    ++under_way_;
    lock.unlock();
    front_.observe(std::move(next.second), {.stores = true, .snapshots = {}},
                   [self = shared_from_this(), id = next.first](const Result<reconcile::Observation>& seen) {
                     self->take(id, seen);
                     self->ask_next();
                   });
  }

 private:
  struct Size {
    std::optional<DataSize> measured;
    Time asked_at;
    bool is_asked = false;
  };

  void take(std::uint64_t id, const Result<reconcile::Observation>& seen) {
    const std::lock_guard lock(mutex_);
    --under_way_;
    Size& size = sizes_[id];
    size.is_asked = false;
    if (seen && seen->asked.stores) size.measured = {data_bytes_of(*seen), seen->health.active_shards()};
  }

  loop::Front& front_;
  std::mutex mutex_;
  std::map<std::uint64_t, Size> sizes_;  // by the seq of the cluster's creation: names are used again
  std::deque<std::pair<std::uint64_t, std::string>> waiting_;
  std::size_t under_way_ = 0;
  Time swept_at_;
};

DataSizes::DataSizes(loop::Front& front) : measurements_(std::make_shared<Measurements>(front)) {}

std::optional<DataSize> DataSizes::of(const state::Cluster& cluster, Time now) {
  const auto size = measurements_->look_up(cluster, now);
  measurements_->ask_next();
  return size;
}

}  // namespace esaas::api
