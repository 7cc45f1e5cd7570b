#include "reconcilers/kubernetes/objects/objects.h"

#include <algorithm>
#include <charconv>

#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "reconcilers/kubernetes/objects/names.h"
#include "reconcilers/kubernetes/objects/quantity.h"
#include "reconcilers/kubernetes/objects/service_route.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

constexpr std::size_t kQuoteBytesMax = 600;

std::string quote_at(const json::value& from, JsonPath path) {
  return abridged(std::string(string_at(from, path)), kQuoteBytesMax);
}

const json::value& condition_of(const json::value& object, std::string_view type) {
  static const json::value kNone;
  const json::array& all = array_at(object, {"status", "conditions"});
  const auto found =
      std::ranges::find_if(all, [&](const json::value& one) { return string_at(one, {"type"}) == type; });
  return found == all.end() ? kNone : *found;
}

Time time_at(const json::value& from, JsonPath path) { return parse_rfc3339(string_at(from, path)).value_or(Time{}); }

void read_obstacle(const json::value& object, const json::value& state, Pod& pod) {
  const json::value& scheduled = condition_of(object, "PodScheduled");
  pod.is_unschedulable = pod.machine.empty() && string_at(scheduled, {"status"}) == "False";
  if (pod.is_unschedulable) {
    pod.obstacle = "The scheduler says: " + quote_at(scheduled, {"message"});
  } else if (!string_at(state, {"waiting", "message"}).empty()) {
    pod.obstacle =
        "The kubelet says: " + quote_at(state, {"waiting", "reason"}) + ": " + quote_at(state, {"waiting", "message"});
  }
}

void read_end(const json::value& object, const json::value& state, Pod& pod) {
  if (const json::value& ended = json_at(state, {"terminated"}); ended.is_object()) {
    pod.reason = quote_at(ended, {"reason"});
    pod.message = "The container exited with status " + text_at(ended, {"exitCode"}) + " (" + pod.reason + ").";
    pod.ended_at = time_at(ended, {"finishedAt"});
  }
  const json::value& disruption = condition_of(object, "DisruptionTarget");
  const json::value& cause = string_at(disruption, {"status"}) == "True" ? disruption : json_at(object, {"status"});
  if (string_at(cause, {"message"}).empty()) return;
  pod.reason = quote_at(cause, {"reason"});
  pod.message = quote_at(cause, {"message"});
}

reconcile::Quantities amounts_at(const json::value& from, JsonPath path) {
  const json::value& amounts = json_at(from, path);
  return {.cpus_milli = milli_of(text_at(amounts, {"cpu"})), .mem_mib = mib_of(text_at(amounts, {"memory"}))};
}

/// A webhook may have added containers.
const json::value& main_among(const json::array& containers) {
  static const json::value kNone;
  const auto found =
      std::ranges::find_if(containers, [](const json::value& one) { return string_at(one, {"name"}) == "main"; });
  return found == containers.end() ? kNone : *found;
}

/// A crash ends the task unless the container is up again by the time that the controller looks. So a controller that
/// runs decides each start, and one that was away keeps what the kubelet has mended.
const json::value& state_of_task(const json::value& status, const Pod& pod) {
  const json::value& state = json_at(status, {"state"});
  const bool is_restarting =
      json_at(state, {"waiting"}).is_object() || (pod.restarts > pod.counted_restarts && !is_true(status, {"started"}));
  const bool has_crashed = pod.restarts_itself && is_restarting && !json_at(state, {"terminated"}).is_object() &&
                           json_at(status, {"lastState", "terminated"}).is_object();
  return has_crashed ? json_at(status, {"lastState"}) : state;
}

std::string address_of_balancer(const json::value& service) {
  for (const char* form : {"ip", "hostname"}) {
    for (const json::value& ingress : array_at(service, {"status", "loadBalancer", "ingress"})) {
      if (std::string address = text_at(ingress, {form}); !address.empty()) return address;
    }
  }
  return {};
}

bool is_void(const json::value& value) {
  return value.is_null() || (value.is_array() && value.get_array().empty()) ||
         (value.is_object() &&
          std::ranges::all_of(value.get_object(), [](const auto& one) { return is_void(one.value()); }));
}

}  // namespace

