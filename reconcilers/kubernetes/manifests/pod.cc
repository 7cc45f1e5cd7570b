#include "reconcilers/kubernetes/manifests/pod.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include "core/state/node_facts.h"
#include "core/state/proxies.h"
#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/kubernetes/manifests/affinity.h"
#include "reconcilers/kubernetes/manifests/overlay.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/manifests/start_script.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

constexpr char kCountedPath[] = "/counted";

json::object container_of(const Options& options, const std::string& image, const model::Resources& size) {
  const json::object requests{{"cpu", cpu_text(size.cpus_milli())}, {"memory", mib_text(size.mem_mib())}};
  json::object limits = requests;
  if (!options.limits_cpu) limits.erase("cpu");
  const json::object security{{"allowPrivilegeEscalation", false},
                              {"readOnlyRootFilesystem", true},
                              {"capabilities", json::object{{"drop", json::array{"ALL"}}}}};
  return {{"name", "main"},
          {"image", image.empty() ? options.image : image},
          {"resources", json::object{{"requests", requests}, {"limits", std::move(limits)}}},
          {"securityContext", security}};
}

json::array tolerations_of(const PodSubject& subject) {
  json::array tolerations;
  const auto tolerate = [&](std::string_view key, const char* effect) {
    tolerations.push_back(json::object{{"key", key}, {"operator", "Exists"}, {"effect", effect}});
  };
  for (const std::string& key : subject.owner.options.tolerations) tolerate(key, "");
  if (!state::is_reserved(subject.node) || !has_volume(subject.owner.cluster, subject.node)) return tolerations;
  // Otherwise a node that is cut off for five minutes is stopped when its machine comes back.
  tolerate("node.kubernetes.io/unreachable", "NoExecute");
  tolerate("node.kubernetes.io/not-ready", "NoExecute");
  // It has to run in order to hand its shards over.
  if (!subject.node.place().roams()) tolerate("node.kubernetes.io/unschedulable", "NoSchedule");
  return tolerations;
}

json::object pod_manifest(const PodSubject& subject, const std::string& name, const char* purpose,
                          json::object container) {
  const Options& options = subject.owner.options;
  json::object manifest = manifest_of(subject.owner, Kind::kPod, name, subject.node.place().volume_id());
  labels_in(manifest)[kPurposeLabel] = purpose;
  annotations_in(manifest)[kAffinityAnnotation] = digest_of(subject.owner, subject.node, subject.affinity, purpose);
  // kubectl drain and the cluster autoscaler refuse a Pod that has no controller. Any other owner's end would end it.
  set_owner(manifest, Kind::kNamespace, subject.space);
  json::object spec = subject.affinity;
  spec["containers"] = json::array{std::move(container)};
  spec["restartPolicy"] = "Never";
  spec["terminationGracePeriodSeconds"] = 0;
  spec["automountServiceAccountToken"] = false;
  spec["enableServiceLinks"] = false;
  spec["shareProcessNamespace"] = true;  // as process 1, a shell would ignore SIGTERM
  spec["securityContext"] = json::object{{"runAsNonRoot", true},
                                         {"runAsUser", options.run_as_user},
                                         {"runAsGroup", options.run_as_user},
                                         {"fsGroup", options.run_as_user},
                                         {"fsGroupChangePolicy", "OnRootMismatch"},
                                         {"seccompProfile", json::object{{"type", "RuntimeDefault"}}}};
  spec["tolerations"] = tolerations_of(subject);
  json::object& selector = spec["nodeSelector"].emplace_object();
  for (const auto& [label, value] : options.node_selector) selector[label] = value;
  manifest["spec"] = std::move(spec);
  return manifest;
}

json::object sleeper(const PodSubject& subject, const std::string& name, const model::Resources& size) {
  json::object container = container_of(subject.owner.options, {}, size);
  container["command"] = json::array{"sleep", "2147483647"};
  return pod_manifest(subject, name, kPlaceholderPurpose, std::move(container));
}

/// The labels by which Services and other Pods' affinity know the node.
void label_as_node(const PodSubject& subject, json::object& manifest) {
  labels_in(manifest)[kNodeLabel] = object_name(subject.node.place().volume_id());
  labels_in(manifest)[kGroupLabel] = subject.node.group();
  labels_in(manifest)[kProgramLabel] =
      is_guest(subject.owner.cluster, subject.node) ? "guest" : program_of(subject.owner.cluster, subject.node);
}

