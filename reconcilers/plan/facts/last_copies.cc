#include "reconcilers/plan/facts/last_copies.h"

#include <map>

#include "reconcilers/plan/facts/shard_findings.h"

namespace esaas::reconcile {
namespace {

struct Holders {
  std::optional<std::string_view> first;  ///< of a copy that is in sync
  bool has_another = false;
  bool lacks_a_copy = false;
};

std::map<std::string_view, LastCopies> last_copies_by_node(const Observation& seen) {
  std::map<ShardKey, Holders> shards;
  for (const ShardCopy& copy : seen.shards) {
    Holders& holders = shards[key_of(copy)];
    if (!is_in_sync(copy)) {
      holders.lacks_a_copy = true;
    } else if (!holders.first) {
      holders.first = copy.node;
    } else if (*holders.first != copy.node) {
      holders.has_another = true;
    }
  }
  std::map<std::string_view, LastCopies> by_node;
  for (const auto& [key, holders] : shards) {
    if (!holders.first || holders.has_another) continue;
    LastCopies& last = by_node[*holders.first];
    if (!last.any) last.any = key;
    if (!last.lacking_replicas && holders.lacks_a_copy) last.lacking_replicas = key;
  }
  return by_node;
}

}  // namespace

LastCopies last_copies_on(const View& view, const state::Node& node) {
  if (view.fresh() == nullptr) return {};
  const auto& by_node = once(findings_of(view).last_copies, [&] { return last_copies_by_node(*view.fresh()); });
  const auto found = by_node.find(node.name());
  return found == by_node.end() ? LastCopies{} : found->second;
}

}  // namespace esaas::reconcile
