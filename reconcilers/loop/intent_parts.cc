#include "reconcilers/loop/intent_parts.h"

#include "core/events/event.pb.h"

namespace esaas::loop {

const std::string* offer_id_of(const event::Event& intent) {
  if (intent.has_place_intended()) return &intent.place_intended().offer_id();
  if (intent.has_task_launch_intended()) return &intent.task_launch_intended().offer_id();
  if (intent.has_rehearsal_intended()) return &intent.rehearsal_intended().launch().offer_id();
  if (intent.has_place_release_intended()) return &intent.place_release_intended().offer_id();
  if (intent.has_place_growth_intended()) return &intent.place_growth_intended().offer_id();
  if (intent.has_volume_growth_intended()) return &intent.volume_growth_intended().offer_id();
  if (intent.has_place_growth_release_intended()) return &intent.place_growth_release_intended().offer_id();
  return nullptr;
}

std::string_view node_of_intent(const event::Event& intent) {
  switch (intent.payload_case()) {
    case event::Event::kPlaceIntended: return intent.place_intended().node();
    case event::Event::kTaskLaunchIntended: return intent.task_launch_intended().node();
    case event::Event::kTaskKillIntended: return intent.task_kill_intended().node();
    case event::Event::kRehearsalIntended: return intent.rehearsal_intended().node();
    case event::Event::kPlaceReleaseIntended: return intent.place_release_intended().node();
    case event::Event::kPlaceGrowthIntended: return intent.place_growth_intended().node();
    case event::Event::kVolumeGrowthIntended: return intent.volume_growth_intended().node();
    case event::Event::kPlaceGrowthReleaseIntended: return intent.place_growth_release_intended().node();
    default: return {};
  }
}

}  // namespace esaas::loop
