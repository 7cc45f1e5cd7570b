#include "core/commands/resource.h"

#include <algorithm>

#include "core/base/hash.h"
#include "core/commands/accounts.h"
#include "core/state/people.h"

namespace esaas::command {
namespace {

/// The item with that name, or an empty one.
template <typename Item>
const Item& item_named(const google::protobuf::RepeatedPtrField<Item>& items, const std::string& name,
                       auto name_of_item) {
  const auto found = std::ranges::find(items, name, name_of_item);
  return found == items.end() ? Item::default_instance() : *found;
}

std::string bytes_of(const Resource& resource, const state::Fleet& head, const state::Cluster& cluster) {
  using Kind = Resource::Kind;
  const state::Tenant& tenant = item_named(head.tenants(), resource.name, &state::Tenant::name);
  switch (resource.kind) {
    case Kind::kSeller: return head.seller().SerializeAsString();
    case Kind::kPerson: {
      const state::Person* person = state::find_person(head, normal_user_name(resource.name));
      return person == nullptr ? "" : person->account().SerializeAsString();
    }
    case Kind::kSink: {
      const auto sink_name = [](const state::SinkState& one) { return one.sink().name(); };
      return std::to_string(item_named(head.sinks(), resource.name, sink_name).configured_seq());
    }
    case Kind::kToken:
    case Kind::kFreeze: return resource.name;  // they never change
    case Kind::kSilence: {
      const state::Monitoring& monitoring = resource.cluster.empty() ? head.monitoring() : cluster.monitoring();
      return item_named(monitoring.silences(), resource.name, &model::Silence::alert).SerializeAsString();
    }
    case Kind::kClusterWindows: return cluster.calendar().windows().SerializeAsString();
    case Kind::kTenant: return std::to_string(tenant.created_seq());
    case Kind::kQuota:
      return (tenant.has_quota_intended() ? tenant.quota_intended() : tenant.quota()).SerializeAsString();
    case Kind::kPolicies: return tenant.policies().SerializeAsString();
    case Kind::kRetention: return std::to_string(tenant.keep_deleted_s());
    case Kind::kWindows: return tenant.calendar().windows().SerializeAsString();
    case Kind::kBudget: return tenant.budget().SerializeAsString();
    case Kind::kBillingTerms: return tenant.billing_terms().SerializeAsString();
  }
  return {};
}

}  // namespace

std::uint64_t tag_of(const Resource& resource, const state::Fleet& head, const state::Cluster* cluster) {
  const Hash hash =
      blake2b_256(bytes_of(resource, head, cluster != nullptr ? *cluster : state::Cluster::default_instance()));
  std::uint64_t tag = 0;
  for (std::size_t at = 0; at < sizeof tag; ++at) tag = tag << 8U | hash[at];
  return tag;
}

Result<void> check_precondition(const state::FleetState& state, const Precondition& precondition) {
  const state::Cluster* cluster = state.find_cluster(precondition.resource.cluster);
  if (precondition.tag == tag_of(precondition.resource, state.head, cluster)) return {};
  // Clients may send the cluster's revision with every change below its path.
  if (cluster != nullptr && precondition.tag == cluster->revision()) return {};
  return fail(ErrorCode::kConflict, "it has changed since this ETag was read", "If-Match", "revision_matches");
}

}  // namespace esaas::command
