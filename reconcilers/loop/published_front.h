#pragma once
// PublishedFront: the half of a Front that is answered from a PublishedState, the same for a leader and a standby.

#include "reconcilers/loop/front.h"
#include "reconcilers/loop/published_state.h"

namespace esaas::loop {

class PublishedFront : public Front {
 public:
  [[nodiscard]] std::shared_ptr<const state::Cluster> cluster(std::string_view name) const final {
    return published().cluster(name);
  }
  [[nodiscard]] FleetView fleet() const final { return published().fleet(); }
  [[nodiscard]] Picture picture() const final { return published().picture(); }
  [[nodiscard]] FleetView fleet_of(std::string_view tenant) const final {
    return tenant.empty() ? fleet() : published().fleet_of(tenant);
  }
  [[nodiscard]] FleetView clusters_in(const ClusterRange& range) const final { return published().clusters_in(range); }
  [[nodiscard]] Picture picture_of_operations() const final { return published().picture_of_operations(); }
  [[nodiscard]] std::shared_ptr<const state::Fleet> head() const final { return published().head(); }
  [[nodiscard]] std::shared_ptr<const state::Operation> operation(std::string_view id) const final {
    return published().operation(id);
  }
  [[nodiscard]] std::vector<std::shared_ptr<const state::Operation>> operations() const final {
    return published().operations();
  }
  [[nodiscard]] std::vector<std::string> tenants() const final { return published().tenants(); }
  [[nodiscard]] std::shared_ptr<const state::Tenant> tenant(std::string_view name) const final {
    return published().tenant(name);
  }
  [[nodiscard]] std::optional<TokenView> token(std::string_view hash) const final { return published().token(hash); }
  [[nodiscard]] std::vector<std::shared_ptr<const state::Token>> tokens() const final { return published().tokens(); }

 private:
  [[nodiscard]] virtual const PublishedState& published() const = 0;
};

}  // namespace esaas::loop
