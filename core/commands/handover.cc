#include "core/commands/handover.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/commands/companions.h"
#include "core/commands/surroundings.h"
#include "core/events/event.pb.h"
#include "core/model/companion_kind.h"
#include "core/state/following.h"

namespace esaas::command {
namespace {

/// A new companion would get today's defaults for the parameters that its kind has gained.
model::SetCompanion unchanged_request(const model::NodeGroup& group, const model::CompanionKind& kind) {
  model::SetCompanion request = companion_request(group);
  for (const model::CompanionParameter& known : kind.parameters) {
    if (!known.former_value || std::ranges::count(request.parameters(), known.name, &model::Label::key) != 0) continue;
    model::Label& label = *request.add_parameters();
    label.set_key(known.name);
    label.set_value(*known.former_value);
  }
  return request;
}

}  // namespace

Events with_handover(const state::FleetState& state, const SubmitOperation& release, Context context, Events events) {
  const state::Cluster& released = *state.find_cluster(release.cluster);
  const state::Cluster* heir = state::source_of(state, released);
  if (heir == nullptr || !released.queued_operations().empty()) return events;
  state::FleetState part = surroundings_of(state, released.name());
  fold(std::exchange(events, {}), part, context, events);
  for (const model::NodeGroup& group : released.spec().node_groups()) {
    const model::CompanionKind* kind = model::find_companion_kind(context.companions, group.companion().kind());
    if (group.count() == 0 || kind == nullptr || !kind->consumes_kafka || !kind->folder_root.empty() ||
        installed_companion(*heir, group.name()))
      continue;
    SubmitOperation remove = release;
    remove.if_match.reset();
    remove.reason = fmt::format("It goes with the data from {} to {}.", released.name(), heir->name());
    SubmitOperation set = remove;
    set.cluster = heir->name();
    *set.request.mutable_set_companion() = unchanged_request(group, *kind);
    remove.request.mutable_remove_companion()->set_name(group.name());
    Result<Events> added = decide(part, set, context);
    if (!added || !decide(part, remove, context)) continue;
    fold(std::move(*added), part, context, events);
    fold(decide(part, remove, context).value_or(Events()), part, context, events);
  }
  return events;
}

}  // namespace esaas::command
