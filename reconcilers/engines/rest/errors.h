#pragma once
// The errors of engines that the controller reacts to. The log keeps an engine's own words, and only this reads them.

#include <cstdint>
#include <string_view>

namespace esaas::es {

enum class ErrorKind : std::uint8_t {
  kOther,
  kClusterIsReadOnly,
  kIndexIsReadOnly,
  kWritesAreRunning,
  kSnapshotIsMissing,
  kNameIsTaken,
  kRepositoryWasChanged,  ///< by another writer
  kTwoWriteIndices,
  kNameIsForDataStreams,
  kPluginNotFound,
  kProbeIsUnanswered,
  kLacksResources,          ///< a port or memory, at the start
  kConfigurationIsRefused,  ///< a setting or plugin, at the start
};

ErrorKind kind_of_error(std::string_view words);

}  // namespace esaas::es
