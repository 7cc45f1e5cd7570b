#include "reconcilers/loop/admission.h"

#include <string>

#include "core/events/event.pb.h"
#include "core/events/event_kind.h"
#include "core/gate/gate.h"
#include "store/log/record_codec.h"

namespace esaas::loop {
namespace {

/// The rest is for the envelope, and for text that grows when it is made valid UTF-8.
constexpr std::size_t kEventBytesMax = store::kRecordBytesMax / 2;

}  // namespace

Result<void> admit_events(const state::FleetState& state, std::string_view cluster,
                          std::span<const event::Event> events) {
  for (const event::Event& event : events) {
    if (event.ByteSizeLong() > kEventBytesMax) {
      return fail(ErrorCode::kInvalidArgument,
                  "an event " + std::string(event::kind_of(event)) + " would have more than " +
                      std::to_string(kEventBytesMax >> 20U) + " MiB, which the log does not take",
                  "", "event_fits_the_log");
    }
    ESAAS_CHECK(gate::check(state, event.cluster().empty() ? cluster : event.cluster(), event));
  }
  return {};
}

}  // namespace esaas::loop
