#include "reconcilers/engines/rest/errors.h"

#include <utility>

#include "reconcilers/engines/launch/probe.h"

namespace esaas::es {

ErrorKind kind_of_error(std::string_view words) {
  using enum ErrorKind;
  constexpr std::pair<std::string_view, ErrorKind> kMarks[] = {
      {"index read-only", kIndexIsReadOnly},
      {"cluster read-only", kClusterIsReadOnly},
      {"ongoing operations", kWritesAreRunning},
      {"pending operations", kWritesAreRunning},
      {"snapshot_missing_exception", kSnapshotIsMissing},
      {"do not match its expected state", kRepositoryWasChanged},
      {"more than one write index", kTwoWriteIndices},
      {"matches with template", kNameIsForDataStreams},
      {"failed to download", kPluginNotFound},
      {es::kNoConnection, kProbeIsUnanswered},
      {"BindException", kLacksResources},
      {"Address already in use", kLacksResources},
      {"OutOfMemory", kLacksResources},
      {"insufficient memory", kLacksResources},
      {"already exists", kNameIsTaken},
      {"same name", kNameIsTaken},
      {"unknown setting [", kConfigurationIsRefused},
      {"Failed to parse value", kConfigurationIsRefused},
      {" for setting [", kConfigurationIsRefused},
      {"is incompatible with version", kConfigurationIsRefused},
      {"was built for Elasticsearch version", kConfigurationIsRefused},
      {"was built for OpenSearch version", kConfigurationIsRefused}};
  for (const auto& [mark, kind] : kMarks) {
    if (words.contains(mark)) return kind;
  }
  return kOther;
}

}  // namespace esaas::es