Meta meta_of(const json::value& object) {
  const json::value& meta = json_at(object, {"metadata"});
  Meta read{.space = text_at(meta, {"namespace"}),
            .name = text_at(meta, {"name"}),
            .uid = text_at(meta, {"uid"}),
            .revision = {text_at(meta, {"resourceVersion"})},
            .installation = text_at(meta, {"labels", kInstallationLabel}),
            .platform = text_at(meta, {"annotations", kPlatformAnnotation}),
            .tenant = text_at(meta, {"labels", kTenantLabel}),
            .place = text_at(meta, {"annotations", kPlaceAnnotation}),
            .overlay = text_at(meta, {"annotations", kOverlayAnnotation}),
            .is_deleted = !string_at(meta, {"deletionTimestamp"}).empty()};
  for (const json::value& one : array_at(meta, {"finalizers"})) {
    if (read.is_deleted && read.finalizer.empty() && !text_at(one).contains("kubernetes.io/"))
      read.finalizer = text_at(one);
  }
  return read;
}

void read_object(const json::value&, Namespace&) {}

void read_object(const json::value& object, Machine& into) {
  for (const auto& [key, value] : object_at(object, {"metadata", "labels"})) into.labels.emplace(key, text_at(value));
  for (const json::value& taint : array_at(object, {"spec", "taints"})) {
    if (string_at(taint, {"effect"}) != "PreferNoSchedule") into.taints.push_back(text_at(taint, {"key"}));
  }
  const json::value& ready = condition_of(object, "Ready");
  into.answers = ready.is_object() && string_at(ready, {"status"}) != "Unknown";
  if (string_at(ready, {"status"}) == "True") into.ready_since = time_at(ready, {"lastTransitionTime"});
  into.is_cordoned = is_true(object, {"spec", "unschedulable"});
  const reconcile::Quantities allocatable = amounts_at(object, {"status", "allocatable"});
  into.cpus_milli = allocatable.cpus_milli;
  into.mem_mib = allocatable.mem_mib;
}

void read_object(const json::value& object, Volume& into) {
  const json::value& spec = json_at(object, {"spec"});
  into.place = text_at(object, {"metadata", "annotations", kPlaceAnnotation});
  into.claim_space = text_at(spec, {"claimRef", "namespace"});
  into.claim_name = text_at(spec, {"claimRef", "name"});
  into.claim_uid = text_at(spec, {"claimRef", "uid"});
  into.policy = text_at(spec, {"persistentVolumeReclaimPolicy"});
  into.former_policy = text_at(object, {"metadata", "annotations", kReclaimPolicyAnnotation});
  into.storage_class = text_at(spec, {"storageClassName"});
  into.mib = mib_of(text_at(spec, {"capacity", "storage"}));
  into.terms = array_at(spec, {"nodeAffinity", "required", "nodeSelectorTerms"});
  into.is_host_path = json_at(spec, {"hostPath"}).is_object();
}

void read_object(const json::value& object, Pod& into) {
  into.purpose = text_at(object, {"metadata", "labels", kPurposeLabel});
  into.task = text_at(object, {"metadata", "annotations", kTaskAnnotation});
  into.affinity = text_at(object, {"metadata", "annotations", kAffinityAnnotation});
  into.machine = text_at(object, {"spec", "nodeName"});
  into.phase = text_at(object, {"status", "phase"});
  for (const json::value& volume : array_at(object, {"spec", "volumes"})) {
    if (std::string claim = text_at(volume, {"persistentVolumeClaim", "claimName"}); !claim.empty())
      into.claims.push_back(std::move(claim));
  }
  into.is_ready = string_at(condition_of(object, "Ready"), {"status"}) == "True";
  into.is_copy = array_at(object, {"metadata", "ownerReferences"}).empty();
  into.has_init_containers = !array_at(object, {"spec", "initContainers"}).empty();
  const reconcile::Quantities requests =
      amounts_at(main_among(array_at(object, {"spec", "containers"})), {"resources", "requests"});
  into.cpus_milli = requests.cpus_milli;
  into.mem_mib = requests.mem_mib;
  const json::value& status = main_among(array_at(object, {"status", "containerStatuses"}));
  into.restarts_itself = string_at(object, {"spec", "restartPolicy"}) == "OnFailure";
  into.restarts = static_cast<std::uint32_t>(number_at(status, {"restartCount"}));
  const std::string_view counted = string_at(object, {"metadata", "annotations", kRestartsAnnotation});
  std::from_chars(counted.data(), counted.data() + counted.size(), into.counted_restarts);
  const json::value& state = state_of_task(status, into);
  if (json_at(state, {"terminated"}).is_object())
    into.phase = number_at(state, {"terminated", "exitCode"}) == 0 && into.phase != "Failed" ? "Succeeded" : "Failed";
  read_obstacle(object, state, into);
  read_end(object, state, into);
}

