#include "tests/simulation/kubernetes/model_kubernetes.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "core/base/json_reading.h"
#include "tests/simulation/kubernetes/model_scheduler.h"
#include "tests/simulation/kubernetes/pod_launch.h"

namespace esaas::simulation {
namespace {

namespace json = boost::json;
using std::chrono::milliseconds;

json::object in(const char* part, json::object members) { return {{part, std::move(members)}}; }

json::object condition(const char* type, const char* status, const char* message = "") {
  return in("status",
            {{"conditions", json::array{json::object{{"type", type}, {"status", status}, {"message", message}}}}});
}

json::object terminated(int exit_code) {
  return in("terminated", {{"exitCode", exit_code}, {"reason", exit_code == 0 ? "Completed" : "Error"}});
}

json::object status_of(const char* phase, bool is_ready, json::object container) {
  container["name"] = "main";
  json::object status = condition("Ready", is_ready ? "True" : "False");
  status.at("status").as_object().insert({{"phase", phase}, {"containerStatuses", json::array{container}}});
  return status;
}

json::object reference_to(const json::value& claim) {
  const json::value& meta = json_at(claim, {"metadata"});
  return {{"namespace", string_at(meta, {"namespace"})},
          {"name", string_at(meta, {"name"})},
          {"uid", string_at(meta, {"uid"})}};
}

bool is_settled(const json::value& claim) {
  return !is_deleted(claim) &&
         json_at(claim, {"status", "capacity"}) == json_at(claim, {"spec", "resources", "requests"});
}

}  // namespace

ModelKubernetes::ModelKubernetes(test::SimulationClock& clock, test::Prng own_prng, TaskRunner& runner,
                                 ModelElasticsearch& elasticsearch, Journal& journal, std::uint64_t machines)
    : prng(own_prng), clock_(clock), runner_(runner), elasticsearch_(elasticsearch), journal_(journal) {
  add_machines(machines);
  api.on_change([this] { act_soon(); });
  runner_.on_pod_report([this](const embedded::TaskKey& key, const embedded::TaskReport& report) {
    for (auto& [uid, container] : containers_) {
      if (container.task_id != key.task_id) continue;
      container.has_started = true;
      if (embedded::is_terminal(report.state)) container.exit_code = report.state == mesos::wire::TASK_FINISHED ? 0 : 1;
    }
    act_soon();
  });
}

void ModelKubernetes::add_machines(std::uint64_t count) {
  const std::uint64_t before = api.all(Kind::kMachine).size();
  for (std::uint64_t number = before + 1; number <= before + count; ++number) {
    const std::string name = fmt::format("machine-{}", number);
    const json::object labels{{kubernetes::kHostnameLabel, name},
                              {kubernetes::kZoneLabel, fmt::format("z{}", number % 3)},
                              {"rack", fmt::format("r{}", number % 2)}};
    api.serve({"POST", path_of(Kind::kMachine), serialize(in("metadata", {{"name", name}, {"labels", labels}}))});
    set_reporting(path_of(Kind::kMachine, {}, name), true);
  }
}

void ModelKubernetes::set_reporting(const std::string& machine_path, bool reports) {
  api.patch(machine_path, condition("Ready", reports ? "True" : "Unknown"));
}

void ModelKubernetes::kill_processes_on(const std::string& machine_path) {
  runner_.crash_agent(text_at(api.get(machine_path), {"metadata", "name"}));
}

void ModelKubernetes::cordon(const std::string& machine_path, bool is_so) {
  api.patch(machine_path, in("spec", {{"unschedulable", is_so}}));
}

void ModelKubernetes::mark_for_removal(const std::string& machine_path, bool is_so) {
  json::array taints;
  if (is_so) taints.push_back(json::object{{"key", "karpenter.sh/disrupted"}, {"effect", "NoSchedule"}});
  api.patch(machine_path, in("spec", {{"taints", std::move(taints)}}));
}

std::string ModelKubernetes::pod_of(const std::string& task_id) const {
  for (const std::string& pod : api.all(Kind::kPod)) {
    if (string_at(api.get(pod), {"metadata", "annotations", kubernetes::kTaskAnnotation}) == task_id) return pod;
  }
  return {};
}

void ModelKubernetes::evict_pods_on(const std::string& machine) {
  for (const std::string& pod : api.all(Kind::kPod)) {
    if (is_api_up && string_at(api.get(pod), {"spec", "nodeName"}) == machine) api.serve(eviction_of(pod));
  }
}

bool ModelKubernetes::has_pod_on(const std::string& machine) const {
  return std::ranges::any_of(api.all(Kind::kPod), [&](const std::string& pod) {
    return string_at(api.get(pod), {"spec", "nodeName"}) == machine && !has_ended(api.get(pod));
  });
}

void ModelKubernetes::fence(const std::string& machine) {
  for (const std::string& pod : api.all(Kind::kPod)) {
    if (string_at(api.get(pod), {"spec", "nodeName"}) == machine) api.erase(pod);
  }
}

void ModelKubernetes::act_soon() {
  if (std::exchange(is_due_, true)) return;
  clock_.after(prng.between(milliseconds{5}, milliseconds{is_rough ? 1500 : 200}), [this] {
    is_due_ = false;
    if (!is_api_up) return act_soon();
    for (const std::string& path : api.all(Kind::kClaim)) tend_claim(path);
    for (const std::string& path : api.all(Kind::kVolume)) tend_volume(path);
    for (const std::string& path : api.all(Kind::kPod))
      string_at(api.get(path), {"spec", "nodeName"}).empty() ? schedule(path) : run_kubelet(path);
    for (const std::string& path : api.all(Kind::kBudget)) count_disruptions(path);
    for (const std::string& path : api.all(Kind::kSecret)) collect_secret(path);
    for (const std::string& path : api.all(Kind::kNamespace)) empty_namespace(path);
    std::erase_if(containers_, [&](const auto& one) {
      return one.second.exit_code && string_at(api.get(one.second.pod), {"metadata", "uid"}) != one.first;
    });
  });
}

void ModelKubernetes::schedule(const std::string& path) {
  const json::value pod = api.get(path);
  std::vector<std::string> machines = api.all(Kind::kMachine);
  std::erase_if(machines, [&](const std::string& machine) { return !fits(api, pod, api.get(machine)); });
  if (machines.empty()) return api.patch(path, condition("PodScheduled", "False", "No machine is available."));
  const std::string machine = text_at(api.get(prng.pick(machines)), {"metadata", "name"});
  for (const std::string& claim : claims_of(pod)) {
    if (string_at(api.get(claim), {"spec", "volumeName"}).empty()) provision(claim, machine);
  }
  json::object binding = condition("PodScheduled", "True");
  binding["spec"] = json::object{{"nodeName", machine}};
  api.patch(path, binding);
}

void ModelKubernetes::run_kubelet(const std::string& path) {
  const json::value& pod = api.get(path);
  if (is_deleted(pod) && has_ended(pod)) return api.erase(path);  // the API server needs no kubelet for that
  if (!is_ready(api.get(path_of(Kind::kMachine, {}, string_at(pod, {"spec", "nodeName"}))))) return;
  const std::string task = text_at(pod, {"metadata", "annotations", kubernetes::kTaskAnnotation});
  const auto container = containers_.find(text_at(pod, {"metadata", "uid"}));
  if (is_deleted(pod) && container == containers_.end()) return api.erase(path);
  if (task.empty()) return api.patch(path, in("status", {{"phase", "Running"}}));
  if (container == containers_.end()) {
    const auto launch = launch_of_pod(api, pod);
    if (!launch) return;
    Container started{task, path};
    if (string_at(pod, {"spec", "restartPolicy"}) == "OnFailure") started.again = launch;
    containers_.emplace(text_at(pod, {"metadata", "uid"}), std::move(started));
    return runner_.launch(*launch);
  }
  run_container(path, container->first);
}

void ModelKubernetes::run_container(const std::string& path, const std::string& uid) {
  const json::value pod = api.get(path);
  Container& container = containers_.at(uid);
  json::object status{{"restartCount", container.restarts}};
  if (container.exit_code && (!container.again || is_deleted(pod) || container.exit_code == 0)) {
    status["state"] = terminated(*container.exit_code);
    return api.patch(path, status_of(container.exit_code == 0 ? "Succeeded" : "Failed", false, std::move(status)));
  }
  if (container.exit_code) restart_later(path, uid);
  if (container.exit_code || container.restarts > 0) status["lastState"] = terminated(1);
  status["state"] = in(container.exit_code ? "waiting" : "running", {});
  const bool is_up = container.has_started && !container.exit_code;
  status["started"] = is_up;
  const bool is_counted =
      container.restarts == 0 || string_at(pod, {"metadata", "annotations", kubernetes::kRestartsAnnotation}) ==
                                     std::to_string(container.restarts);
  if (container.has_started || container.restarts > 0)
    api.patch(path, status_of("Running", is_up && is_counted, std::move(status)));
  if (!is_deleted(pod)) return;
  runner_.kill(
      {{kPods, container.task_id}, std::chrono::seconds{number_at(pod, {"spec", "terminationGracePeriodSeconds"})}});
}

/// A kubelet needs no API server for that. The model's processes are up at once, so the pause stands for their start.
void ModelKubernetes::restart_later(const std::string& path, const std::string& uid) {
  if (std::exchange(containers_.at(uid).is_timed, true)) return;
  clock_.after(prng.between(milliseconds{3000}, milliseconds{20'000}), [this, path, uid] {
    const json::value& pod = api.get(path);
    if (string_at(pod, {"metadata", "uid"}) != uid || is_deleted(pod)) return;
    Container& container = containers_.at(uid);
    container.is_timed = false;
    if (!is_ready(api.get(path_of(Kind::kMachine, {}, string_at(pod, {"spec", "nodeName"}))))) return;
    container = {
        .task_id = container.task_id, .pod = path, .again = container.again, .restarts = container.restarts + 1};
    runner_.launch(*container.again);
  });
}

void ModelKubernetes::count_disruptions(const std::string& path) {
  const json::value& budget = api.get(path);
  const auto healthy = std::ranges::count_if(api.all(Kind::kPod), [&](const std::string& one) {
    const json::value& pod = api.get(one);
    return matches(json_at(budget, {"spec", "selector"}), pod) && is_ready(pod) && !is_deleted(pod);
  });
  const auto least = static_cast<std::int64_t>(number_at(budget, {"spec", "minAvailable"}));
  api.patch(path, in("status", {{"currentHealthy", healthy},
                                {"disruptionsAllowed", std::max<std::int64_t>(healthy - least, 0)},
                                {"disruptedPods", nullptr}}));
}

void ModelKubernetes::provision(const std::string& claim_path, std::string_view machine) {
  const json::value claim = api.get(claim_path);
  const std::string name = "pvc-" + text_at(claim, {"metadata", "uid"});
  const std::string data = text_at(claim, {"metadata", "annotations", kubernetes::kPlaceAnnotation});
  if (elasticsearch_.directories().contains(data))
    journal_.violate("place " + data + " gets an empty volume for its own");
  json::object spec{{"capacity", json_at(claim, {"spec", "resources", "requests"})},
                    {"storageClassName", string_at(claim, {"spec", "storageClassName"})},
                    {"persistentVolumeReclaimPolicy", "Delete"},
                    {"claimRef", reference_to(claim)}};
  if (!machine.empty()) {
    spec["nodeAffinity"] = json::parse(fmt::format(
        R"({{"required": {{"nodeSelectorTerms": [{{"matchExpressions": [{{"key": "{}", "operator": "In", "values": ["{}"]}}]}}]}}}})",
        kubernetes::kHostnameLabel, machine));
  }
  const json::object metadata{{"name", name}, {"annotations", json::object{{kDataAnnotation, data}}}};
  api.serve({"POST", path_of(Kind::kVolume), serialize(json::object{{"metadata", metadata}, {"spec", spec}})});
  api.patch(claim_path, in("spec", {{"volumeName", name}}));
}

void ModelKubernetes::tend_claim(const std::string& path) {
  if (is_settled(api.get(path))) return;
  const json::value claim = api.get(path);
  const auto uses_it = [&](const std::string& pod) {
    return !string_at(api.get(pod), {"spec", "nodeName"}).empty() &&
           std::ranges::count(claims_of(api.get(pod)), path) > 0;
  };
  if (is_deleted(claim) && std::ranges::none_of(api.all(Kind::kPod), uses_it)) return api.erase(path);
  const std::string_view name = string_at(claim, {"spec", "volumeName"});
  if (name.empty() && string_at(claim, {"spec", "storageClassName"}) == "network") provision(path, {});
  const std::string volume = path_of(Kind::kVolume, {}, name);
  const json::value& owner = json_at(api.get(volume), {"spec", "claimRef", "uid"});
  const bool is_for_it = json_at(api.get(volume), {"spec", "claimRef", "name"}) == json_at(claim, {"metadata", "name"});
  if (!is_for_it || (!owner.is_null() && owner != json_at(claim, {"metadata", "uid"}))) return;
  const json::value& size = json_at(claim, {"spec", "resources", "requests"});
  api.patch(volume, in("spec", {{"claimRef", reference_to(claim)}, {"capacity", size}}));
  api.patch(path, in("status", {{"phase", "Bound"}, {"capacity", size}}));
}

void ModelKubernetes::tend_volume(const std::string& path) {
  const json::value& volume = api.get(path);
  const json::value& owner = json_at(volume, {"spec", "claimRef"});
  const json::value& claim =
      api.get(path_of(Kind::kClaim, string_at(owner, {"namespace"}), string_at(owner, {"name"})));
  const bool is_released =
      !string_at(owner, {"uid"}).empty() && json_at(claim, {"metadata", "uid"}) != json_at(owner, {"uid"});
  if (!is_released || string_at(volume, {"spec", "persistentVolumeReclaimPolicy"}) != "Delete") return;
  const std::string data = text_at(volume, {"metadata", "annotations", kDataAnnotation});
  check_destruction(data);
  elasticsearch_.destroy_volume(data);
  api.erase(path);
}

void ModelKubernetes::collect_secret(const std::string& path) {
  const json::value& secret = api.get(path);
  const json::value& owner = item_at(json_at(secret, {"metadata", "ownerReferences"}), 0);
  const Kind kind = string_at(owner, {"kind"}) == "Service" ? Kind::kService : Kind::kBudget;
  const json::value& holder = api.get(path_beside(secret, kind, string_at(owner, {"name"})));
  if (!owner.is_null() && json_at(holder, {"metadata", "uid"}) != json_at(owner, {"uid"})) api.erase(path);
}

void ModelKubernetes::empty_namespace(const std::string& path) {
  if (!is_deleted(api.get(path))) return;
  const std::string name = text_at(api.get(path), {"metadata", "name"});
  bool is_empty = true;
  for (const Kind kind :
       {Kind::kPod, Kind::kClaim, Kind::kService, Kind::kBudget, Kind::kQuota, Kind::kPolicy, Kind::kSecret}) {
    for (const std::string& object : api.all(kind)) {
      if (string_at(api.get(object), {"metadata", "namespace"}) != name) continue;
      api.serve({"DELETE", object});
      is_empty = false;
    }
  }
  if (is_empty) api.erase(path);
}

}  // namespace esaas::simulation
