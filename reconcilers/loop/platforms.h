#pragma once
// Platforms: all platforms of an installation as the controller's one Platform (decision 0057). It gives each intent to
// the platform that its place or task is on, and shows a cluster that is on several what all of them have for it.

#include <map>
#include <memory>
#include <string>

#include "reconcilers/loop/platform.h"

namespace esaas::loop {

using PlatformMakers = std::map<std::string, MakePlatform, std::less<>>;  ///< by name; Mesos is model::kMesos

class Platforms final : public Platform {
 public:
  Platforms(PlatformContext context, const PlatformMakers& makers);

  /// Null: it is not configured.
  [[nodiscard]] Platform* find(std::string_view name) const;

  void begin(Time away_since, Time now) override;
  void connect() override;
  void before_plans(Time now) override;
  void after_plans(Time now) override;
  [[nodiscard]] std::optional<Time> next() const override;
  [[nodiscard]] Capacity capacity_for(const state::Cluster& cluster) const override;
  [[nodiscard]] const reconcile::OfferSet* offers_for(const state::Cluster& cluster) const override;
  void add_readiness(const state::Cluster& cluster, reconcile::Readiness& ready) const override;
  Effect prepare(const std::string& cluster, const std::vector<event::Event>& intents) override;
  void planned(const std::string& cluster, const reconcile::OfferSet& seen, Time now) override;
  void forget(const std::string& cluster) override;
  void tenants_changed(Time now) override;
  [[nodiscard]] Result<void> check(const command::Command& command,
                                   const std::vector<event::Event>& events) const override;
  /// Of those that answer; an error only if none does.
  void compare(std::function<void(Result<reconcile::Ledger>)> answer, Time now) override;
  void vet(const state::Cluster& cluster, std::function<void(Refusals)> answer) override;
  /// Connected is what Mesos is, so that a Kubernetes that is away takes nothing from it. Without Mesos: any.
  [[nodiscard]] PlatformStatus status() const override;

 private:
  /// Null: it is on several, or on one that is not configured.
  [[nodiscard]] Platform* sole_platform_of(const state::Cluster& cluster) const;
  void apply_quotas(Time now);

  const PlatformContext context_;
  std::map<std::string, std::unique_ptr<Platform>, std::less<>> all_;
  Platform* mesos_ = nullptr;
  // What is put together from several platforms, for as long as it is borrowed.
  mutable std::map<std::string, std::vector<reconcile::LedgerLine>, std::less<>> lines_;  // by cluster
  mutable reconcile::Ledger sums_;
  mutable std::vector<Time> summed_at_;  // of each platform's ledger
};

}  // namespace esaas::loop
