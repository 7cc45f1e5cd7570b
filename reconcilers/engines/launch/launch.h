#pragma once
// What an Elasticsearch node is started with. Pure text: the same input gives the same LaunchSpec,
// byte by byte, and the result is kept in the launch event, so that a later renderer never makes a
// running task look outdated.
//
// A rehearsal is started with the same configuration and ends by itself: well (status 0) as soon as its HTTP port is
// open, which Elasticsearch does last of all, and else with the status of the program. A plugin that can not be
// installed is a failure too.
//
// The command runs in the sandbox (/bin/sh -c) with the persistent volume at ./data; for a transient place ./data is a
// plain folder of the sandbox, and empty. It ends in `exec`, so that the task's process is the Java virtual machine
// itself and signals reach it.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/model/model.pb.h"
#include "reconcilers/engines/launch/catalogue.h"

namespace esaas::es {

/// One node, as the reconcilers know it.
struct LaunchInput {
  std::string cluster;
  std::string tenant;  ///< as its folder of snapshot repositories is called: the node reaches no other
  std::string node;
  std::string version;
  bool master_eligible = false;
  bool holds_data = false;
  model::Resources resources;
  model::Place place;
  std::vector<std::string> seed_hosts;  ///< host:transport_port of every master-eligible node, also of those not up
  std::uint32_t minimum_master_nodes = 1;
  /// Every node of the cluster that has a place, and is more than a coordinating one, has a zone. While one does not,
  /// no master may be told to go by zones: it would let no shard stay on a node without one.
  bool zone_aware = false;
  /// The group's own, in the order of their keys; they win over ours.
  std::vector<model::Setting> settings;
  /// To be installed before the node starts. One that can not be is left out, and the node says so in its attribute
  /// `kPluginFailure`.
  std::vector<model::Plugin> plugins;
  /// From 7.x on: names of the nodes that elect the first master of a cluster that has never had one. Empty for every
  /// other launch; earlier versions do not look at it.
  std::vector<std::string> initial_master_nodes;
  bool is_rehearsal = false;
  std::string tier = {};                ///< "hot", "warm", "cold", or none
  bool secure = false;                  ///< the task gets the variables of security.h when it is sent to Mesos
  std::uint32_t nodes_with_shards = 0;  ///< data nodes that have been members, and still have their volumes
  bool is_full_restart = false;
  /// Then the agent, which can read and reach more than the task, fetches nothing that a tenant names.
  bool is_confined = false;
  /// It gets the declared files as of this event, and fetches later ones (node_files.h).
  std::optional<std::uint64_t> files_seq = {};
  std::uint64_t created_seq = 0;  ///< of its cluster
  bool has_keystore = false;
  bool has_snapshot_folder = true;           ///< its platform has one; else the catalogue's repository_root is not used
  std::optional<std::uint32_t> stop_s = {};  ///< the policies' node_stop_s
};

/// The node attribute by which a node says which plugin could not be installed, and why, in the tool's own words.
/// Absent when all were.
inline constexpr char kPluginFailure[] = "esaas_plugin_failure";

/// Half of the task's memory, at least 64 MiB and at the most 31 GiB (above that Java's pointers
/// grow and a larger heap holds less). The other half is for the file system cache and what Java
/// uses beside its heap.
std::uint32_t heap_mib(const model::Resources& resources);

/// How many data nodes must have joined before this node, as master, ends a cold start. 0: it waits for none.
std::uint32_t awaited_data_nodes(const LaunchInput& input);

/// Tells one program from another of the same version: a digest of its archive, Java and profile. Empty when the
/// catalogue lacks the version.
std::string program_of(const Catalogue& catalogue, std::string_view version);

/// Errors: kNotFound when the catalogue lacks the version; kUnsupportedVersion when no dialect
/// speaks it; kInvalidArgument when a plugin's name or address has characters that no tool should be given.
Result<model::LaunchSpec> render_launch(const LaunchInput& input, const Catalogue& catalogue);

}  // namespace esaas::es
