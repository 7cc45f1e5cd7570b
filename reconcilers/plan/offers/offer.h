#pragma once
// What an agent of Mesos offers, as plain values. Thread-compatible.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/model/model.pb.h"

namespace esaas::reconcile {

/// Quantities as Mesos counts them: thousandths.
struct Quantities {
  std::int64_t cpus_milli = 0;
  std::int64_t mem_mib = 0;
  std::int64_t disk_mib = 0;
};
void add(Quantities& sum, const Quantities& one);
Quantities to_quantities(const model::Resources& resources);

struct PortRange {
  std::uint32_t begin = 0;
  std::uint32_t end = 0;  ///< inclusive
};

/// What is already reserved for us within an offer, by its labels.
struct ReservedPart {
  std::string cluster;
  std::string node;
  std::string place;      ///< equals the volume id
  std::string role = {};  ///< that it is reserved to
  Quantities quantities;
  std::vector<PortRange> ports;
  bool has_volume = false;      ///< the persistent volume `place` exists
  std::int64_t volume_mib = 0;  ///< its size, which is in `quantities` too
};

/// A disk of an agent beside its root disk, as far as it is free. A "path" disk can be divided; a "mount" disk is taken
/// whole or not at all.
struct OfferedDisk {
  model::DiskSource source;
  std::int64_t mib = 0;
};

/// A maintenance window of an agent.
struct Unavailability {
  Time begins_at;
  std::optional<Duration> lasts;  ///< nothing: for good
};

/// An offer of one agent to one role.
struct Offer {
  std::string id;
  std::string agent_id;
  std::string hostname;
  std::string address = {};      ///< of the agent, where other machines reach it; empty: only its hostname is known
  std::uint32_t agent_port = 0;  ///< there
  std::string role;
  std::map<std::string, std::string, std::less<>> attributes;
  std::string zone;  ///< of the agent's fault domain, or else the master's; empty: neither has one
  std::string region;
  bool is_remote = false;          ///< in another region than the master
  std::vector<OfferedDisk> disks;  ///< unreserved, and not in `unreserved`
  Quantities unreserved;
  Quantities revocable = {};     ///< unreserved too, beside `unreserved`: only for what may be taken away at any moment
  std::vector<PortRange> ports;  ///< unreserved
  std::vector<ReservedPart> reserved;  ///< ours (labels and principal match)
  std::optional<Unavailability> unavailability;
  bool is_evacuated = false;  ///< it is to be left by what runs there
};

}  // namespace esaas::reconcile