json::object claimed(const char* name, const std::string& claim) {
  return {{"name", name}, {"persistentVolumeClaim", json::object{{"claimName", claim}}}};
}

/// The cluster's Service sends connections to a proxy from when it is ready.
void add_proxy_probe(const model::LaunchInputs& inputs, json::object& container) {
  const json::object question{
      {"path", haproxy::kReadyPath}, {"port", kHttpPort}, {"scheme", inputs.secure() ? "HTTPS" : "HTTP"}};
  container["readinessProbe"] = json::object{{"httpGet", question}, {"periodSeconds", 2}, {"timeoutSeconds", 2}};
}

/// A container that the kubelet has restarted may be recovering its shards. It stays unready, and so keeps the budget
/// from allowing an eviction, until the controller has counted the restart and judged the cluster again.
void add_restart_probes(json::object& container) {
  constexpr std::int64_t kNeverFails = 1'000'000'000;
  container["startupProbe"] = json::object{
      {"tcpSocket", json::object{{"port", kHttpPort}}}, {"periodSeconds", 2}, {"failureThreshold", kNeverFails}};
  const std::string is_counted =
      fmt::format("[ $(wc -l < {}) -le $((1 + $(cat {}/restarts))) ]", kStartsFile, kCountedPath);
  const json::object command{{"command", json::array{"/bin/sh", "-c", is_counted}}};
  container["readinessProbe"] =
      json::object{{"exec", command}, {"periodSeconds", 10}, {"timeoutSeconds", 10}, {"failureThreshold", 6}};
}

json::object counted_restarts() {
  const json::object field{{"fieldPath", fmt::format("metadata.annotations['{}']", kRestartsAnnotation)}};
  const json::array items{json::object{{"path", "restarts"}, {"fieldRef", field}}};
  return {{"name", "counted"}, {"downwardAPI", json::object{{"items", items}}}};
}

constexpr std::uint32_t kUnroutedWithinS = 5;

/// Services, balancers and proxies learn of a deletion a moment later, so the task goes on serving for that long.
/// Returns those seconds.
std::uint32_t add_pause_before_stop(json::object& container) {
  const json::object pause{{"sleep", json::object{{"seconds", kUnroutedWithinS}}}};
  container["lifecycle"] = json::object{{"preStop", pause}};
  return kUnroutedWithinS;
}

/// For a deletion that is not the controller's. The address is down while the only proxy stops, and a kubelet does not
/// shorten a grace period that has begun.
std::uint32_t default_grace_s(const state::Cluster& cluster, const state::Node& node, const model::LaunchSpec& launch) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  if (group != nullptr && state::is_proxy(*group) && group->count() <= 1)
    return state::kShortProxyGrace / std::chrono::seconds{1};
  // With 0 the API server would forget the Pod before its process has ended.
  return std::max((launch.kill_grace_ms() + 999) / 1000, 1U);
}

}  // namespace

std::optional<Duration> grace_for_stop(const state::Cluster& cluster, const state::Node& node) {
  if (program_of(cluster, node) != "proxy") return std::nullopt;
  return state::shortened_proxy_grace(cluster, node)
      .value_or(std::chrono::seconds{kUnroutedWithinS + haproxy::kRequestTimeoutS});
}

std::string digest_of(const Owner& owner, const state::Node& node, const json::object& affinity,
                      std::string_view purpose) {
  const json::object added = overlay_part(owner.options, owner.cluster.tenant(), "pod");
  std::string terms = serialize(affinity) + (added.empty() ? "" : serialize(added));
  // A place on a kept volume keeps its name when it gets another size. The Pod's own requests would not tell, since a
  // webhook may have changed them.
  const model::Resources& size = node.place().resources();
  if (purpose == kPlaceholderPurpose) terms += cpu_text(size.cpus_milli()) + " " + mib_text(size.mem_mib());
  return model::short_digest(terms);
}

