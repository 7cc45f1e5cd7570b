#pragma once
// ReplicaPair: two controllers on two machines, what can be done to them, and the way of clients to them. The links to
// Mesos, Elasticsearch and proxies belong to the newest term that has acted: an effect of an older one is a violation,
// and goes nowhere. One thread.

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/controllers.h"
#include "tests/simulation/replicated/model_replica.h"
#include "tests/simulation/replicated/refill_operator.h"

namespace esaas::simulation {

class ReplicaPair final : public Controllers {
 public:
  /// What a machine loses with its process.
  enum class Loss : std::uint8_t { kNothing, kUnsyncedTail, kDisk };
  /// Who can notice that Kafka has gone back.
  enum class Back : std::uint8_t {
    kUnderTheHolder,  ///< the controller whose copy has all events
    kWithRestart,     ///< the same, though both are restarted with the brokers
    kOnlyTheLog,      ///< the same, though the shared topic loses nothing
    kUnderAWitness,   ///< the other, if it has read what the shared topic loses: the holder is killed
  };

  /// `log` becomes the log that the topic stands for.
  ReplicaPair(Surroundings& around, store::MemoryEventLog& log, loop::OptionsOnMesos options, AppendHooks hooks,
              test::Prng prng, Flaw flaw);

  void start() override;
  void crash(const std::string& why, Duration down) override;
  [[nodiscard]] loop::ControllerOnMesos* controller() override;
  void input(const Input& input) override;
  /// To either controller.
  void submit(const loop::Submission& submission, loop::Front::Answers answers) override;
  /// False fills the leader's disk, true frees both.
  void set_writable(bool writable) override;
  [[nodiscard]] bool reaches_mesos() const override;

  /// The machine, 0 or 1, whose term has acted last and is not over for all it knows.
  [[nodiscard]] std::optional<std::size_t> leader() const { return leader_; }
  [[nodiscard]] const Machine& machine(std::size_t which) const { return seats_[which].machine; }
  [[nodiscard]] CommonGround& ground() { return ground_; }
  /// Told of the machine whose batch has just set out.
  void on_sending(std::function<void(std::size_t)> sending) { sending_ = std::move(sending); }

  // ---- Faults; each ends by itself ----
  void kill(std::size_t which, Duration down, Loss loss = Loss::kNothing);
  void pause(std::size_t which, Duration length);
  void cut_from_kafka(std::size_t which, Duration length);
  void cut_from_mesos(std::size_t which, Duration length);
  void slow_readers(std::size_t which, Duration length);
  void cut_apart(Duration length);
  void stop_brokers(Duration length);
  void split_election(Duration length);
  /// Kafka comes back with these disks after `down`. False, and nothing happens: no event would be lost, or no copy has
  /// all of them. Until the loss is known, faults spare one controller that can notice it; until the refill, all disks.
  bool go_back(const ModelKafka::Disks& disks, Duration down, Back how);
  /// Ends them all now.
  void heal();

 private:
  struct Seat {
    Machine machine;
    std::unique_ptr<ModelReplica> replica = {};
    std::optional<test::SimulationClock::Ticket> comes_back = {};  ///< from death or a pause
  };

  void start_process(std::size_t which);
  void come_back(std::size_t which);
  void come_back_after(std::size_t which, Duration delay);
  [[nodiscard]] bool answers_peer(std::size_t which) const;
  Disk fetch_seed(std::size_t from);
  void give_links(std::optional<std::size_t> to);
  /// When a fault that begins now ends.
  Time disturb(Duration length);
  [[nodiscard]] bool is_fit(const Seat& seat) const;
  [[nodiscard]] bool is_spared(std::size_t which) const { return spared_ == which; }
  void watch_loss();
  void watch();

  CommonGround ground_;
  test::SimulationClock& clock_;
  const loop::OptionsOnMesos options_;
  std::array<Seat, 2> seats_{Seat{.machine = {.name = "left"}}, Seat{.machine = {.name = "right"}}};
  std::optional<std::size_t> leader_;
  std::function<void(std::size_t)> sending_ = [](std::size_t) {};
  RefillOperator operator_{ground_};
  const std::shared_ptr<std::function<void()>> on_shared_ =
      std::make_shared<std::function<void()>>([this] { watch_loss(); });
  std::optional<std::size_t> spared_;
  std::uint64_t filling_ = 0;  // the newest that there was
  Time excused_at_;            // when somebody last led, nobody could, or a fault began or ended
};

}  // namespace esaas::simulation
