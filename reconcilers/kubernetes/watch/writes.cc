#include "reconcilers/kubernetes/watch/writes.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <chrono>

#include "core/base/backoff.h"
#include "core/base/json_reading.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

constexpr int kUnauthorized = 401;
constexpr int kConflict = 409;
constexpr int kNotFound = 404;
/// A write that changed nothing shows in no watch.
constexpr Duration kShowsWithin = std::chrono::seconds{10};
constexpr Duration kPauseMax = std::chrono::seconds{16};
/// What nobody has asked for again by then is no longer wanted.
constexpr Duration kForgottenAfter = std::chrono::minutes{1};

/// The cache was behind, or is about to show the change.
bool is_settled_by_watch(const Reply& reply) {
  return reply.is_ok() || reply.status == kConflict || reply.status == kNotFound;
}

std::string path_of_object(Kind kind, const Meta& meta) { return path_of(kind, meta.space, meta.name); }

json::object& metadata_of(json::object& manifest) {
  json::value& metadata = manifest["metadata"];
  return metadata.is_object() ? metadata.get_object() : metadata.emplace_object();
}

json::object deletion_options(const Meta& present, std::optional<Duration> grace) {
  json::object options;
  if (grace) options["gracePeriodSeconds"] = *grace / std::chrono::seconds{1};
  if (!present.uid.empty()) options["preconditions"] = json::object{{"uid", present.uid}};
  return options;
}

Call deletion_of(Kind kind, const Meta& present, std::optional<Duration> grace) {
  return {"DELETE", path_of_object(kind, present), serialize(deletion_options(present, grace))};
}

Call eviction_of(const Meta& pod, std::optional<Duration> grace) {
  const json::object eviction{{"apiVersion", "policy/v1"},
                              {"kind", "Eviction"},
                              {"metadata", json::object{{"name", pod.name}, {"namespace", pod.space}}},
                              {"deleteOptions", deletion_options(pod, grace)}};
  return {"POST", path_of_object(Kind::kPod, pod) + "/eviction", serialize(eviction)};
}

}  // namespace

const Reply& Writes::create(const std::string& cluster, Kind kind, const json::object& manifest) {
  const std::string_view space = string_at(manifest, {"metadata", "namespace"});
  return send(cluster, path_of(kind, space, string_at(manifest, {"metadata", "name"})),
              {"POST", path_of(kind, space), serialize(manifest)});
}

const Reply& Writes::replace(const std::string& cluster, Kind kind, const Meta& present, json::object manifest) {
  metadata_of(manifest)["resourceVersion"] = present.revision.text;
  const std::string path = path_of_object(kind, present);
  return send(cluster, path, {"PUT", path, serialize(manifest)});
}

const Reply& Writes::patch(const std::string& cluster, Kind kind, const Meta& present, json::object changes) {
  metadata_of(changes)["resourceVersion"] = present.revision.text;
  const std::string path = path_of_object(kind, present);
  return send(cluster, path, {"PATCH", path, serialize(changes)});
}

const Reply& Writes::remove(const std::string& cluster, Kind kind, const Meta& present, std::optional<Duration> grace) {
  if (present.is_deleted) return last_answer(kind, present.space, {});
  return send(cluster, path_of_object(kind, present), deletion_of(kind, present, grace));
}

void Writes::stop_at_once(const std::string& cluster, const Meta& pod, By by, std::optional<Duration> grace) {
  if (pod.is_deleted) return;
  send(cluster, path_of_object(Kind::kPod, pod),
       by == By::kEviction ? eviction_of(pod, grace) : deletion_of(Kind::kPod, pod, grace), When::kAtOnce);
}

bool Writes::is_unsettled(Kind kind, const Meta& meta) const {
  const auto found = attempts_.find(path_of_object(kind, meta));
  return found != attempts_.end() && (found->second.is_under_way || found->second.is_resting);
}

const Reply& Writes::last_answer(Kind kind, const std::string& space, const std::string& name) const {
  static const Reply kNone;
  const auto found = attempts_.find(path_of(kind, space, name));
  return found == attempts_.end() ? kNone : found->second.answer;
}

const Reply& Writes::send(const std::string& cluster, const std::string& object, Call call, When when) {
  Attempt& attempt = attempts_[object];
  if (attempt.is_under_way) return attempt.answer;
  if (std::string request = call.method + call.target; attempt.request != request)
    attempt = {.cluster = cluster, .request = std::move(request)};
  if (attempt.is_resting) return attempt.answer;
  attempt.cluster = cluster;
  attempt.is_under_way = true;
  attempt.was_seen = false;
  alarms_.clear(object);
  auto go = [this, object, call = std::move(call)] {
    if (context_.conditions.stopped_reason.empty()) link_.send(call, std::bind_front(&Writes::answered, this, object));
  };
  when == When::kAtOnce ? go() : context_.journal.when_durable(std::move(go));
  return attempt.answer;
}

void Writes::answered(const std::string& object, const Reply& reply, Time now) {
  Attempt& attempt = attempts_.at(object);
  wake_(attempt.cluster);
  if (attempt.was_seen && is_settled_by_watch(reply)) return static_cast<void>(attempts_.erase(object));
  attempt.is_under_way = false;
  attempt.is_resting = true;
  attempt.answer = reply.is_ok() ? Reply{.status = reply.status} : reply;
  const Duration pause =
      reply.is_ok() ? kShowsWithin : doubled(std::chrono::milliseconds{250}, attempt.failures++, kPauseMax);
  alarms_.set(object, now + std::max(pause, reply.retry_after));
}

void Writes::seen(Kind kind, const Meta& meta) {
  const auto found = attempts_.find(path_of_object(kind, meta));
  if (found == attempts_.end()) return;
  Attempt& attempt = found->second;
  attempt.was_seen = true;
  if (attempt.is_under_way || !is_settled_by_watch(attempt.answer)) return;
  wake_(attempt.cluster);
  alarms_.clear(found->first);
  attempts_.erase(found);
}

void Writes::settle(Time now) {
  for (const std::string& object : alarms_.take_due(now)) {
    Attempt& attempt = attempts_.at(object);
    if (!std::exchange(attempt.is_resting, false)) {
      attempts_.erase(object);
      continue;
    }
    wake_(attempt.cluster);
    alarms_.set(object, now + kForgottenAfter);
  }
}

std::string obstacle_in(const Reply& answer) {
  // A conflict that stays is an object of the same name that is not ours.
  const bool is_taken = answer.status == kConflict && answer.body.contains("AlreadyExists");
  return answer.is_refusal() || is_taken || answer.status == kUnauthorized || answer.status >= 500
             ? "The API server says: " + answer.why()
             : "";
}

}  // namespace esaas::kubernetes
