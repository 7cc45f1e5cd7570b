#pragma once
// Survey: what the master and the agents say of their own set-up. Plain values; they are no part of the log.

#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/base/time.h"

namespace esaas::loop {

struct AgentSetup {
  std::string hostname = {};
  std::string why_unknown = {};  ///< its flags could not be read, and what follows says nothing
  bool limits_cpu = false;
  bool limits_memory = false;
  bool limits_disk = false;
  /// The limit has a hole: a sandbox, or a volume that Docker mounts, can fill the file system of others' volumes.
  bool disk_can_be_filled = false;
  bool authenticates = false;
  bool has_docker = false;
  bool images_share_processes = false;  ///< in Mesos's own containerizer; through /proc they then reach others' files
  /// By id, tasks that started before the agent had the limit, and keep running without it.
  std::set<std::string> beyond_cpu_limit = {};
  /// Has those of the Docker containerizer too, which limits them itself.
  std::set<std::string> beyond_memory_limit = {};
  Duration clock_ahead = {};  ///< of the controller's, to a second; 0 also when it tells no time
};

struct MasterSetup {
  bool authenticates = false;  ///< frameworks of both APIs, and operators
  bool has_access_lists = false;
};

struct Survey {
  std::optional<MasterSetup> master = {};                      ///< absent: it does not show its flags
  std::map<std::string, AgentSetup, std::less<>> agents = {};  ///< the active ones, by id
};

}  // namespace esaas::loop
