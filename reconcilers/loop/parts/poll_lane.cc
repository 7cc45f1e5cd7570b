#include "reconcilers/loop/parts/poll_lane.h"

namespace esaas::loop {

void PollLane::add(const std::string& tenant, std::string cluster) {
  Tenant& owner = tenants_[tenant];
  owner.waiting.push_back(std::move(cluster));
  if (owner.waiting.size() == 1) line_up(tenant, owner);
}

std::optional<std::string> PollLane::take() {
  if (turns_.empty() || turns_.begin()->first.first >= 2 * (sent_max_ - sent_.size())) return std::nullopt;
  const std::string name = turns_.begin()->second;
  Tenant& tenant = tenants_.at(name);
  std::string cluster = std::move(tenant.waiting.front());
  tenant.waiting.pop_front();
  if (sent_.emplace(cluster, name).second) ++tenant.sent;
  line_up(name, tenant);
  return cluster;
}

void PollLane::finish(const std::string& cluster) {
  const auto sent = sent_.extract(cluster);
  if (sent.empty()) return;
  const auto tenant = tenants_.find(sent.mapped());
  --tenant->second.sent;
  line_up(tenant->first, tenant->second);
  if (tenant->second.sent == 0 && tenant->second.waiting.empty()) tenants_.erase(tenant);
}

void PollLane::line_up(const std::string& name, Tenant& tenant) {
  turns_.erase(tenant.turn);
  tenant.turn = {tenant.sent, ++arrivals_};
  if (!tenant.waiting.empty()) turns_.emplace(tenant.turn, name);
}

}  // namespace esaas::loop
