#include "reconcilers/mesos/scheduler/quotas.h"

#include <utility>

#include "core/events/event.pb.h"
#include "core/model/ids.h"

namespace esaas::mesos {
namespace {

using GetQuota = wire::master::Response::GetQuota;

wire::quota::QuotaConfig held_for(const GetQuota& quotas, const std::string& role) {
  for (const auto& config : quotas.status().configs()) {
    if (config.role() == role) return config;
  }
  return {};
}

}  // namespace

void Quotas::settle(Time now) {
  if (!subscription_.connected || !context_.conditions.stopped_reason.empty()) return;
  for (const state::Tenant& tenant : journal_.state().head.tenants()) {
    QuotaWork::Attempt* attempt = work_.wanted(tenant, journal_.durable_seq());
    if (attempt == nullptr || attempt->under_way || now < attempt->not_before) continue;
    attempt->under_way = true;
    work_.touched.insert(tenant.name());
    const model::Quota& quota = tenant.has_quota_intended() ? tenant.quota_intended() : tenant.quota();
    link_.update_quota(tenant.name(), attempt->seq, to_config(tenant.name(), quota));
  }
  const bool is_due = work_.compare_due && now >= *work_.compare_due && !journal_.state().head.tenants().empty();
  if (work_.comparing || !is_due) return;
  work_.comparing = true;
  work_.touched.clear();
  link_.ask_quotas();
}

std::optional<Time> Quotas::next() const {
  return subscription_.connected ? work_.next(journal_.state()) : std::nullopt;
}

void Quotas::answered(const std::string& tenant_name, std::uint64_t seq, const Result<void>& outcome, Time now) {
  work_.touched.insert(tenant_name);
  const auto found = work_.attempts.find(tenant_name);
  if (found == work_.attempts.end() || found->second.seq != seq) return;  // a newer one took its place
  if (!outcome && !is_refusal(outcome.error())) {
    QuotaWork::Attempt& attempt = found->second;
    attempt.under_way = false;
    attempt.not_before = now + QuotaWork::pause_after(++attempt.failures);
    context_.ports.note("quota_not_sent", {{"tenant", tenant_name}, {"why", outcome.error().detail}});
    return;
  }
  work_.attempts.erase(found);
  work_.missing.erase(tenant_name);
  const state::Tenant* tenant = journal_.state().find_tenant(tenant_name);
  if (tenant == nullptr || tenant->quota_seq() != seq) return;
  const bool intended = tenant->has_quota_intended();
  event::Event event;
  if (outcome) {
    // Only sent again; that ours is in force is news where somebody else's was.
    if (!intended && !tenant->has_quota_found()) return;
    event.mutable_tenant_quota_applied()->set_name(tenant_name);
    *event.mutable_tenant_quota_applied()->mutable_quota() = intended ? tenant->quota_intended() : tenant->quota();
  } else {
    if (!intended && tenant->quota_refused() == outcome.error().detail) return;  // no news
    auto& refused = *event.mutable_tenant_quota_refused();
    refused.set_name(tenant_name);
    *refused.mutable_quota() = intended ? tenant->quota_intended() : tenant->quota();
    refused.set_why(outcome.error().detail);
  }
  event.set_tenant(tenant_name);
  event.set_cause_seq(seq);
  journal_.append_fleet(std::move(event), event::ACTOR_KIND_MESOS, now);
}

void Quotas::told(const Result<GetQuota>& quotas, Time now) {
  work_.comparing = false;
  if (!quotas) {
    context_.ports.note("quotas_not_compared", {{"why", quotas.error().detail}});
    if (subscription_.connected) work_.compare_due = now + QuotaWork::pause_after(++work_.compare_failures);
    return;
  }
  work_.compare_failures = 0;
  if (subscription_.connected) work_.compare_due = now + options_.ledger_period;
  std::vector<event::Event> findings;
  for (const state::Tenant& tenant : journal_.state().head.tenants()) {
    const bool is_changing =
        tenant.has_quota_intended() || work_.attempts.contains(tenant.name()) || work_.touched.contains(tenant.name());
    if (!is_changing) compare(tenant, *quotas, findings);
  }
  for (event::Event& finding : findings) journal_.append_fleet(std::move(finding), event::ACTOR_KIND_MESOS, now);
}

/// What the master holds for a tenant against what it last took from us. Ours is sent again; a tenant of whose quota
/// the log knows nothing is only reported, for nobody has asked us for one.
void Quotas::compare(const state::Tenant& tenant, const GetQuota& quotas, std::vector<event::Event>& findings) {
  const auto ours = to_config(tenant.name(), tenant.quota());
  const auto theirs = held_for(quotas, ours.role());
  const bool is_same = is_same_quota(ours, theirs);
  const model::Quota expected = to_quota(ours);
  const model::Quota found = is_same ? expected : to_quota(theirs);
  const auto bytes = [](const model::Quota& quota) { return quota.SerializeAsString(); };
  // What differs in a resource, or by a fraction, that the model has no word for is sent again without an event.
  const bool is_told = is_same || bytes(found) == bytes(expected)
                           ? !tenant.has_quota_found()
                           : tenant.has_quota_found() && bytes(tenant.quota_found()) == bytes(found);
  if (!is_told) {
    event::Event event;
    auto& payload = *event.mutable_tenant_quota_found();
    payload.set_name(tenant.name());
    *payload.mutable_expected() = expected;
    *payload.mutable_found() = found;
    event.set_tenant(tenant.name());
    event.set_cause_seq(tenant.quota_seq());
    findings.push_back(std::move(event));
  }
  if (is_same || !tenant.has_quota()) return;
  context_.ports.note("quota_differs", {{"tenant", tenant.name()}});
  work_.missing.insert(tenant.name());
}

}  // namespace esaas::mesos
