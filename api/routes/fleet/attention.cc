#include "api/routes/fleet/attention.h"

#include <utility>

#include "api/routes/monitoring/alert_text.h"
#include "core/model/rule_names.h"

namespace esaas::api {

boost::json::object present(const reports::Attention& attention, const state::Cluster& cluster) {
  using enum reports::Attention::Kind;
  const std::string unassigned =
      " Unassigned shard copies: " + std::to_string(cluster.health().unassigned_shards()) + ".";
  switch (attention.kind) {
    case kRed: return {{"kind", "red"}, {"text", "Some data is unavailable." + unassigned}};
    case kNodeFails:
      return {{"kind", "node_fails"}, {"text", attention.node->name() + " failed: " + attention.node->failure().why()}};
    case kUnreachable: return {{"kind", "unreachable"}, {"text", "No node responds."}};
    case kNodeDown: return {{"kind", "node_down"}, {"text", "Node " + attention.node->name() + " is down."}};
    case kAlert: return {{"kind", "alert"}, {"text", alert_sentence(*attention.alert)}};
    case kScaling: return {{"kind", "scaling"}, {"text", attention.scaler->decision().why()}};
    case kBlocked:
      return {{"kind", "blocked"},
              {"text", attention.hold->why()},
              {"blocked_by", model::block_name(attention.hold->rule())}};
    case kYellow: return {{"kind", "yellow"}, {"text", "Some replicas are missing." + unassigned}};
  }
  std::unreachable();
}

}  // namespace esaas::api
