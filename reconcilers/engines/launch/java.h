#pragma once
// How a task finds a Java that its engine runs on. Pure.

#include <string>
#include <string_view>

#include "reconcilers/engines/launch/catalogue.h"

namespace esaas::es {

/// Shell commands, ending in " && ", that export the first suitable Java of: the catalogue's `java_home`, the one
/// bundled at `$home`, the agent's own, and the catalogue's download. Empty without a download: the start script
/// chooses.
std::string choose_java(std::string_view version, const Artifact& artifact);

}  // namespace esaas::es
