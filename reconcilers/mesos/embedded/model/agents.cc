#include "reconcilers/mesos/embedded/model/agents.h"

namespace esaas::embedded {
namespace {

ResourceItem scalar(const std::string& name, std::int64_t milli) {
  ResourceItem item;
  item.kind.edit().set_name(name);
  item.kind.edit().set_type(wire::Value::SCALAR);
  item.milli = milli;
  return item;
}

ResourceItem revocable(const std::string& name, std::int64_t milli) {
  ResourceItem item = scalar(name, milli);
  item.kind.edit().mutable_revocable();
  return item;
}

Result<Resources> capacity(const AgentSpec& spec) {
  if (spec.name.empty()) return fail(ErrorCode::kInvalidArgument, "an agent needs a name", "name");
  if (spec.hostname.empty()) return fail(ErrorCode::kInvalidArgument, "an agent needs a hostname", "hostname");
  if (spec.zone.empty() != spec.region.empty()) {
    return fail(ErrorCode::kInvalidArgument, "agent " + spec.name + ": a zone and a region must be given together",
                "zone");
  }
  if (spec.cpus_milli < 0 || spec.mem_mib < 0 || spec.disk_mib < 0 || spec.port_end < spec.port_begin ||
      spec.revocable_cpus_milli < 0 || spec.revocable_mem_mib < 0) {
    return fail(ErrorCode::kInvalidArgument, "agent " + spec.name + ": a resource is negative", "resources");
  }
  Resources total;
  total.add(scalar("cpus", spec.cpus_milli));
  total.add(scalar("mem", spec.mem_mib * 1000));
  total.add(scalar("disk", spec.disk_mib * 1000));
  for (const DiskSpec& disk : spec.disks) {
    if (disk.mib < 0) return fail(ErrorCode::kInvalidArgument, "agent " + spec.name + ": a disk is negative", "disks");
    ResourceItem item = scalar("disk", disk.mib * 1000);
    *item.kind.edit().mutable_disk()->mutable_source() = disk.source;
    total.add(item);
  }
  if (spec.port_end != 0) {
    ResourceItem ports;
    ports.kind.edit().set_name("ports");
    ports.kind.edit().set_type(wire::Value::RANGES);
    ports.ranges.add({spec.port_begin, spec.port_end});
    total.add(ports);
  }
  total.add(revocable("cpus", spec.revocable_cpus_milli));
  total.add(revocable("mem", spec.revocable_mem_mib * 1000));
  if (total.empty()) return fail(ErrorCode::kInvalidArgument, "agent " + spec.name + " has no resources", "resources");
  return total;
}

/// The new total: what is reserved stays as it is, the rest is what `capacity` leaves.
Result<Resources> resize(const Agent& agent, const Resources& capacity) {
  Resources reserved = agent.total;
  reserved.subtract(agent.total.unreserved());
  const Resources taken = without_reservations(reserved);
  if (!capacity.contains(taken)) {
    return fail(ErrorCode::kConflict, "agent " + agent.record.name() + " cannot become " + capacity.to_text() +
                                          ": its reservations are " + taken.to_text());
  }
  Resources total = capacity;
  total.subtract(taken);
  total.add(reserved);
  if (!total.contains(agent.used)) {
    return fail(ErrorCode::kConflict, "agent " + agent.record.name() + " cannot become " + capacity.to_text() +
                                          ": tasks on it use " + agent.used.to_text());
  }
  return total;
}

void describe(Agent& agent, const AgentSpec& spec) {
  agent.record.set_name(spec.name);
  agent.record.set_hostname(spec.hostname);
  agent.record.set_address(spec.address);
  agent.record.set_cannot_resize_volumes(!spec.resizes_volumes);
  agent.record.clear_attributes();
  for (const auto& [name, value] : spec.attributes) {
    auto* attribute = agent.record.add_attributes();
    attribute->set_name(name);
    attribute->set_type(wire::Value::TEXT);
    attribute->mutable_text()->set_value(value);
  }
  agent.record.clear_domain();
  if (spec.zone.empty()) return;
  auto& domain = *agent.record.mutable_domain()->mutable_fault_domain();
  domain.mutable_region()->set_name(spec.region);
  domain.mutable_zone()->set_name(spec.zone);
}

}  // namespace

Resources without_reservations(const Resources& resources) {
  Resources flat;
  for (const auto& [key, item] : resources.items()) {
    ResourceItem plain = item;
    plain.kind.edit().clear_reservations();
    plain.kind.edit().mutable_disk()->clear_persistence();
    plain.kind.edit().mutable_disk()->clear_volume();
    if (!plain.kind->disk().has_source()) plain.kind.edit().clear_disk();
    flat.add(plain);
  }
  return flat;
}

Result<std::string> add_agent(World& world, const AgentSpec& spec, Time now) {
  ESAAS_TRY(const Resources wanted, capacity(spec));
  for (auto& [id, agent] : world.agents) {
    if (agent.record.name() != spec.name) continue;
    ESAAS_TRY(Resources total, resize(agent, wanted));
    rescind_offers(world, id);
    agent.total = std::move(total);
    describe(agent, spec);
    world.changed();
    std::string known = id;
    return_agent(world, known, now);
    world.allocate_by(now);
    return known;
  }
  std::string id = world.options.master_id + "-S" + std::to_string(world.agents_made++);
  Agent& agent = world.agents[id];
  agent.record.set_id(id);
  agent.total = wanted;
  describe(agent, spec);
  world.changed();
  world.allocate_by(now);
  return id;
}

}  // namespace esaas::embedded
