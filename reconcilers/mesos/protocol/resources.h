#pragma once
// Resources in the form that RESERVATION_REFINEMENT asks for, and the FrameworkInfo of this
// controller. Pure; any thread.

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/mesos/config.h"
#include "reconcilers/mesos/wire/mesos.pb.h"

namespace esaas::mesos {

/// Who a reservation is for. Two reservations of one role with equal labels and principal merge, so
/// the labels must name the node.
struct Reservation {
  std::string role;
  std::string principal;
  std::map<std::string, std::string> labels;
};

/// An amount allocated to `role`, unreserved: "cpus" in cores, "mem" and "disk" in MB (2^20 bytes).
wire::Resource scalar_resource(std::string_view name, double amount, const std::string& role);
/// One range of ports, both ends included, allocated to `role`.
wire::Resource port_resource(std::uint64_t first, std::uint64_t last, const std::string& role);

/// The same resource with a dynamic reservation pushed on top.
wire::Resource reserved(wire::Resource resource, const Reservation& reservation);
/// Turns reserved disk into a persistent volume that appears in the sandbox as `container_path`.
/// `persistence_id` is unique for ever: it is the identity of the data, whatever agent id its
/// machine has.
wire::Resource persistent_volume(wire::Resource reserved_disk, const std::string& persistence_id,
                                 const std::string& principal, const std::string& container_path);

/// The value of a label on the innermost reservation, or "".
std::string reservation_label(const wire::Resource& resource, std::string_view key);

wire::Labels labels(const std::map<std::string, std::string>& values);
std::map<std::string, std::string> label_map(const wire::Labels& labels);

/// Some cpus, memory or disk.
wire::OfferFilters worth_an_offer();

/// Also what is worth an offer: by default the master offers nothing of an agent that has only disk left, and a volume
/// can grow by that.
template <typename Roles>
void set_roles(wire::FrameworkInfo& info, const Roles& roles) {
  info.mutable_roles()->Assign(roles.begin(), roles.end());
  info.clear_offer_filters();  // Mesos refuses one for a role that is not there
  for (const std::string& role : roles) (*info.mutable_offer_filters())[role] = worth_an_offer();
}

/// With checkpointing and the capabilities that this controller relies on.
wire::FrameworkInfo framework_info(const FrameworkSpec& spec);

}  // namespace esaas::mesos
