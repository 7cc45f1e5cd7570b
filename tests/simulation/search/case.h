#pragma once
// One run of the search: an operation on a small cluster, and the faults that strike during it.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace esaas::simulation::search {

enum class Change : std::uint8_t {
  kScaleOut,
  kScaleIn,
  kRestart,
  kFullRestart,
  kUpgrade,
  kGrow,
  kReplace,
  kEvacuate,
  kSuspend,   ///< and resume
  kUndelete,  ///< delete first
  kMove,      ///< to the other platform
  kDrain,     ///< Mesos drains two agents in turn, and reactivates them in the same order
  kRecover,   ///< one node restarts, and its shards recover for longer than any of the controller's timers
  kOutage,    ///< all nodes crash in quick succession, and the controller starts them again
  kTakeOver,  ///< it runs outside, is moved in, and is given back
  kRename,    ///< one definition adds a group and removes the old one
  kMasters,   ///< one definition moves the votes to a dedicated master, or back to data nodes
  kDisks,     ///< another disk type
};

struct Scenario {
  Change change = {};
  std::uint32_t data_nodes = 1;
  bool has_own_master = false;  ///< one dedicated master; otherwise the data nodes are master-eligible
  std::string version;
  bool is_on_kubernetes = false;
  bool writes_to_all_copies = false;  ///< action.write_consistency=all; named "2.3.3-all"
  /// Answers are slow, and the owner creates one index and opens another just before the first stop; "2.3.3-owner".
  bool has_unseen_indices = false;
};

enum class FaultKind : std::uint8_t {
  // Of one node.
  kCrash,
  kPause,
  kEviction,  ///< Kubernetes is asked for it, again and again
  kLostMachine,
  // Of the cluster.
  kLateAnswers,
  kStaleAnswers,
  kControllerRestart,
  kCancel,
};

struct Fault {
  FaultKind kind = {};
  std::uint32_t step = 0;  ///< it strikes with this append to the log, counted from the request
  std::string node = {};
};

struct Case {
  Scenario scenario;
  std::vector<Fault> faults = {};
};

std::vector<Scenario> all_scenarios();

/// "restart/m+2/2.3.3/mesos,crash@12:node-0"
std::string name_of(const Case& one);
std::optional<Case> parse_case(const std::string& name);

}  // namespace esaas::simulation::search
