#include "reconcilers/runtime/gateway/table.h"

#include <boost/json/serialize.hpp>

#include "core/base/hash.h"
#include "core/state/addresses.h"
#include "core/state/security.h"
#include "reconcilers/runtime/gateway/secret.h"

namespace esaas::gateway {
namespace {

/// Files and certificates change without an event.
constexpr std::chrono::seconds kRemadeEvery{5};
/// However large the fleet, making the table takes a tenth of one thread at most.
constexpr int kRestAfterMaking = 10;
constexpr Duration kMissedAfter = std::chrono::minutes{2};

std::string version_of(const Table::Edition& edition) {
  std::string text;
  for (const auto& [port, route] : edition.routes.by_port) text += boost::json::serialize(route);
  for (const auto& [pem, names] : edition.certificates) {
    text += pem;
    for (const std::string& name : names) text += name + ",";
  }
  return to_hex(to_bytes(blake2b_256(text)).substr(0, 16));
}

}  // namespace

Result<std::string> Table::refresh(Time now) {
  ESAAS_TRY(const store::ClusterSecret secret, find_secret(secrets_));
  certificates_.refresh({secret.authority, secret.authority_key}, now);
  const std::lock_guard lock(status_mutex_);
  problems_ = certificates_.problems();
  return secret.password;
}

Result<std::shared_ptr<const Table::Edition>> Table::read(const loop::Front& front, Time now) {
  const std::lock_guard lock(mutex_);
  const auto began = std::chrono::steady_clock::now();
  const bool is_old = began > made_at_ + kRemadeEvery;
  const bool is_due =
      (is_old || seq_ != front.status().durable_seq) && began > made_at_ + making_took_ * kRestAfterMaking;
  if (edition_ != nullptr && !is_due) return edition_;
  ESAAS_TRY(const std::string key, refresh(now));
  const loop::FleetView fleet = front.fleet();
  std::map<std::string, std::string> authorities;
  Result<void> read;
  const auto authorities_of = [&](const state::Cluster& cluster) -> std::string {
    const std::string keys = state::keys_of(cluster);
    // Lost keys are made anew under their old name, and the proxies restart then.
    std::string id = keys;
    for (const state::Node* proxy : state::current_proxies(cluster)) id += " " + proxy->task().task_id();
    id += " " + std::to_string(cluster.servers_seq());
    if (const auto known = authorities_.find(id); known != authorities_.end()) return authorities[id] = known->second;
    const auto trusted = store::trusted_authorities(secrets_, keys);
    if (trusted) return authorities[id] = *trusted;
    if (trusted.error().code != ErrorCode::kNotFound) read = std::unexpected(trusted.error());
    return "";
  };
  Edition edition{
      .version = {}, .routes = routes_of(fleet.clusters, gateways_, key, authorities_of), .certificates = {}};
  // The gateways keep what they have, which is better than a table without these addresses.
  ESAAS_CHECK(read);
  edition.certificates = certificates_.serving(edition.routes.tls_names, now);
  edition.version = version_of(edition);
  edition_ = std::make_shared<const Edition>(std::move(edition));
  authorities_ = std::move(authorities);
  seq_ = fleet.seq;
  made_at_ = std::chrono::steady_clock::now();
  making_took_ = made_at_ - began;
  return edition_;
}

void Table::note_served(Time now) {
  const std::lock_guard lock(status_mutex_);
  served_at_ = now;
  was_served_ = true;
}

bool Table::is_served(Time now) const {
  const std::lock_guard lock(status_mutex_);
  return was_served_ && now < served_at_ + kMissedAfter;
}

Result<std::string> Table::authority_for(const std::string& host, Time now) {
  const std::lock_guard lock(mutex_);
  ESAAS_CHECK(refresh(now));
  return certificates_.authority_for(host);
}

void Table::add_findings(Time now, bool is_leader, std::vector<reports::Finding>& findings) const {
  const std::lock_guard lock(status_mutex_);
  for (const std::string& problem : problems_)
    findings.push_back({"gateway_certificates", "", problem, "Replace the file. No restart is needed."});
  if (!is_leader || now < served_at_ + kMissedAfter) return;
  findings.push_back({"gateways", "", "No gateway is up to date, so the addresses of clusters may lead nowhere.",
                      "Check that `esaas gateway` runs on the gateways' machines, and read its messages."});
}

}  // namespace esaas::gateway
