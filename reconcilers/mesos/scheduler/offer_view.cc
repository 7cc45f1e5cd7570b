#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "reconcilers/mesos/protocol/resources.h"
#include "reconcilers/mesos/scheduler/disk_source.h"
#include "reconcilers/mesos/scheduler/offer_pool.h"
#include "reconcilers/mesos/scheduler/static_reservations.h"

namespace esaas::mesos {
namespace {

using reconcile::Offer;
using reconcile::Quantities;
using reconcile::ReservedPart;

/// Mesos keeps three decimals of a scalar and does its arithmetic on whole thousandths.
std::int64_t to_milli(double value) { return std::llround(value * 1000.0); }

void add(Quantities& quantities, std::vector<reconcile::PortRange>& ports, const wire::Resource& resource) {
  const std::int64_t milli = to_milli(resource.scalar().value());
  if (resource.name() == "cpus") quantities.cpus_milli += milli;
  if (resource.name() == "mem") quantities.mem_mib += milli / 1000;
  if (resource.name() == "disk") quantities.disk_mib += milli / 1000;
  if (resource.name() != "ports") return;
  for (const auto& range : resource.ranges().range()) {
    ports.push_back({static_cast<std::uint32_t>(range.begin()), static_cast<std::uint32_t>(range.end())});
  }
}

ReservedPart& part_of(Offer& offer, const wire::Resource& resource) {
  const std::string place = reservation_label(resource, "place");
  for (ReservedPart& part : offer.reserved) {
    if (part.place == place) return part;
  }
  return offer.reserved.emplace_back(ReservedPart{.cluster = reservation_label(resource, "cluster"),
                                                  .node = reservation_label(resource, "node"),
                                                  .place = place,
                                                  .role = resource.reservations().rbegin()->role(),
                                                  .quantities = {},
                                                  .ports = {},
                                                  .has_volume = false});
}

bool is_ours(const wire::Resource& resource, std::string_view principal) {
  const auto& innermost = resource.reservations(resource.reservations_size() - 1);
  return innermost.principal() == principal && !reservation_label(resource, "place").empty();
}

std::string text_of(const wire::Attribute& attribute) {
  if (attribute.has_text()) return attribute.text().value();
  if (!attribute.has_scalar()) return {};
  const std::int64_t milli = to_milli(attribute.scalar().value());
  const std::string whole = std::to_string(milli / 1000);
  return milli % 1000 == 0 ? whole : whole + "." + std::to_string(milli % 1000 + 1000).substr(1);
}

bool is_address(const std::string& host) {
  std::array<unsigned char, sizeof(in6_addr)> ignored{};
  return inet_pton(AF_INET, host.c_str(), ignored.data()) == 1 ||
         inet_pton(AF_INET6, host.c_str(), ignored.data()) == 1;
}

/// Of what the agent calls itself only an address is taken at its word. A name may be one that the machine itself
/// resolves to its loopback address, as Debian's hosts file has it.
void address(Offer& offer, const wire::Address& of_agent) {
  offer.agent_port = static_cast<std::uint32_t>(of_agent.port());
  offer.address = is_address(offer.hostname) ? offer.hostname : of_agent.ip();
}

void locate(Offer& offer, const wire::DomainInfo& of_agent, const wire::DomainInfo& of_master) {
  const wire::DomainInfo& domain = of_agent.has_fault_domain() ? of_agent : of_master;
  offer.zone = domain.fault_domain().zone().name();
  offer.region = domain.fault_domain().region().name();
  offer.is_remote = of_master.has_fault_domain() && offer.region != of_master.fault_domain().region().name();
}

/// Pieces of one "path" disk are one disk. Block devices and raw storage can not be a volume, and what a resource
/// provider has needs operations of its own.
void add_disk(Offer& offer, const wire::Resource& resource) {
  const auto source = to_disk_source(resource.disk().source());
  if (!source || resource.has_provider_id()) return;
  const std::int64_t mib = to_milli(resource.scalar().value()) / 1000;
  if (source->type() == kPathDisk) {
    for (reconcile::OfferedDisk& disk : offer.disks) {
      if (!equal(disk.source, *source)) continue;
      disk.mib += mib;
      return;
    }
  }
  offer.disks.push_back({*source, mib});
}

void add_free(Offer& offer, const wire::Resource& resource) {
  if (resource.disk().has_source()) {
    add_disk(offer, resource);
  } else {
    add(offer.unreserved, offer.ports, resource);
  }
}

/// A node takes all of a resource from one of the two.
void take_the_larger(Offer& offer, Offer fixed) {
  Quantities& free = offer.unreserved;
  free.cpus_milli = std::max(free.cpus_milli, fixed.unreserved.cpus_milli);
  free.mem_mib = std::max(free.mem_mib, fixed.unreserved.mem_mib);
  free.disk_mib = std::max(free.disk_mib, fixed.unreserved.disk_mib);
  offer.ports.insert(offer.ports.end(), fixed.ports.begin(), fixed.ports.end());
  for (reconcile::OfferedDisk& disk : fixed.disks) {
    const auto same =
        std::ranges::find_if(offer.disks, [&](const auto& other) { return equal(other.source, disk.source); });
    if (same == offer.disks.end()) {
      offer.disks.push_back(std::move(disk));
    } else {
      same->mib = std::max(same->mib, disk.mib);
    }
  }
}

/// Its ports, its disks with a source and what is reserved of it, if there ever were any, are of no use to us.
void add_revocable(Offer& offer, const wire::Resource& resource) {
  std::vector<reconcile::PortRange> no_ports;
  if (resource.reservations().empty() && !resource.has_disk()) add(offer.revocable, no_ports, resource);
}

}  // namespace

reconcile::Unavailability to_view(const wire::Unavailability& unavailability) {
  reconcile::Unavailability view{.begins_at = from_us(unavailability.start().nanoseconds() / 1000), .lasts = {}};
  if (unavailability.has_duration()) {
    view.lasts = std::chrono::microseconds{unavailability.duration().nanoseconds() / 1000};
  }
  return view;
}

Offer to_view(const wire::Offer& wire_offer, std::string_view principal, const wire::DomainInfo& of_master) {
  Offer offer;
  offer.id = wire_offer.id().value();
  offer.agent_id = wire_offer.agent_id().value();
  offer.hostname = wire_offer.hostname();
  offer.role = wire_offer.allocation_info().role();
  for (const auto& attribute : wire_offer.attributes()) offer.attributes[attribute.name()] = text_of(attribute);
  address(offer, wire_offer.url().address());
  locate(offer, wire_offer.domain(), of_master);
  if (wire_offer.has_unavailability()) offer.unavailability = to_view(wire_offer.unavailability());
  Offer fixed;
  for (const auto& resource : wire_offer.resources()) {
    if (resource.has_revocable()) {
      add_revocable(offer, resource);
    } else if (resource.reservations().empty()) {
      add_free(offer, resource);
    } else if (is_static_and_free(resource)) {
      if (is_refining(offer.role)) add_free(fixed, resource);
    } else if (is_ours(resource, principal)) {
      ReservedPart& part = part_of(offer, resource);
      add(part.quantities, part.ports, resource);
      if (resource.disk().persistence().id() != part.place) continue;
      part.has_volume = true;
      part.volume_mib = to_milli(resource.scalar().value()) / 1000;
    }
  }
  take_the_larger(offer, std::move(fixed));
  return offer;
}

}  // namespace esaas::mesos
