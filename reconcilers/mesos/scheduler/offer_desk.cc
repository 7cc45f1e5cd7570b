#include "reconcilers/mesos/scheduler/offer_desk.h"

#include <algorithm>
#include <utility>

#include "core/model/ids.h"
#include "reconcilers/mesos/protocol/calls.h"
#include "reconcilers/mesos/scheduler/static_reservations.h"
#include "reconcilers/reconcile.h"

namespace esaas::mesos {
namespace {

constexpr Duration kShownToAllEvery = std::chrono::minutes{1};

calls::Refusal seconds(Duration duration) { return std::chrono::duration_cast<calls::Refusal>(duration); }

/// Changes whenever a cluster that waits for offers waits for something else (FNV-1a over what its nodes are up to).
std::uint64_t want_signature(const state::Cluster& cluster) {
  std::uint64_t hash = 14695981039346656037U;
  const auto mix = [&hash](std::uint64_t value) { hash = (hash ^ value) * 1099511628211U; };
  for (const state::Node& node : cluster.nodes()) {
    mix(node.added_seq());
    mix(static_cast<std::uint64_t>(node.place_status()));
    mix(static_cast<std::uint64_t>(node.task().state()));
    mix(node.attempt());
    mix(node.removing() ? 1 : 0);
    mix(static_cast<std::uint64_t>(node.growth().status()));
  }
  return hash;
}

/// Of each resource, what the offer with most of it has.
reconcile::Quantities most_of(const reconcile::OfferSet& offers) {
  reconcile::Quantities most;
  for (std::size_t i = 0; i < offers.size(); ++i) {
    if (offers.is_taken(i)) continue;
    most.cpus_milli = std::max(most.cpus_milli, offers[i].unreserved.cpus_milli);
    most.mem_mib = std::max(most.mem_mib, offers[i].unreserved.mem_mib);
  }
  return most;
}

bool may_serve(const reconcile::Quantities& most, const state::Cluster& cluster) {
  const auto least = reconcile::least_room_wanted(cluster);
  return !least || (least->cpus_milli <= most.cpus_milli && least->mem_mib <= most.mem_mib);
}

/// To the next multiple of `period`: what was declined at different moments is offered again at one, so that a node
/// that waits is shown all agents at once, and its hold tells of all of them.
Duration until_next_round(Time now, Duration period) { return period - now.time_since_epoch() % period; }

}  // namespace

std::vector<std::string> OfferDesk::roles() const {
  std::vector<std::string> names;
  for (const auto& tenant : journal_.state().head.tenants()) {
    for (std::string& role : roles_with(model::role_of_tenant(tenant.name()))) names.push_back(std::move(role));
  }
  return names;
}

std::vector<std::string> OfferDesk::roles_with(const std::string& role) const {
  if (!static_roles_.contains(role)) return {role};
  return {role, refining_role(role)};
}

std::vector<std::string> OfferDesk::roles_in_force() const {
  std::vector<std::string> names = roles();
  std::erase_if(names, [this](const std::string& role) { return refused_.contains(role); });
  return names;
}

std::string_view OfferDesk::refusal_of(const std::string& role) const {
  const auto refused = refused_.find(role);
  return refused == refused_.end() ? std::string_view{} : std::string_view(refused->second);
}

/// A role that is new to the framework begins unsuppressed.
void OfferDesk::take_roles(Time now) {
  const std::vector<std::string> all = roles();
  link_.set_roles(all);
  const std::set<std::string_view> known(all.begin(), all.end());
  std::erase_if(subscribed_, [&](const auto& item) { return !known.contains(item.first); });
  if (!subscription_.connected) return;
  for (const std::string& role : all) {
    if (!subscribed_.contains(role)) note_revived(role, now);
  }
}

/// What a call says of a role that the framework does not have, the master drops, and all else that it says with it.
void OfferDesk::refuse(std::map<std::string, std::string, std::less<>> why_by_role, Time now) {
  std::swap(refused_, why_by_role);
  for (const auto& [role, why] : refused_) subscribed_.erase(role);
  for (const std::string& role : roles_in_force()) {
    if (subscription_.connected && why_by_role.contains(role)) note_revived(role, now);
  }
  for (const auto& [name, cluster] : journal_.state().clusters) {
    const std::string role = model::role_of_tenant(cluster.tenant());
    if (refused_.contains(role) || why_by_role.contains(role)) context_.schedule.mark_dirty(name);
  }
}

void OfferDesk::note_static_reservations(const google::protobuf::RepeatedPtrField<wire::Resource>& resources,
                                         Time now) {
  for (const auto& resource : resources) {
    if (is_static(resource)) note_static_role(resource.reservations(0).role(), now);
  }
}

void OfferDesk::note_static_role(const std::string& role, Time now) {
  if (static_roles_.contains(role) || journal_.state().find_tenant(model::tenant_of_role(role)) == nullptr) return;
  static_roles_.insert(role);
  take_roles(now);
}

void OfferDesk::subscribed() {
  offers_.clear();
  subscribed_.clear();
}

/// Filters do not survive a disconnection for certain, and orphans are seen only in offers: asks for all once.
void OfferDesk::revive_all(Time now) {
  const auto all = roles_in_force();
  if (!all.empty()) link_.send(calls::revive(all));
  for (const std::string& role : all) note_revived(role, now);
}

void OfferDesk::note_revived(const std::string& role, Time now) {
  subscribed_[role] = {.revived = true, .since = now};
  restless_.insert(role);
}

/// Who waits for more room than any offer has need not look at them each time: of a full installation all would. Their
/// holds tell what is lacking, and are brought up to date now and then.
void OfferDesk::show(Time now) {
  std::vector<std::string_view> names;
  for (const auto& [role, clusters] : wanting_) names.insert(names.end(), clusters.begin(), clusters.end());
  reconcile::settle_claims(claims_, journal_.state(), names, rooms_, now);
  const bool is_for_all = now >= shown_at_ + kShownToAllEvery;
  if (is_for_all) shown_at_ = now;
  for (const auto& [role, clusters] : wanting_) {
    const reconcile::Quantities most = most_of(offers_.of_role(role));
    for (const std::string& name : clusters) {
      const state::Cluster* cluster = journal_.state().find_cluster(name);
      if (is_for_all || cluster == nullptr || !informed_.contains(name) || may_serve(most, *cluster)) {
        context_.schedule.mark_dirty(name);
      }
    }
  }
}

void OfferDesk::note_want(const std::string& name, const std::string& role, const reconcile::OfferSet& seen, Time now) {
  const state::Cluster* cluster = journal_.state().find_cluster(name);
  auto& clusters = wanting_[role];
  if (cluster == nullptr || !reconcile::wants_offers(*cluster, now)) {
    clusters.erase(name);
    last_want_.erase(name);
    informed_.erase(name);
  } else {
    clusters.insert(name);
    for (std::string& each : roles_with(role)) restless_.insert(std::move(each));
    // Anything new about a cluster that waits may be served by offers that were declined before.
    const std::uint64_t signature = want_signature(*cluster);
    const auto [known, is_new] = last_want_.try_emplace(name, signature);
    if (is_new || known->second != signature) {
      for (std::string& each : roles_with(role)) revive_due_.insert(std::move(each));
      informed_.erase(name);
    }
    known->second = signature;
  }
  if (seen.on_hand() > 0) informed_.insert(name);
}

void OfferDesk::seek(const std::string& role) {
  for (const std::string& each : roles_with(role)) {
    orphaned_.insert(each);
    restless_.insert(each);
  }
}

bool OfferDesk::is_wanted(const std::string& role) const {
  const auto wanting = wanting_.find(std::string(tenant_role(role)));
  return wanting != wanting_.end() && !wanting->second.empty();
}

void OfferDesk::settle(Time now) {
  if (!subscription_.connected) return;
  std::map<bool, std::vector<std::string>> declined;  // by whether the role waits for something
  for (const std::string& role : offers_.roles()) {
    auto& ids = declined[is_wanted(role)];
    const reconcile::OfferSet& offers = offers_.of_role(role);
    for (std::size_t i = 0; i < offers.size(); ++i) {
      if (!offers.is_taken(i)) ids.push_back(offers[i].id);
    }
  }
  offers_.clear();
  for (const auto& [waits, ids] : declined) {
    const Duration filter = waits ? until_next_round(now, options_.decline_waiting) : options_.decline_idle;
    link_.send(calls::decline(ids, seconds(filter)));
  }
  settle_roles(now);
}

void OfferDesk::settle_roles(Time now) {
  std::erase_if(restless_, [&](const std::string& name) { return !settle_role(name, now); });
}

bool OfferDesk::settle_role(const std::string& name, Time now) {
  const auto found = subscribed_.find(name);
  if (found == subscribed_.end()) return false;  // not subscribed with this role yet
  Role& role = found->second;
  const bool wants = is_wanted(name);
  const bool is_orphaned = orphaned_.contains(name);
  if (!wants && !is_orphaned && role.revived && now - role.since >= options_.suppress_after) {
    link_.send(calls::suppress({name}));
    role.revived = false;
  }
  const bool due = is_orphaned || (wants && (!role.revived || revive_due_.contains(name)));
  if (due && now - role.since >= options_.revive_interval) {
    link_.send(calls::revive({name}));
    role = {.revived = true, .since = now};
    revive_due_.erase(name);
    orphaned_.erase(name);
  }
  return role.revived || due;
}

std::optional<Time> OfferDesk::next() const {
  std::optional<Time> next;
  if (!subscription_.connected) return next;
  for (const std::string& name : restless_) {
    const auto found = subscribed_.find(name);
    if (found == subscribed_.end()) continue;
    const Role& role = found->second;
    const bool wants = is_wanted(name);
    if (orphaned_.contains(name) || (wants && (!role.revived || revive_due_.contains(name)))) {
      next = earliest({next, role.since + options_.revive_interval});
    } else if (!wants && role.revived) {
      next = earliest({next, role.since + options_.suppress_after});
    }
  }
  return next;
}

void OfferDesk::forget(const std::string& cluster) {
  last_want_.erase(cluster);
  informed_.erase(cluster);
  for (auto& [role, clusters] : wanting_) clusters.erase(cluster);
}

}  // namespace esaas::mesos