void read_object(const json::value& object, Claim& into) {
  into.volume = text_at(object, {"spec", "volumeName"});
  into.digest = text_at(object, {"metadata", "annotations", kClaimAnnotation});
  into.is_bound = string_at(object, {"status", "phase"}) == "Bound";
  into.requested_mib = mib_of(text_at(object, {"spec", "resources", "requests", "storage"}));
  into.has_its_size = mib_of(text_at(object, {"status", "capacity", "storage"})) >= into.requested_mib ||
                      string_at(condition_of(object, "FileSystemResizePending"), {"status"}) == "True";
}

void read_object(const json::value& object, Service& into) {
  const json::object& spec = object_at(object, {"spec"});
  const bool is_balancer = string_at(spec, {"type"}) == "LoadBalancer";
  into.address = is_balancer ? address_of_balancer(object) : text_at(spec, {"clusterIP"});
  into.purpose = text_at(object, {"metadata", "labels", kPurposeLabel});
  for (const char* member : {kTrafficPolicy, kSourceRanges}) {
    if (is_balancer) into.guard[member] = json_at(spec, {member});
  }
  if (!into.meta.place.empty() && !into.meta.place.ends_with('.')) {
    into.repair = repair_of_route(object);
    return;
  }
  const json::object metadata{{"labels", object_at(object, {"metadata", "labels"})},
                              {"annotations", object_at(object, {"metadata", "annotations"})}};
  into.whole = {{"metadata", metadata}, {"spec", spec}};
}

void read_object(const json::value& object, Declared& into) {
  into.spec = json_at(object, {"spec"});
  into.healthy_pods = static_cast<std::int64_t>(number_at(object, {"status", "currentHealthy"}));
  into.has_granted_eviction = !object_at(object, {"status", "disruptedPods"}).empty();
}

reconcile::Quantities requests_of(const json::value& pod) {
  reconcile::Quantities sum;
  reconcile::Quantities least = amounts_at(pod, {"spec", "resources", "requests"});
  for (const json::value& container : array_at(pod, {"spec", "containers"}))
    reconcile::add(sum, amounts_at(container, {"resources", "requests"}));
  for (const json::value& container : array_at(pod, {"spec", "initContainers"})) {
    const reconcile::Quantities own = amounts_at(container, {"resources", "requests"});
    if (string_at(container, {"restartPolicy"}) == "Always") reconcile::add(sum, own);
    least = {.cpus_milli = std::max(least.cpus_milli, own.cpus_milli), .mem_mib = std::max(least.mem_mib, own.mem_mib)};
  }
  sum = {.cpus_milli = std::max(sum.cpus_milli, least.cpus_milli), .mem_mib = std::max(sum.mem_mib, least.mem_mib)};
  reconcile::add(sum, amounts_at(pod, {"spec", "overhead"}));
  return sum;
}

bool is_same_spec(const json::value& one, const json::value& other) {
  if (one.is_object() && other.is_object()) {
    const auto is_in = [](const json::value& from, const json::value& whole) {
      return std::ranges::all_of(from.get_object(), [&](const auto& member) {
        return is_same_spec(member.value(), json_at(whole, {member.key()}));
      });
    };
    return is_in(one, other) && is_in(other, one);
  }
  if (one.is_array() && other.is_array()) return std::ranges::equal(one.get_array(), other.get_array(), is_same_spec);
  if (one == other || (is_void(one) && is_void(other))) return true;
  const auto amount = parse_quantity(string_at(one));
  return amount && milli_of(string_at(one)) == milli_of(string_at(other)) &&
         mib_of(string_at(one)) == mib_of(string_at(other)) && parse_quantity(string_at(other));
}

}  // namespace esaas::kubernetes
