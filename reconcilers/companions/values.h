#pragma once
// What a companion is told. api/manual/companions.md lists the names. Pure.

#include <string>

#include "core/model/companion_kind.h"
#include "core/model/model.pb.h"
#include "reconcilers/companions/template.h"

namespace esaas::companion {

/// Environment variables that are added when a launch is sent to Mesos, so that the log holds no secret.
inline constexpr char kPasswordVariable[] = "ESAAS_PASSWORD";
inline constexpr char kCaVariable[] = "ESAAS_CA";
inline constexpr char kKafkaPasswordVariable[] = "ESAAS_KAFKA_PASSWORD";
inline constexpr char kKafkaCertificateVariable[] = "ESAAS_KAFKA_CERTIFICATE";
/// A server certificate and its key.
inline constexpr char kServerPemVariable[] = "ESAAS_SERVER_PEM";

/// The lasting folder, which confinement mounts.
inline constexpr char kFolderVariable[] = "ESAAS_FOLDER";

/// Unset unless it applies.
Value secret_if(bool applies, const char* variable);
inline constexpr char kKafkaCaVariable[] = "ESAAS_KAFKA_CA";

struct Instance {
  std::string tenant = {};
  std::string cluster = {};
  std::string node = {};
  model::Place place = {};
  model::Companion companion = {};
  model::Upstream upstream = {};
  model::KafkaCluster kafka = {};
  std::string folder = {};
};

/// The given value, else the kind's default, else nothing.
std::string parameter_value(const model::CompanionKind& kind, const model::Companion& companion, std::string_view name);

/// Every name is there for every instance; what does not apply is empty.
Values values_of(const model::CompanionKind& kind, const Instance& instance);

}  // namespace esaas::companion
