#pragma once
// Writes: the requests that change objects. Callers ask for the same change until the cache shows it; this sends one
// request for an object at a time, once all that led to it is durable, and not again before the watch has shown its
// result or a pause is over. Every change names the uid or the revision that it was decided on.

#include <boost/json/object.hpp>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "reconcilers/kubernetes/objects/names.h"
#include "reconcilers/kubernetes/objects/objects.h"
#include "reconcilers/kubernetes/watch/link.h"
#include "reconcilers/loop/platform.h"

namespace esaas::kubernetes {

class Writes {
 public:
  /// Told of the cluster for which a request was answered, or may be sent again.
  using Wake = std::function<void(const std::string& cluster)>;

  Writes(const loop::PlatformContext& context, Link& link, Wake wake)
      : context_(context), link_(link), wake_(std::move(wake)) {}

  // Each returns the last answer for that object, which is empty before the first and once the watch has shown it.
  const Reply& create(const std::string& cluster, Kind kind, const boost::json::object& manifest);
  const Reply& replace(const std::string& cluster, Kind kind, const Meta& present, boost::json::object manifest);
  const Reply& patch(const std::string& cluster, Kind kind, const Meta& present, boost::json::object changes);
  const Reply& remove(const std::string& cluster, Kind kind, const Meta& present,
                      std::optional<Duration> grace = std::nullopt);
  /// For a kill whose intent is durable. It must not wait for later events: what it was decided on would be older then.
  /// `grace` replaces that of the Pod.
  enum class By : bool { kDeletion, kEviction };
  void stop_at_once(const std::string& cluster, const Meta& pod, By by, std::optional<Duration> grace);

  [[nodiscard]] const Reply& last_answer(Kind kind, const std::string& space, const std::string& name) const;
  /// The cache may not show the outcome of a write to that object.
  [[nodiscard]] bool is_unsettled(Kind kind, const Meta& meta) const;
  /// The watch has told of the object.
  void seen(Kind kind, const Meta& meta);
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const { return alarms_.next(); }

 private:
  struct Attempt {
    std::string cluster;
    std::string request;  ///< its method and target
    Reply answer = {};
    std::uint32_t failures = 0;
    bool is_under_way = false;
    bool is_resting = false;
    bool was_seen = false;  ///< while it was under way
  };

  enum class When : bool { kDurable, kAtOnce };

  const Reply& send(const std::string& cluster, const std::string& object, Call call, When when = When::kDurable);
  void answered(const std::string& object, const Reply& reply, Time now);

  const loop::PlatformContext& context_;
  Link& link_;
  Wake wake_;
  std::map<std::string, Attempt> attempts_;  // by the object's path
  loop::Alarms alarms_;
};

/// A sentence for a hold; empty unless the write has failed.
std::string obstacle_in(const Reply& answer);

}  // namespace esaas::kubernetes
