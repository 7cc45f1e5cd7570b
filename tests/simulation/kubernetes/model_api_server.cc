#include "tests/simulation/kubernetes/model_api_server.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <utility>

#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::simulation {
namespace {

namespace json = boost::json;
using kubernetes::Reply;

json::object status_of(int code, std::string_view reason) {
  return {{"kind", "Status"}, {"code", code}, {"reason", reason}, {"message", reason}};
}
Reply refusal(int code, std::string_view reason) {
  return {.status = code, .body = serialize(status_of(code, reason))};
}

std::string event_line(const char* type, const json::value& object) {
  return fmt::format("{{\"type\":\"{}\",\"object\":{}}}\n", type, serialize(object));
}

std::string parameter(const std::string& target, const std::string& name) {
  for (const char before : {'?', '&'}) {
    const std::size_t at = target.find(before + name + "=");
    if (at == std::string::npos) continue;
    const std::size_t begin = at + name.size() + 2;
    return percent_decode(target.substr(begin, target.find('&', begin) - begin), false).value_or("");
  }
  return {};
}

Kind kind_of_collection(const std::string& target) {
  const std::string path = target.substr(0, target.find('?'));
  auto kind = Kind::kNamespace;
  while (!path.ends_with("/" + std::string(names_of(kind).plural)))
    kind = static_cast<Kind>(std::to_underlying(kind) + 1);
  return kind;
}

/// False when it was so already.
bool merge(json::value& into, const json::value& changes) {
  if (!changes.is_object()) return std::exchange(into, changes) != changes;
  bool differs = !into.is_object();
  json::object& members = differs ? into.emplace_object() : into.get_object();
  for (const auto& [key, value] : changes.get_object())
    differs |= value.is_null() ? members.erase(key) != 0 : merge(members[key], value);
  return differs;
}

json::object in_metadata(const char* key, const std::string& value) {
  return {{"metadata", json::object{{key, value}}}};
}

}  // namespace

kubernetes::Call eviction_of(const std::string& pod) { return {"POST", pod + "/eviction"}; }

bool is_deleted(const json::value& object) { return !string_at(object, {"metadata", "deletionTimestamp"}).empty(); }

std::string path_beside(const json::value& beside, Kind kind, std::string_view name) {
  return path_of(kind, string_at(beside, {"metadata", "namespace"}), name);
}

bool ModelApiServer::Selection::has(const Stored& stored) const {
  if (stored.kind != kind || labels.empty()) return stored.kind == kind;
  const std::string key = labels.substr(0, labels.find_first_of("!="));
  return (string_at(stored.object, {"metadata", "labels", key}) == labels.substr(labels.find('=') + 1)) !=
         labels.contains('!');
}

Reply ModelApiServer::serve(const kubernetes::Call& call) {
  if (call.method == "GET")
    return list({kind_of_collection(call.target), parameter(call.target, "labelSelector")},
                parameter(call.target, "continue"));
  const json::value body = json::parse(call.body.empty() ? "{}" : call.body);
  if (call.target.ends_with("/eviction"))
    return evict(call.target.substr(0, call.target.rfind('/')), json_at(body, {"deleteOptions"}));
  if (call.target.ends_with("/events")) return {.status = 201, .body = "{}"};
  if (call.method == "POST") return create(kind_of_collection(call.target), body);
  if (!objects_.contains(call.target)) return refusal(404, "NotFound");
  return call.method == "DELETE" ? remove(call.target, body) : update(call.target, call, body);
}

/// It keeps no old objects, so a change between two pages counts as a compaction.
Reply ModelApiServer::list(const Selection& selection, const std::string& next) const {
  const std::uint64_t revision = next.empty() ? revision_ : std::stoull(next);
  const bool has_changed = std::ranges::any_of(
      history_, [&](const Change& one) { return one.revision > revision && one.stored.kind == selection.kind; });
  if (revision < compacted_ || has_changed) return refusal(410, "Expired");
  json::array items;
  json::object metadata{{"resourceVersion", std::to_string(revision)}};
  for (auto at = objects_.lower_bound(next.substr(next.find(' ') + 1)); at != objects_.end(); ++at) {
    if (!selection.has(at->second)) continue;
    if (items.size() == page_size_) {
      metadata["continue"] = fmt::format("{} {}", revision, at->first);
      break;
    }
    items.push_back(at->second.object);
  }
  return {.status = 200, .body = serialize(json::object{{"metadata", metadata}, {"items", std::move(items)}})};
}

Reply ModelApiServer::create(Kind kind, json::value object) {
  if (const std::string_view space = string_at(object, {"metadata", "namespace"}); !space.empty()) {
    const json::value& found = get(path_of(Kind::kNamespace, {}, space));
    if (found.is_null()) return refusal(404, "NotFound");
    if (is_deleted(found)) return refusal(403, "the namespace is being terminated");
  }
  const std::string path = path_beside(object, kind, string_at(object, {"metadata", "name"}));
  if (objects_.contains(path)) return refusal(409, "AlreadyExists");
  merge(object, in_metadata("uid", "uid-" + std::to_string(revision_)));
  if (kind == Kind::kService && string_at(object, {"spec", "clusterIP"}).empty())
    object.at("spec").as_object()["clusterIP"] =
        fmt::format("10.{}.{}.{}", 96 + (revision_ >> 16U), revision_ >> 8U & 255U, revision_ & 255U);
  if (kind == Kind::kPod || kind == Kind::kClaim) object.as_object()["status"] = json::object{{"phase", "Pending"}};
  publish("ADDED", objects_.emplace(path, Stored{kind, std::move(object)}).first->second);
  return {.status = 201, .body = "{}"};
}

