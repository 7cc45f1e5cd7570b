#pragma once
// Succession: what one controller knows of the others from the shared topic: who leads, who is there, and until when an
// earlier leader may still act. Moments are those of its own steady clock at which it read the messages, so no two
// machines' clocks are ever compared. Not thread-safe.

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/time.h"
#include "reconcilers/runtime/ha/topic/topic.pb.h"

namespace esaas::loop {

/// Each controller writes its Presence this often, and counts as gone after kPresenceLasts without one.
inline constexpr Duration kPresenceEvery = std::chrono::milliseconds{500};
inline constexpr Duration kPresenceLasts = std::chrono::seconds{3};
inline constexpr Duration kMemberRemembered = std::chrono::hours{24};

/// A generation alone names no term: it is an offset, and a topic that went back gives that away again.
struct TermName {
  std::uint64_t filling = 0;
  std::uint64_t generation = 0;
  std::string controller = {};
  auto operator<=>(const TermName&) const = default;
};

TermName term_of(const store::topic::Heartbeat& heartbeat);

class Succession {
 public:
  struct Member {
    store::topic::Presence presence;
    Time heard_at;
    [[nodiscard]] bool is_there(Time now) const { return now - heard_at < kPresenceLasts; }
  };

  void take(const store::topic::Heartbeat& heartbeat, Time now);
  void take(const store::topic::Presence& presence, Time now);
  /// A message that this process sent at `sent_at` has been read back, so all that is read from now on is newer.
  void read_back(Time sent_at);
  /// This process's own term, which it knows to be over, whether or not Kafka could be told.
  void end(const TermName& term);

  /// The newest writer while its lease may hold; else null.
  [[nodiscard]] const store::topic::Heartbeat* leader(Time now) const;
  /// The last word of the newest writer, whether it leads or not; null before any.
  [[nodiscard]] const store::topic::Heartbeat* newest() const { return newest_ ? &*newest_ : nullptr; }
  /// Whether a writer other than `own` may still act. Certain only for a writer that has read its own first heartbeat:
  /// no acknowledged heartbeat of an earlier one follows that.
  [[nodiscard]] bool may_another_act(Time now, const TermName& own = {}) const;

  /// Whether it is the first by name of those that could lead.
  [[nodiscard]] bool is_first_able(const std::string& name, Time now) const;

  /// The newest moment at which a copy that ends with `seq` is known to have had all that was acknowledged; nothing
  /// before the first. `seq` never decreases.
  std::optional<Time> current_at(std::uint64_t seq);
  /// The log was filled anew, and may be shorter than heartbeats have said.
  void forget_progress();

  /// By name. Those that were gone for a day are forgotten.
  [[nodiscard]] const std::map<std::string, Member>& members() const { return members_; }

 private:
  std::optional<store::topic::Heartbeat> newest_;
  std::map<TermName, Time> lease_ends_;
  TermName ended_;                                    // this process's last term
  std::deque<std::pair<std::uint64_t, Time>> marks_;  // seqs of heartbeats that the copy has not reached
  std::optional<Time> current_at_;
  std::optional<Time> read_back_;
  std::map<std::string, Member> members_;
};

}  // namespace esaas::loop
