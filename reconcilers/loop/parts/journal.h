#pragma once
// Journal: how the controller appends to the log: each event says whose it is and what caused it, and is applied at
// once. Nobody learns of it before it is durable (sequencer.h). One thread.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "core/state/fleet_state.h"
#include "reconcilers/loop/sequencer.h"
#include "store/log/event_log.h"
#include "store/log/log_writer.h"

namespace esaas::loop {

class Journal {
 public:
  /// Told of each cluster to which something was appended, once that is applied: it may be gone.
  using Changed = std::function<void(const std::string& cluster, Time now)>;

  Journal(state::FleetState state, const store::EventLog& log, store::LogWriter& writer, PublishedState& published,
          Ports& ports, Changed changed);

  [[nodiscard]] const state::FleetState& state() const { return sequencer_.state(); }
  [[nodiscard]] std::uint64_t next_seq() const { return sequencer_.next_seq(); }
  [[nodiscard]] std::uint64_t durable_seq() const { return sequencer_.durable_seq(); }
  /// Events that are applied and not durable.
  [[nodiscard]] std::size_t backlog() const { return sequencer_.backlog(); }
  void when_durable(std::function<void()> function) { sequencer_.when_durable(std::move(function)); }
  void picture_when_durable(std::function<void(Picture)> function) {
    sequencer_.picture_when_durable(std::move(function));
  }
  void remember(store::IdempotencyEntry entry) { sequencer_.remember(std::move(entry)); }
  void flush() { sequencer_.flush(); }

  /// Appends an event that is complete but for its place in the log. `Changed` is not told.
  const event::Event& sequence(event::Event event, Time now);
  /// Appends events of the controller's own about a cluster; nothing when it is gone.
  void append(const std::string& cluster_name, std::vector<event::Event> events, event::ActorKind actor,
              std::uint64_t cause_seq, Time now);
  /// The same of what is about no single cluster.
  void append_fleet(event::Event event, event::ActorKind actor, Time now);
  /// Fills in what an event of the controller's own is about.
  void attribute(event::Event& event, const state::Cluster& cluster, event::ActorKind actor,
                 std::uint64_t cause_seq) const;
  /// The seq of what caused the controller to act on the cluster.
  [[nodiscard]] std::uint64_t cause_of(const std::string& cluster_name) const;

  /// The event that a task's or a volume's id names intended that very one. Not so when the log was restored from an
  /// older copy, or is a new one beside a framework that was taken over: then it says nothing about what it did not
  /// make.
  [[nodiscard]] bool made(const std::string& id) const;
  /// Of the newest LogRestored; 0: there is none.
  [[nodiscard]] std::uint64_t restored_seq() const;
  /// That event; nothing when there is none.
  [[nodiscard]] std::optional<event::Event> restore() const;

 private:
  const store::EventLog& log_;
  Sequencer sequencer_;
  Changed changed_;
};

}  // namespace esaas::loop