Reply ModelApiServer::update(const std::string& path, const kubernetes::Call& call, const json::value& body) {
  const json::value& present = get(path);
  const json::value& revision = json_at(body, {"metadata", "resourceVersion"});
  if (!revision.is_null() && revision != json_at(present, {"metadata", "resourceVersion"}))
    return refusal(409, "Conflict");
  if (objects_.at(path).kind == Kind::kClaim && !json_at(body, {"spec"}).is_null() &&
      string_at(present, {"spec", "storageClassName"}) != "network")
    return refusal(403, "the storage class does not support resize");
  if (call.method == "PUT") objects_.at(path).object.as_object().erase("spec");
  if (objects_.at(path).kind == Kind::kBudget)
    merge(objects_.at(path).object, json::object{{"status", json::object{{"disruptionsAllowed", 0}}}});
  patch(path, body);
  return {.status = 200, .body = "{}"};
}

Reply ModelApiServer::remove(const std::string& path, const json::value& options) {
  const auto& [kind, object] = objects_.at(path);
  const json::value& uid = json_at(options, {"preconditions", "uid"});
  if (!uid.is_null() && uid != json_at(object, {"metadata", "uid"})) return refusal(409, "Conflict");
  const std::string_view phase = string_at(object, {"status", "phase"});
  const bool is_graceful = !string_at(object, {"spec", "nodeName"}).empty() && phase != "Failed" &&
                           phase != "Succeeded" && number_at(object, {"spec", "terminationGracePeriodSeconds"}) > 0;
  if (is_graceful || kind == Kind::kClaim || kind == Kind::kNamespace) {
    patch(path, in_metadata("deletionTimestamp", "now"));
  } else {
    erase(path);
  }
  return {.status = 200, .body = "{}"};
}

/// It goes by the status that the disruption controller has written, which may be behind the Pods.
Reply ModelApiServer::evict(const std::string& path, const json::value& options) {
  if (!objects_.contains(path)) return refusal(404, "NotFound");
  const json::value& pod = get(path);
  const json::value& uid = json_at(options, {"preconditions", "uid"});
  if (!uid.is_null() && uid != json_at(pod, {"metadata", "uid"})) return refusal(409, "Conflict");
  const std::string budget =
      path_beside(pod, Kind::kBudget, string_at(pod, {"metadata", "labels", kubernetes::kClusterLabel}));
  const bool is_guarded =
      string_at(pod, {"metadata", "labels", kubernetes::kPurposeLabel}) == kubernetes::kTaskPurpose &&
      string_at(pod, {"status", "phase"}) == "Running" && !is_deleted(pod);
  if (is_guarded && objects_.contains(budget)) {
    if (number_at(get(budget), {"status", "disruptionsAllowed"}) < 1) return refusal(429, "the disruption budget");
    const json::object disrupted{{string_at(pod, {"metadata", "name"}), "now"}};
    patch(budget, json::object{{"status", json::object{{"disruptionsAllowed", 0}, {"disruptedPods", disrupted}}}});
  }
  return remove(path, options);
}

void ModelApiServer::watch(const std::string& target, Watcher watcher) {
  const Selection selection{kind_of_collection(target), parameter(target, "labelSelector")};
  const std::uint64_t after = std::stoull(parameter(target, "resourceVersion"));
  if (after < compacted_) return static_cast<void>(watcher(event_line("ERROR", status_of(410, "Expired"))));
  for (const Change& change : history_) {
    if (change.revision > after && selection.has(change.stored)) watcher(event_line(change.type, change.stored.object));
  }
  watchers_.emplace_back(selection, std::move(watcher));
}

void ModelApiServer::send_bookmarks() {
  const std::string line = event_line("BOOKMARK", in_metadata("resourceVersion", std::to_string(revision_)));
  std::erase_if(watchers_, [&](const auto& watcher) { return !watcher.second(line); });
}

void ModelApiServer::compact() {
  history_.clear();
  compacted_ = revision_;
}

std::vector<std::string> ModelApiServer::all(Kind kind) const {
  std::vector<std::string> paths;
  for (const auto& [path, stored] : objects_) {
    if (stored.kind == kind) paths.push_back(path);
  }
  return paths;
}

const json::value& ModelApiServer::get(const std::string& path) const {
  static const json::value kNone;
  const auto found = objects_.find(path);
  return found == objects_.end() ? kNone : found->second.object;
}

void ModelApiServer::patch(const std::string& path, const json::value& changes) {
  Stored& stored = objects_.at(path);
  if (merge(stored.object, changes)) publish("MODIFIED", stored);
}

void ModelApiServer::erase(const std::string& path) { publish("DELETED", objects_.extract(path).mapped()); }

void ModelApiServer::publish(const char* type, Stored& stored) {
  merge(stored.object, in_metadata("resourceVersion", std::to_string(++revision_)));
  changed_();
  if (stored.kind == Kind::kSecret) return;
  history_.push_back({revision_, type, stored});
  const std::string line = event_line(type, stored.object);
  std::erase_if(watchers_, [&](const auto& watcher) { return watcher.first.has(stored) && !watcher.second(line); });
}

}  // namespace esaas::simulation
