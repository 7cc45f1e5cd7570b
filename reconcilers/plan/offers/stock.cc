#include "reconcilers/plan/offers/stock.h"

#include <algorithm>

#include "core/model/resources.h"

namespace esaas::reconcile {

void add_free(Offer& agent, const Quantities& amounts, const model::DiskSource* source) {
  add(agent.unreserved, {amounts.cpus_milli, amounts.mem_mib, source == nullptr ? amounts.disk_mib : 0});
  if (source == nullptr) return;
  const auto is_same = [&](const OfferedDisk& disk) { return model::equal(disk.source, *source); };
  auto disk = std::ranges::find_if(agent.disks, is_same);
  if (disk == agent.disks.end()) disk = agent.disks.insert(disk, {*source, 0});
  disk->mib += amounts.disk_mib;
}

void add_free(Offer& agent, const Offer& other, int sign) {
  const Quantities& free = other.unreserved;
  add_free(agent, {sign * free.cpus_milli, sign * free.mem_mib, sign * free.disk_mib}, nullptr);
  for (const OfferedDisk& disk : other.disks) add_free(agent, {.disk_mib = sign * disk.mib}, &disk.source);
  if (sign > 0) agent.ports.insert(agent.ports.end(), other.ports.begin(), other.ports.end());
}

Quantities free_of(const Offer& agent) {
  // An agent that came back smaller may have less than our places there.
  const auto known = [](std::int64_t amount) { return std::max<std::int64_t>(amount, 0); };
  Quantities free{known(agent.unreserved.cpus_milli), known(agent.unreserved.mem_mib),
                  known(agent.unreserved.disk_mib)};
  for (const OfferedDisk& disk : agent.disks) free.disk_mib += known(disk.mib);
  return free;
}

}  // namespace esaas::reconcile
