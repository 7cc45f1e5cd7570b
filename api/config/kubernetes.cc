#include "api/config/kubernetes.h"

#include <re2/re2.h>

#include <algorithm>

#include "api/config/sources.h"
#include "api/config/yaml_text.h"
#include "reconcilers/kubernetes/manifests/overlay.h"

namespace esaas::api::config {
namespace {

/// With a tenant's name of 40 and a hyphen, a prefix stays within the 63 characters of a namespace.
constexpr const char* kPrefixPattern = "[a-z]([a-z0-9-]{0,18}[a-z0-9])?";
constexpr const char* kNamePattern = "[a-z]([a-z0-9-]{0,28}[a-z0-9])?";

/// Written as ["KEY=VALUE"], since the keys have dots and slashes.
void read_labels(TableReader& reader, std::string_view key, kubernetes::Labels& labels) {
  std::vector<std::string> texts;
  reader.texts(key, texts);
  for (const std::string& text : texts) {
    const std::size_t equals = text.find('=');
    if (equals == 0 || equals == std::string::npos) return reader.mistake(key, "must list KEY=VALUE");
    labels[text.substr(0, equals)] = text.substr(equals + 1);
  }
}

void read_access(TableReader& reader, const std::filesystem::path& directory, const Environment& environment,
                 kubernetes::AccessSource& access) {
  std::filesystem::path kubeconfig;
  reader.path("kubeconfig", kubeconfig, directory);
  reader.text("context", access.context);
  access.kubeconfig = kubeconfig.string();
  if (!kubeconfig.empty()) return;
  if (!access.context.empty()) reader.mistake("context", "needs kubeconfig");
  if (!environment.kubernetes_service)
    return reader.mistake("kubeconfig", "is missing, and the controller does not run in a Pod");
  access.in_cluster = *environment.kubernetes_service;
}

void read_networks(TableReader& reader, std::string_view key, std::vector<std::string>& networks) {
  reader.texts(key, networks);
  const auto is_network = [](const std::string& text) {
    return text.contains('/') && Network::parse(text).has_value();
  };
  if (!std::ranges::all_of(networks, is_network)) reader.mistake(key, "must list networks, such as 10.0.0.0/24");
}

void read_network(TableReader& reader, kubernetes::Options& options) {
  reader.flag("cluster_load_balancers", options.has_cluster_load_balancers);
  read_labels(reader, "cluster_service_annotations", options.cluster_service_annotations);
  reader.flag("load_balancers", options.has_load_balancers);
  read_labels(reader, "service_annotations", options.service_annotations);
  read_networks(reader, "pod_networks", options.pod_networks);
  if (options.pod_networks.empty()) reader.mistake("pod_networks", "must list networks, such as 10.0.0.0/24");
  reader.text("controller_namespace", options.controller_namespace);
  read_networks(reader, "admitted_networks", options.admitted_networks);
  reader.texts("reaches", options.reaches);
}

void read_overlay(TableReader& reader, kubernetes::Options& options) {
  std::string text;
  reader.text("overlay", text);
  if (text.empty()) return;
  const auto overlay = parse_yaml(text);
  const auto checked = overlay ? kubernetes::check_overlay(*overlay) : std::unexpected(overlay.error());
  if (!checked) return reader.mistake("overlay", checked.error().detail);
  options.overlay = overlay->get_object();
}

kubernetes::Options read_options(TableReader& reader) {
  kubernetes::Options options;
  options.name = "kubernetes";
  reader.text("name", options.name);
  if (!re2::RE2::FullMatch(options.name, kNamePattern) || options.name == model::kMesos ||
      options.name == model::kOutside)
    reader.mistake("name", "must be up to 30 lower-case letters, digits and hyphens, and not mesos");
  reader.text("image", options.image);
  if (options.image.empty()) reader.mistake("image", "is missing: name the image in which archives and commands run");
  check_image(reader, options.image);
  reader.text("namespace_prefix", options.namespace_prefix);
  if (!re2::RE2::FullMatch(options.namespace_prefix, kPrefixPattern) || options.namespace_prefix == "kube")
    reader.mistake("namespace_prefix", "must be up to 20 lower-case letters, digits and hyphens, and not kube");
  reader.text("storage_class", options.storage_class);
  reader.text("snapshot_storage_class", options.snapshot_storage_class);
  options.snapshot_gib = static_cast<std::uint32_t>(reader.number("snapshot_gib", options.snapshot_gib, 1, 1'048'576));
  options.run_as_user = static_cast<std::uint32_t>(reader.number("run_as_user", options.run_as_user, 1, INT32_MAX));
  reader.flag("limits_cpu", options.limits_cpu);
  read_labels(reader, "node_selector", options.node_selector);
  reader.texts("tolerations", options.tolerations);
  reader.texts("removal_taints", options.removal_taints);
  options.drain_s = static_cast<std::uint32_t>(reader.number("drain_s", options.drain_s, 10, 86'400));
  reader.text("controller_machine", options.controller_machine);
  reader.texts("controller_claims", options.controller_claims);
  read_overlay(reader, options);
  read_network(reader, options);
  return options;
}

}  // namespace

void read_platforms(TableReader& top, const std::filesystem::path& directory, const Environment& environment,
                    Config& config, std::vector<Mistake>& mistakes) {
  model::Platforms& platforms = config.platforms;
  std::vector<TableReader> readers;
  if (const toml::array* tables = top.tables("kubernetes")) {
    for (const auto& node : *tables) readers.emplace_back(node.as_table(), "kubernetes.", mistakes);
  }
  for (TableReader& reader : readers) {
    kubernetes::Config& one = config.kubernetes.emplace_back(read_options(reader), kubernetes::AccessSource{});
    read_access(reader, directory, environment, one.access);
    reader.done();
    if (platforms.find(one.options.name) != nullptr) reader.mistake("name", "is listed twice");
    platforms.scheduled.push_back({one.options.name, !one.options.snapshot_storage_class.empty(), one.options.reaches,
                                   one.options.namespace_prefix});
  }
  platforms.has_mesos = readers.empty() || top.table("mesos") != nullptr;
  const std::vector<std::string> names = platforms.names();
  for (std::size_t i = 0; i < readers.size(); ++i) {
    for (const std::string& other : platforms.scheduled[i].reaches) {
      if (!std::ranges::contains(names, other))
        readers[i].mistake("reaches", "names " + other + ", which is not a platform of this file");
    }
  }
  if (!platforms.has_mesos) platforms.default_name = platforms.scheduled.front().name;
  top.text("default_platform", platforms.default_name);
  if (!std::ranges::contains(names, platforms.default_name))
    top.mistake("default_platform", "is not a platform of this file");
}

}  // namespace esaas::api::config
