#pragma once
// LocalCopy: the data directory of a controller among several. A copy that is damaged, or has events that never came
// from the topic, is made anew. What to do when the topic is the one that is wrong is LogGuard's. One thread.

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "api/serve/stores.h"
#include "core/state/fleet_state.h"
#include "reconcilers/runtime/ha/peer_link.h"
#include "reconcilers/runtime/ha/peers.h"
#include "reconcilers/runtime/ha/topic_copy.h"

namespace esaas::api {

class LocalCopy {
 public:
  static bool exists(const config::Config& config);
  /// Downloads a copy from one of `controllers`. If none gives one, the directory stays empty and the topic is read.
  /// False: one of them was busy, and is worth asking again.
  static bool seed(const config::Config& config, std::vector<ha::ControllerView> controllers, ha::PeerLink& link,
                   const std::function<bool()>& is_stopping);
  /// Marks damage that was found by reading the copy, as opposed to the topic.
  static Result<void> blame(Result<void> read);
  static bool can_be_remade(const Error& error);
  /// Renames the log of a copy that is closed. It is never deleted: if Kafka has lost events, they are still in it.
  static Result<void> set_aside(const config::Config& config, const Error& why);

  /// `config` outlives it.
  explicit LocalCopy(const config::Config& config) : config_(config) {}
  /// Call once; the other methods need its success.
  Result<void> open();
  Result<state::FleetState> recover();
  /// To be called often: looks at the disk, and saves the position from time to time. Fails when the log is gone,
  /// or has events that the topic lacks and may be replaced. `is_topic_whole`: as far as anybody has said.
  Result<void> tend(bool is_topic_whole);
  /// Errors: kInternal.
  Result<void> save_position();

  /// It has reached the end of the topic once. One that is still being made would accept tokens revoked long ago.
  [[nodiscard]] bool is_whole() const { return is_whole_; }
  /// Its newest event is that of `esaas restore`: somebody wants this log, and would not expect it to be dropped.
  [[nodiscard]] bool was_restored() const;
  [[nodiscard]] bool has_room() const { return has_room_; }
  [[nodiscard]] Stores& stores() { return *stores_; }
  [[nodiscard]] store::DurableLog& log() { return *stores_->log; }
  [[nodiscard]] const store::DurableLog& log() const { return *stores_->log; }
  [[nodiscard]] ha::TopicCopy& topic() { return *topic_; }
  [[nodiscard]] const ha::TopicCopy& topic() const { return *topic_; }

 private:
  const config::Config& config_;
  std::unique_ptr<Stores> stores_;
  std::optional<ha::TopicCopy> topic_;
  bool is_whole_ = false;
  bool has_room_ = true;
  std::optional<std::uint64_t> saved_filling_;
  Time disk_due_{};
  Time position_due_{};
};

}  // namespace esaas::api
