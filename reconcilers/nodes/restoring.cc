#include "reconcilers/nodes/restoring.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/state/kept.h"
#include "reconcilers/nodes/placement/placement.h"
#include "reconcilers/nodes/placement/usable_place.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/nodes/volumes/orphans.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/offers/disks.h"
#include "reconcilers/plan/offers/offer_rules.h"

namespace esaas::reconcile {
namespace {

using state::Node;

constexpr Duration kProxyWaits = std::chrono::minutes{1};

/// On any agent: the machine may have come back as another one.
std::optional<UsablePlace> find_volume(const View& view, const Draft& draft, const model::Kept& kept) {
  if (draft.is_ready(kept.name())) return UsablePlace{kept.name()};
  const OfferSet& offers = view.input().offers;
  for (std::size_t i = 0; i < offers.size(); ++i) {
    if (!draft.is_free(i)) continue;
    for (const ReservedPart& part : offers[i].reserved) {
      if (part.place == kept.name() && part.has_volume && !has_more_than_its_volume(part))
        return UsablePlace{kept.name(), &offers[i], &part, i};
    }
  }
  return std::nullopt;
}

void wait_for_volume(const View& view, Draft& draft, const Node& node, const model::Kept& kept) {
  // A node that stores nothing, such as a proxy, goes back only for its address.
  if (!state::may_hold_data(view.cluster(), kept.name()) &&
      draft.wait(Timer::KEPT_VOLUME, node.name()) >= kProxyWaits) {
    event::Event event;
    event.mutable_kept_volume_assigned()->set_node(node.name());
    return draft.act(action::kLeaveKeptVolume, std::move(event));
  }
  const std::string& cluster = view.cluster().name();
  draft.hold(rule::kWaitsForKeptVolume, node.name(),
             {"The node starts on its kept volume when " + kept.volume().hostname() +
                  " offers it with enough CPU and memory. To do without that data: esaas kept purge " + cluster + " " +
                  kept.name() + " --confirm " + cluster,
              {}},
             view.now() + std::chrono::seconds{30});
}

void leave_own_volume(const View& view, Draft& draft, const Node& node, const model::Kept& kept) {
  const bool must_stop = may_run(node) && !node.task().kill_intended() && !is_out_of_sight(node);
  // Asked first, or the hold would change with each offer of the volume.
  if (must_stop && !is_allowed(Before::kRejoin, view, draft, node)) return draft.check_soon();
  // It is not stopped for a volume that may never come.
  if (!node.task().kill_intended() && !find_volume(view, draft, kept)) return wait_for_volume(view, draft, node, kept);
  if (must_stop)
    return stop_nodes(view, draft, {&node}, {Before::kRejoin, "It is to start on volume " + kept.name() + "."});
  if (!is_stopped(node) || !is_reserved(node) || awaits_growth_answer(node)) return draft.check_soon();
  keep_place(draft, node, view.now() + view.settings().keep_for, false,
             "Node " + node.name() + " left it for volume " + kept.name() + ".");
}

bool has_port(const Offer& offer, std::uint32_t port) {
  return std::ranges::any_of(offer.ports, [&](const PortRange& one) { return one.begin <= port && port <= one.end; });
}

bool has_room_beside(const UsablePlace& own, const model::Resources& size) {
  return own.offer == nullptr || (own.offer->unreserved.cpus_milli >= size.cpus_milli() &&
                                  own.offer->unreserved.mem_mib >= size.mem_mib() && two_ports(*own.offer));
}

/// Clients know a proxy by its address and port.
model::Place place_as_before(const View& view, const UsablePlace& own, const model::Place& before,
                             const model::Resources& size) {
  if (own.offer == nullptr) {
    model::Place place = model::unscheduled_place(model::platform_of(before), size);
    place.set_address(before.address());
    return place;
  }
  model::Place place = place_on(view.cluster(), *own.offer, size, {.mib = own.part->volume_mib});
  if (has_port(*own.offer, before.http_port()) && has_port(*own.offer, before.transport_port())) {
    place.set_http_port(before.http_port());
    place.set_transport_port(before.transport_port());
  }
  return place;
}

std::optional<PlannedPlace> place_on_volume(const View& view, Draft& draft, const Node& node, const model::Kept& kept) {
  const auto own = find_volume(view, draft, kept);
  model::Resources size = size_on_kept_volume(view.cluster(), node);
  if (!own || !has_room_beside(*own, size)) {
    wait_for_volume(view, draft, node, kept);
    return std::nullopt;
  }
  const model::Place& before = kept.volume();
  const std::int64_t disk_mib = own->part == nullptr ? before.resources().disk_mib() : own->part->volume_mib;
  // A disk that was taken whole may be larger than its node asked for. Any other difference ends by a resize, later.
  if (before.disk_source().type() == kMountDisk ? disk_mib < size.disk_mib() : disk_mib != size.disk_mib())
    size.set_disk_mib(static_cast<std::uint32_t>(disk_mib));
  if (!equal(size, node.resources())) {
    event::Event event;
    event.mutable_node_resized()->set_node(node.name());
    *event.mutable_node_resized()->mutable_resources() = size;
    draft.act(action::kResizeNode, std::move(event));
    return std::nullopt;
  }
  model::Place place = place_as_before(view, *own, before, size);
  place.set_volume_id(kept.name());
  if (before.has_disk_source()) *place.mutable_disk_source() = before.disk_source();
  if (before.has_outdated()) *place.mutable_outdated() = before.outdated();
  own->use(draft);
  return PlannedPlace{&node, std::move(place), own->offer_id(), {figure("kept_volume", kept.name())}};
}

}  // namespace

bool swaps_its_volume(const Node& node) {
  return node.has_kept_volume() && has_place(node) && node.place().volume_id() != node.kept_volume();
}

std::vector<PlannedPlace> choose_kept_places(const View& view, Draft& draft) {
  std::vector<PlannedPlace> planned;
  if (!view.cluster().has_kept()) return planned;
  for (const Node& node : view.cluster().nodes()) {
    const model::Kept* kept = state::find_kept(view.cluster(), node.kept_volume());
    if (kept == nullptr || (node.removing() && !node.ever_joined())) continue;
    if (swaps_its_volume(node)) leave_own_volume(view, draft, node, *kept);
    if (has_place(node) || !may_be_placed(view, draft, node)) continue;
    if (auto place = place_on_volume(view, draft, node, *kept)) planned.push_back(std::move(*place));
  }
  return planned;
}

}  // namespace esaas::reconcile
