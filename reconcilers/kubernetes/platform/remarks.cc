#include "reconcilers/kubernetes/platform/remarks.h"

#include <boost/json/parse.hpp>
#include <chrono>

#include "core/base/json_reading.h"
#include "core/base/text.h"

namespace esaas::kubernetes {
namespace {

constexpr Duration kAskedEvery = std::chrono::seconds{30};

std::string newest_warning(const std::string& list, const std::string& pod, const std::string& claim) {
  boost::system::error_code unreadable;
  const boost::json::value events = boost::json::parse(list, unreadable);
  std::string text;
  std::string newest;
  for (const boost::json::value& event : array_at(events, {"items"})) {
    const std::string_view uid = string_at(event, {"involvedObject", "uid"});
    const std::string at = text_at(event, {"lastTimestamp"});
    // The scheduler's words are in the Pod's status.
    const std::string_view reason = string_at(event, {"reason"});
    if ((uid != pod && uid != claim) || reason == "FailedScheduling" || at < newest) continue;
    if (reason == "MissingClusterDNS") continue;  // it keeps no Pod from starting
    newest = at;
    text = (uid == pod ? "The kubelet says: " : "The provisioner says: ") + text_at(event, {"reason"}) + ": " +
           abridged(text_at(event, {"message"}), 600);
  }
  return text;
}

}  // namespace

std::string Remarks::about(const std::string& cluster, const Meta& pod, const Meta* claim, Time now) {
  Remark& remark = by_pod_[pod.uid];
  if (now < remark.asked_at + kAskedEvery) return remark.text;
  remark.asked_at = now;
  const std::string selector = percent_encode("type=Warning,involvedObject.name=" + pod.name);
  link_.send({.target = path_of(Kind::kEvent, pod.space) + "?limit=100&fieldSelector=" + selector},
             [this, cluster, uid = pod.uid, claim = claim == nullptr ? pod.uid : claim->uid](const Reply& reply, Time) {
               const auto asked = by_pod_.find(uid);
               if (asked == by_pod_.end() || !reply.is_ok()) return;
               asked->second.text = newest_warning(reply.body, uid, claim);
               wake_(cluster);
             });
  return remark.text;
}

void Remarks::settle(Time now) {
  std::erase_if(by_pod_, [&](const auto& entry) { return now > entry.second.asked_at + 4 * kAskedEvery; });
}

}  // namespace esaas::kubernetes