json::object placeholder_manifest(const PodSubject& subject) {
  const std::string name = object_name(subject.node.place().volume_id());
  json::object manifest = sleeper(subject, name, subject.node.place().resources());
  label_as_node(subject, manifest);
  // No container mounts it, so it is bound and not attached.
  if (has_volume(subject.owner.cluster, subject.node))
    manifest["spec"].as_object()["volumes"] = json::array{claimed("data", name)};
  return with_overlay(subject.owner, Kind::kPod, std::move(manifest));
}

json::object growth_manifest(const PodSubject& subject, const model::Resources& addition) {
  // A container cannot even sleep with less.
  constexpr std::uint32_t kMemMibMin = 16;
  constexpr std::uint32_t kCpusMilliMin = 10;
  model::Resources size;
  size.set_cpus_milli(std::max(addition.cpus_milli(), kCpusMilliMin));
  size.set_mem_mib(std::max(addition.mem_mib(), kMemMibMin));
  return with_overlay(subject.owner, Kind::kPod, sleeper(subject, growth_name(subject.node.place().volume_id()), size));
}

json::object task_manifest(const PodSubject& subject, const model::LaunchSpec& launch,
                           const std::string& snapshot_folder, const std::string& snapshot_claim) {
  const state::Node& node = subject.node;
  const std::string name = object_name(node.place().volume_id());
  json::array volumes;
  json::array mounts;
  const auto mount = [&](json::object volume, const std::string& path) {
    mounts.push_back(json::object{{"name", volume.at("name")}, {"mountPath", path}});
    volumes.push_back(std::move(volume));
  };
  const json::object secret{{"secretName", object_name(node.task().task_id())}, {"defaultMode", 0440}};
  mount({{"name", "launch"}, {"secret", secret}}, "/launch");
  mount({{"name", "tmp"}, {"emptyDir", json::object()}}, "/tmp");
  mount({{"name", "sandbox"}, {"emptyDir", json::object()}}, kSandboxPath);
  if (has_volume(subject.owner.cluster, node)) mount(claimed("data", name), std::string(kSandboxPath) + "/data");
  if (!snapshot_folder.empty()) mount(claimed("snapshots", snapshot_claim), snapshot_folder);
  if (launch.may_restart()) mount(counted_restarts(), kCountedPath);

  json::object container = container_of(subject.owner.options, launch.container().image(), node.place().resources());
  container["command"] = json::array{"/bin/sh", "/launch/start"};
  container["volumeMounts"] = std::move(mounts);
  if (program_of(subject.owner.cluster, node) != "companion")
    container["readinessProbe"] = json::object{{"tcpSocket", json::object{{"port", kHttpPort}}}, {"periodSeconds", 5}};
  const bool is_proxy = program_of(subject.owner.cluster, node) == "proxy";
  if (is_proxy && node.task().inputs().serves_gateways()) add_proxy_probe(node.task().inputs(), container);
  if (launch.may_restart()) add_restart_probes(container);
  const std::uint32_t pause_s = is_proxy || launch.may_restart() ? add_pause_before_stop(container) : 0;

  const bool is_rehearsal = state::is_transient(node);
  json::object manifest =
      pod_manifest(subject, name, is_rehearsal ? kRehearsalPurpose : kTaskPurpose, std::move(container));
  if (!is_rehearsal) label_as_node(subject, manifest);
  if (has_service(node)) labels_in(manifest)[kNodeLabel] = name;
  annotations_in(manifest)[kTaskAnnotation] = node.task().task_id();
  json::object& spec = manifest["spec"].as_object();
  spec["volumes"] = std::move(volumes);
  if (launch.may_restart()) {
    spec["restartPolicy"] = "OnFailure";
    annotations_in(manifest)[kRestartsAnnotation] = "0";
  }
  spec["terminationGracePeriodSeconds"] = pause_s + default_grace_s(subject.owner.cluster, node, launch);
  return with_overlay(subject.owner, Kind::kPod, std::move(manifest));
}

json::object secret_manifest(const Owner& owner, const state::Node& node, const model::LaunchSpec& launch,
                             Kind holder_kind, const Meta* holder) {
  json::object manifest =
      manifest_of(owner, Kind::kSecret, object_name(node.task().task_id()), node.place().volume_id());
  if (holder != nullptr) set_owner(manifest, holder_kind, *holder);
  manifest["immutable"] = true;
  manifest["data"] = json::object{{"start", to_base64(start_script(launch))}};
  return manifest;
}

}  // namespace esaas::kubernetes
