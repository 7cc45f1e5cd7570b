#include "reconcilers/kubernetes/manifests/overlay.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <map>

#include "core/base/json_reading.h"
#include "core/model/platforms.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

/// By part: the members of its spec that the controller relies on.
const std::map<std::string_view, std::vector<std::string_view>> kOwnMembers{
    {"pod",
     {"activeDeadlineSeconds", "affinity", "hostNetwork", "nodeName", "restartPolicy", "shareProcessNamespace",
      "terminationGracePeriodSeconds"}},
    {"container", {"args", "command", "image", "lifecycle", "name", "readinessProbe", "resources", "startupProbe"}},
    {"claim",
     {"accessModes", "dataSource", "dataSourceRef", "resources", "selector", "storageClassName", "volumeMode",
      "volumeName"}},
    {"service",
     {"clusterIP", "clusterIPs", "externalName", "externalTrafficPolicy", "ipFamilies", "loadBalancerIP",
      "loadBalancerSourceRanges", "ports", "selector", "type"}},
    {"secret", {}},
    {"namespace", {"finalizers"}}};

std::string_view part_for(Kind kind) {
  if (kind == Kind::kSecret) return "secret";
  return kind == Kind::kPod ? "pod" : kind == Kind::kClaim ? "claim" : kind == Kind::kService ? "service" : "namespace";
}

std::unexpected<Error> wrong_at(const std::string& path, std::string_view what) {
  return fail(ErrorCode::kInvalidArgument, path + " " + std::string(what));
}

Result<void> check_marks(const json::value& marks, const std::string& path) {
  if (!marks.is_object()) return wrong_at(path, "must be a map");
  for (const auto& [key, value] : marks.get_object()) {
    const std::string at = path + "." + std::string(key);
    if (key.starts_with("esaas/") || key == "pod-security.kubernetes.io/enforce")
      return wrong_at(at, "is set by the controller");
    if (!value.is_string() && !value.is_null()) return wrong_at(at, "must be a string: put it in quotes");
  }
  return {};
}

Result<void> check_spec(const json::value& spec, std::string_view part, const std::string& path) {
  if (!spec.is_object()) return wrong_at(path, "must be a map");
  for (const auto& [key, value] : spec.get_object()) {
    const bool is_our_list = key == "containers" || key == "volumes" || key == "volumeMounts" || key == "tolerations";
    if (is_our_list && !value.is_array()) return wrong_at(path + "." + std::string(key), "must be a list");
    if (std::ranges::contains(kOwnMembers.at(part), std::string_view(key)))
      return wrong_at(path + "." + std::string(key), "is set by the controller");
  }
  return {};
}

Result<void> check_object(const json::value& object, std::string_view part, const std::string& path) {
  if (!object.is_object()) return wrong_at(path, "must be a map");
  for (const auto& [key, value] : object.get_object()) {
    if (key == "spec" && part == "secret") return wrong_at(path, "can have only metadata");
    if (key == "spec") {
      ESAAS_CHECK(check_spec(value, part, path + ".spec"));
      continue;
    }
    if (key != "metadata" || !value.is_object()) return wrong_at(path, "can have only the maps metadata and spec");
    for (const auto& [name, marks] : value.get_object()) {
      if (name != "labels" && name != "annotations")
        return wrong_at(path + ".metadata", "can have only labels and annotations");
      ESAAS_CHECK(check_marks(marks, path + ".metadata." + std::string(name)));
    }
  }
  return {};
}

Result<void> check_parts(const json::value& parts, const std::string& prefix) {
  if (!parts.is_object()) return wrong_at(prefix.empty() ? "it" : prefix.substr(0, prefix.size() - 1), "must be a map");
  for (const auto& [key, value] : parts.get_object()) {
    const std::string path = prefix + std::string(key);
    if (key == "tenants" && prefix.empty()) {
      if (!value.is_object()) return wrong_at(path, "must be a map");
      for (const auto& [name, own] : value.get_object())
        ESAAS_CHECK(check_parts(own, path + "." + std::string(name) + "."));
      continue;
    }
    if (!kOwnMembers.contains(key))
      return wrong_at(path, "is none of pod, container, claim, service, secret and namespace");
    ESAAS_CHECK(key == "container" ? check_spec(value, key, path) : check_object(value, key, path));
  }
  return {};
}

enum class Nulls : bool { kRemove, kStay };

void lay_over(json::object& into, const json::object& overlay, Nulls nulls) {
  for (const auto& [key, value] : overlay) {
    json::value& own = into[key];
    if (value.is_null() && nulls == Nulls::kRemove) {
      into.erase(key);
    } else if (value.is_object()) {
      lay_over(own.is_object() ? own.get_object() : own.emplace_object(), value.get_object(), nulls);
    } else if (value.is_array() && own.is_array()) {
      own.get_array().insert(own.get_array().end(), value.get_array().begin(), value.get_array().end());
    } else {
      own = value;
    }
  }
}

std::string digest_of_marks(const json::object& part) {
  const json::object& marks = object_at(part, {"metadata"});
  return marks.empty() ? "" : model::short_digest(serialize(marks));
}

}  // namespace

Result<void> check_overlay(const json::value& overlay) { return check_parts(overlay, ""); }

json::object overlay_part(const Options& options, std::string_view tenant, std::string_view part) {
  json::object merged = object_at(options.overlay, {part});
  lay_over(merged, object_at(options.overlay, {"tenants", tenant, part}), Nulls::kStay);
  return merged;
}

json::object with_overlay(const Owner& owner, Kind kind, json::object manifest) {
  if (kind == Kind::kPod) {
    lay_over(manifest["spec"].at("containers").at(0).as_object(),
             overlay_part(owner.options, owner.cluster.tenant(), "container"), Nulls::kRemove);
  }
  const json::object part = overlay_part(owner.options, owner.cluster.tenant(), part_for(kind));
  lay_over(manifest, part, Nulls::kRemove);
  if (const std::string digest = digest_of_marks(part); !digest.empty())
    annotations_in(manifest)[kOverlayAnnotation] = digest;
  return manifest;
}

json::object overlay_patch(const Owner& owner, Kind kind, const std::string& present_digest) {
  const json::object part = overlay_part(owner.options, owner.cluster.tenant(), part_for(kind));
  const std::string digest = digest_of_marks(part);
  if (digest.empty() || digest == present_digest) return {};
  json::object marks = object_at(part, {"metadata"});
  lay_over(marks, {{"annotations", json::object{{kOverlayAnnotation, digest}}}}, Nulls::kStay);
  return {{"metadata", std::move(marks)}};
}

}  // namespace esaas::kubernetes
