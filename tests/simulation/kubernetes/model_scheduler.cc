#include "tests/simulation/kubernetes/model_scheduler.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "core/base/json_reading.h"

namespace esaas::simulation {
namespace {

namespace json = boost::json;

constexpr std::string_view kRequired = "requiredDuringSchedulingIgnoredDuringExecution";

bool meets(const json::array& requirements, const json::value& object) {
  return std::ranges::all_of(requirements, [&](const json::value& one) {
    const std::string_view key = string_at(one, {"key"});
    const json::value& value =
        key == "metadata.name" ? json_at(object, {"metadata", "name"}) : json_at(object, {"metadata", "labels", key});
    return (std::ranges::count(array_at(one, {"values"}), value) > 0) == (string_at(one, {"operator"}) == "In");
  });
}

bool allows(const json::value& required, const json::value& machine) {
  const json::array& terms = array_at(required, {"nodeSelectorTerms"});
  return terms.empty() || std::ranges::any_of(terms, [&](const json::value& term) {
           return meets(array_at(term, {"matchExpressions"}), machine) &&
                  meets(array_at(term, {"matchFields"}), machine);
         });
}

bool repels(const json::value& pod, const json::value& other) {
  return std::ranges::any_of(array_at(pod, {"spec", "affinity", "podAntiAffinity", kRequired}),
                             [&](const json::value& term) { return matches(json_at(term, {"labelSelector"}), other); });
}

bool tolerates(const json::value& pod, std::string_view key) {
  return std::ranges::any_of(array_at(pod, {"spec", "tolerations"}),
                             [&](const json::value& one) { return string_at(one, {"key"}) == key; });
}

}  // namespace

std::vector<std::string> claims_of(const json::value& pod) {
  std::vector<std::string> paths;
  for (const json::value& volume : array_at(pod, {"spec", "volumes"})) {
    const std::string_view name = string_at(volume, {"persistentVolumeClaim", "claimName"});
    if (!name.empty()) paths.push_back(path_beside(pod, Kind::kClaim, name));
  }
  return paths;
}

bool has_ended(const json::value& pod) {
  const std::string_view phase = string_at(pod, {"status", "phase"});
  return phase == "Succeeded" || phase == "Failed";
}

bool is_ready(const json::value& object) {
  const json::value& condition = item_at(json_at(object, {"status", "conditions"}), 0);
  return string_at(condition, {"type"}) == "Ready" && string_at(condition, {"status"}) == "True";
}

bool matches(const json::value& label_selector, const json::value& object) {
  const auto has = [&](const auto& label) {
    return json_at(object, {"metadata", "labels", label.key()}) == label.value();
  };
  return std::ranges::all_of(object_at(label_selector, {"matchLabels"}), has) &&
         meets(array_at(label_selector, {"matchExpressions"}), object);
}

bool fits(const ModelApiServer& api, const json::value& pod, const json::value& machine) {
  if (!is_ready(machine) || !allows(json_at(pod, {"spec", "affinity", "nodeAffinity", kRequired}), machine))
    return false;
  if (is_true(machine, {"spec", "unschedulable"}) && !tolerates(pod, "node.kubernetes.io/unschedulable")) return false;
  const auto is_tolerated = [&](const json::value& taint) { return tolerates(pod, string_at(taint, {"key"})); };
  if (!std::ranges::all_of(array_at(machine, {"spec", "taints"}), is_tolerated)) return false;
  for (const std::string& path : claims_of(pod)) {
    const json::value& claim = api.get(path);
    if (claim.is_null() || is_deleted(claim)) return false;
    const std::string_view name = string_at(claim, {"spec", "volumeName"});
    if (name.empty() && string_at(claim, {"spec", "storageClassName"}) != "network") continue;
    if (string_at(claim, {"status", "phase"}) != "Bound") return false;
    if (!allows(json_at(api.get(path_of(Kind::kVolume, {}, name)), {"spec", "nodeAffinity", "required"}), machine))
      return false;
  }
  return std::ranges::none_of(api.all(Kind::kPod), [&](const std::string& path) {
    const json::value& other = api.get(path);
    return json_at(other, {"spec", "nodeName"}) == json_at(machine, {"metadata", "name"}) && !has_ended(other) &&
           (repels(pod, other) || repels(other, pod));
  });
}

}  // namespace esaas::simulation
