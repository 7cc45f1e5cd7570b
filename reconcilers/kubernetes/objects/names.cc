#include "reconcilers/kubernetes/objects/names.h"

#include <array>

#include "core/model/platforms.h"

namespace esaas::kubernetes {
namespace {

constexpr std::array<KindNames, 11> kKindNames{{{"v1", "Namespace", "namespaces"},
                                                {"v1", "Node", "nodes"},
                                                {"v1", "PersistentVolume", "persistentvolumes"},
                                                {"v1", "Pod", "pods"},
                                                {"v1", "PersistentVolumeClaim", "persistentvolumeclaims"},
                                                {"v1", "Service", "services"},
                                                {"policy/v1", "PodDisruptionBudget", "poddisruptionbudgets"},
                                                {"v1", "ResourceQuota", "resourcequotas"},
                                                {"networking.k8s.io/v1", "NetworkPolicy", "networkpolicies"},
                                                {"v1", "Secret", "secrets"},
                                                {"v1", "Event", "events"}}};

std::string cluster_and_node(std::string_view id) { return std::string(id.substr(0, id.find('.', id.find('.') + 1))); }

}  // namespace

const KindNames& names_of(Kind kind) { return kKindNames.at(static_cast<std::size_t>(kind)); }

std::string path_of(Kind kind, std::string_view space, std::string_view name) {
  const KindNames& names = names_of(kind);
  std::string path = (names.api_version == "v1" ? "/api/" : "/apis/") + std::string(names.api_version);
  if (!space.empty()) path.append("/namespaces/").append(space);
  path.append("/").append(names.plural);
  return name.empty() ? path : path.append("/").append(name);
}

std::string object_name(std::string_view id) { return model::label_with_digest(cluster_and_node(id), id); }

std::string growth_name(std::string_view place) {
  return model::label_with_digest(cluster_and_node(place) + "-growth", std::string(place) + " growth");
}

std::string_view cluster_of(std::string_view id) { return id.substr(0, id.find('.')); }

}  // namespace esaas::kubernetes
