#include "reconcilers/loop/sequencer.h"

#include <algorithm>
#include <utility>

#include "core/base/assert.h"
#include "core/events/codec.h"
#include "core/events/event.pb.h"
#include "core/events/storable.h"
#include "core/gate/gate.h"
#include "store/log/clock_corrections.h"

namespace esaas::loop {

Sequencer::Sequencer(state::FleetState state, store::LogWriter& writer, PublishedState& published, Ports& ports)
    : state_(std::move(state)),
      writer_(writer),
      published_(published),
      ports_(ports),
      durable_seq_(state_.seq()),
      self_(std::make_shared<Sequencer*>(this)) {
  published_.reset(state_);
}

Sequencer::~Sequencer() { *self_ = nullptr; }

const event::Event& Sequencer::sequence(event::Event event, Time now) {
  event.set_seq(next_seq());
  event.set_wall_at_us(to_us(now));
  const bool sets_clock = store::sets_clock(event);
  event.set_time_at_us(sets_clock ? to_us(now) : std::max(to_us(now), state_.head.time_at_us()));
  event.set_leader_term(event.has_controller_started() ? event.controller_started().term() : state_.head.leader_term());
  event.set_schema_version(event::kSchemaVersion);
  event.set_min_reader_version(event::reader_needed_for(event));
  event::make_storable(event);
  const Result<void> passed = gate::check(state_, event.cluster(), event);
  ESAAS_ASSERT(passed.has_value(), passed ? "" : passed.error().detail);
  state::evolve(state_, event);
  pending_.changed.note(event, state_);
  pending_.batch.events.push_back(std::move(event));
  return pending_.batch.events.back();
}

void Sequencer::remember(store::IdempotencyEntry entry) { pending_.batch.idempotency.push_back(std::move(entry)); }

void Sequencer::when_durable(std::function<void()> function) {
  if (!pending_.batch.events.empty()) {
    pending_.waiting.push_back(std::move(function));
  } else if (in_flight_) {
    in_flight_waiting_.push_back(std::move(function));
  } else {
    function();
  }
}

void Sequencer::picture_when_durable(std::function<void(Picture)> function) {
  // What is pending may still grow, so its head is copied when it leaves.
  std::shared_ptr<const state::Fleet> head;
  if (pending_.batch.events.empty()) {
    head = std::make_shared<const state::Fleet>(state_.head);
  } else {
    pending_.changed.note_head();
  }
  when_durable([this, head = std::move(head), function = std::move(function)] {
    Picture picture = published_.picture();
    if (head != nullptr) picture.head = head;
    function(std::move(picture));
  });
}

void Sequencer::flush() {
  if (in_flight_ || pending_.batch.events.empty()) return;
  in_flight_ = true;
  in_flight_change_ = pending_.changed.copy_from(state_);
  Part part = std::exchange(pending_, {});
  in_flight_waiting_ = std::move(part.waiting);
  auto done = [self = self_, &ports = ports_](Result<std::uint64_t> last_seq) {
    ports.post([self, last_seq = std::move(last_seq)] {
      if (*self != nullptr) (*self)->durable(last_seq);
    });
  };
  if (auto submitted = writer_.submit(std::move(part.batch), std::move(done)); !submitted) {
    ports_.fatal(submitted.error());
  }
}

void Sequencer::durable(const Result<std::uint64_t>& last_seq) {
  if (!last_seq) {
    ports_.fatal(last_seq.error());
    return;
  }
  durable_seq_ = *last_seq;
  in_flight_ = false;
  published_.publish(std::exchange(in_flight_change_, {}));
  // Whatever waits may sequence more, but nothing that it sequences can become durable before this loop is over.
  for (auto& function : std::exchange(in_flight_waiting_, {})) function();
}

}  // namespace esaas::loop
