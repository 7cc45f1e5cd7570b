#pragma once
// The kinds of companions that tenants may run (decision 0041). Plain values, built in or from the configuration.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/health_check.h"
#include "core/model/kafka_cluster.h"

namespace esaas::model {

/// Where a program is: in an archive, in an image, or on the agents.
struct ProgramSource {
  std::string program = {};  ///< a name on the PATH, or a path; a relative one starts at the sandbox
  std::string uri = {};      ///< of a tar.gz that is unpacked into the sandbox
  std::string sha256 = {};
  std::string image = {};
};

struct CompanionParameter {
  std::string name = {};
  std::string description = {};
  std::string pattern = "[A-Za-z0-9._:/@,+=-]*";  ///< RE2, for the whole value
  std::optional<std::string> default_value = {};  ///< absent: it is required
  bool is_destination = false;                    ///< HOST:PORT or a URL that the companion connects to
  /// For companions that were defined before the kind had this parameter; absent: the default.
  std::optional<std::string> former_value = {};

  /// Never with a control character, whatever the pattern.
  [[nodiscard]] bool accepts(const std::string& value) const;
};

struct TemplateFile {
  std::string name = {};  ///< in the sandbox
  std::string text = {};
};

/// What a companion's user may do in a secured cluster. All from kRead on include monitoring. kIndex is kWrite, and
/// also searching for what it has written; kSearch is kRead, and all that shows how indices are defined. The numbers
/// are part of the users' names.
enum class CompanionAccess : std::uint8_t {
  kNone,
  kMonitor,
  kRead,
  kWrite,
  kIndex,
  kSearch,
  kKibana,
  kFiles,
  kReadWrite
};

struct CompanionKind {
  std::string name = {};
  std::string description = {};
  ProgramSource source = {};
  std::string command = {};  ///< for /bin/sh; it finds values in its environment
  std::vector<TemplateFile> files = {};
  std::vector<CompanionParameter> parameters = {};
  HealthCheck health = {};
  std::vector<std::string> engines = {};  ///< "opensearch", "elasticsearch 7", "elasticsearch 6.8"; none: all
  bool consumes_kafka = false;
  CompanionAccess access = CompanionAccess::kMonitor;
  std::string index_parameter = {};  ///< access is limited to indices that begin with its value; empty: to all
  std::uint32_t cpus_milli = 100;
  std::uint32_t mem_mib = 256;
  std::uint32_t disk_mib = 256;
  std::uint32_t kill_grace_ms = 10'000;
  std::optional<std::uint32_t> instances_max = {};
  bool has_artifact = false;      ///< it runs the tenant's code, which the two artifact parameters name
  std::string sibling_kind = {};  ///< it works for a companion of this kind, which the sibling parameter names
  std::string folder_root = {};   ///< on all agents; below it, each companion has a folder that outlives its tasks

  [[nodiscard]] bool works_with(std::string_view engine) const;
};

/// Their groups have roles and requests of their own, so the catalogue does not hold them.
inline constexpr char kHaproxyKind[] = "haproxy";
inline constexpr char kKibanaKind[] = "kibana";

inline constexpr char kIndexerKind[] = "indexer";

inline constexpr char kArtifactParameter[] = "artifact";
inline constexpr char kChecksumParameter[] = "artifact_sha256";
inline constexpr char kSiblingParameter[] = "sibling";

struct CompanionCatalogue {
  std::vector<CompanionKind> kinds = {};
  std::vector<KafkaCluster> kafkas = {};
};

/// Null when there is none, or no catalogue.
const CompanionKind* find_companion_kind(const CompanionCatalogue* catalogue, std::string_view name);
const KafkaCluster* find_kafka(const CompanionCatalogue* catalogue, std::string_view name);

}  // namespace esaas::model
