#pragma once
// What our objects are called and labelled, and where the API has them. Pure. Running Pods and stored volumes carry
// these names, so none of them may change.

#include <cstdint>
#include <string>
#include <string_view>

#include "core/model/platforms.h"

namespace esaas::kubernetes {

inline constexpr char kInstallationLabel[] = "esaas/installation";
inline constexpr char kTenantLabel[] = "esaas/tenant";
inline constexpr char kClusterLabel[] = "esaas/cluster";
inline constexpr char kGroupLabel[] = "esaas/group";
inline constexpr char kNodeLabel[] = "esaas/node";
inline constexpr char kProgramLabel[] = "esaas/program";  ///< engine, proxy, kibana or companion
inline constexpr char kPurposeLabel[] = "esaas/purpose";  ///< one of the three below
inline constexpr char kTaskPurpose[] = "task";
inline constexpr char kPlaceholderPurpose[] = "placeholder";
inline constexpr char kRehearsalPurpose[] = "rehearsal";

// Ids are too long for labels.
inline constexpr char kPlaceAnnotation[] = "esaas/place";  ///< of what belongs to a whole cluster: "CLUSTER."
inline constexpr char kTaskAnnotation[] = "esaas/task";
inline constexpr char kPlatformAnnotation[] = "esaas/platform";
inline constexpr char kServiceAnnotation[] = "esaas/service";    ///< NAME.NAMESPACE of a cluster's: a copy has another
inline constexpr char kAffinityAnnotation[] = "esaas/affinity";  ///< a digest, since it cannot be changed
inline constexpr char kClaimAnnotation[] = "esaas/claim";        ///< a digest of its spec, for the same reason
inline constexpr char kOverlayAnnotation[] = "esaas/overlay";  ///< a digest of the labels and annotations that it added
inline constexpr char kRestartsAnnotation[] = "esaas/restarts";  ///< of a container, as far as the controller knows
inline constexpr char kReclaimPolicyAnnotation[] = "esaas/reclaim-policy";  ///< of a volume, before it was retained

inline constexpr char kHostnameLabel[] = "kubernetes.io/hostname";
inline constexpr char kZoneLabel[] = "topology.kubernetes.io/zone";
inline constexpr char kRegionLabel[] = "topology.kubernetes.io/region";

using model::kHttpPort;
using model::kTransportPort;
inline constexpr char kSnapshotClaim[] = "snapshots";

enum class Kind : std::uint8_t {
  kNamespace,
  kMachine,
  kVolume,
  kPod,
  kClaim,
  kService,
  kBudget,
  kQuota,
  kPolicy,
  kSecret,
  kEvent
};

struct KindNames {
  std::string_view api_version;
  std::string_view kind;
  std::string_view plural;
};
const KindNames& names_of(Kind kind);

/// Of all objects of the kind, of those in a namespace, or of one.
std::string path_of(Kind kind, std::string_view space = {}, std::string_view name = {});

/// For the id of a place or a task: its cluster and node, and a digest. Valid for every kind of object.
std::string object_name(std::string_view id);
/// Of the placeholder for what a place grows by.
std::string growth_name(std::string_view place);

std::string_view cluster_of(std::string_view id);

}  // namespace esaas::kubernetes
