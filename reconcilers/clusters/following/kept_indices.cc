#include "reconcilers/clusters/following/kept_indices.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/state/kept.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/plan/steps/side_operation.h"

namespace esaas::reconcile {
namespace {

/// The state lists no more. The copier leaves the others alone all the same, and they are listed as room comes.
constexpr int kKeptMax = 1000;

const state::Operation* find_restore(const View& view) {
  const auto& operations = view.input().side_operations;
  const auto found =
      std::ranges::find_if(operations, [](const auto* one) { return one->request().has_restore_kept(); });
  return found == operations.end() ? nullptr : *found;
}

void reconcile_restore_of_index(const View& view, Draft& draft, const state::Operation& record,
                                const CopyResult* result) {
  SideOperation operation(view, draft, record);
  const std::string& name = record.request().restore_kept().name();
  const model::Kept* kept = state::find_kept(view.cluster(), name);
  if (kept == nullptr || kept->purge_seq() != 0) return operation.fail(name + " is no longer kept.");
  if (result == nullptr || !result->restored || result->restored_for != record.id()) return draft.check_soon();
  const std::string& source = view.cluster().following().source();
  if (!*result->restored) {
    return operation.fail("It stays kept, and is served again after `esaas cluster follower switch " +
                          view.cluster().name() + "`. " + result->restored->error().detail);
  }
  operation.note(action::kEndKeeping, kept_ended(name, "It is restored to " + source + "."));
  if (name.starts_with(".ds-"))
    return operation.succeed("The documents of " + name + " are in its data stream on " + source + " now.");
  operation.succeed("Index " + name + " is in " + source + " now, and is copied like any other.");
}

}  // namespace

void reconcile_kept_indices(const View& view, Draft& draft, const CopyResult* result) {
  const state::Cluster& cluster = view.cluster();
  if (const state::Operation* restore = find_restore(view)) reconcile_restore_of_index(view, draft, *restore, result);
  if (result == nullptr) return;
  for (const model::Kept& kept : cluster.kept().items()) {
    if (!kept.has_volume() && std::ranges::contains(result->kept_gone, kept.index_uuid()))
      draft.act(action::kEndKeeping, kept_ended(kept.name(), "It is deleted."));
  }
  int room = kKeptMax - cluster.kept().items_size();
  for (const model::Kept& found : result->to_keep) {
    if (room <= 0) return;
    if (state::find_kept(cluster, found.name()) != nullptr) continue;
    event::Event event;
    *event.mutable_kept_began()->mutable_kept() = found;
    draft.act(action::kKeepIndex, std::move(event));
    --room;
  }
}

void add_kept_indices(const View& view, CopyOrder& order) {
  for (const model::Kept& kept : view.cluster().kept().items()) {
    if (!kept.has_volume()) order.kept.push_back(kept);
  }
  if (const state::Operation* restore = find_restore(view)) {
    order.restore = restore->request().restore_kept().name();
    order.restore_for = restore->id();
  }
}

}  // namespace esaas::reconcile
