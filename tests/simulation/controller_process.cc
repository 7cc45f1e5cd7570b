#include "tests/simulation/controller_process.h"

#include <fmt/format.h>

#include "core/base/assert.h"
#include "store/snapshots/recovery.h"
#include "tests/reconcilers/loop/on_mesos.h"

namespace esaas::simulation {
namespace {

/// A snapshot of the fold is taken this often, in events.
constexpr std::uint64_t kSnapshotEvery = 97;

}  // namespace

ControllerProcess::ControllerProcess(Surroundings& around, store::MemoryEventLog& log, loop::OptionsOnMesos options,
                                     AppendHooks hooks)
    : around_(around),
      clock_(around.clock),
      log_(log),
      ledger_(around.ledger),
      journal_(around.journal),
      options_(std::move(options)),
      hooks_(std::move(hooks)) {}

/// The state as a start finds it, and the check that all ways to it end at the same bytes.
state::FleetState ControllerProcess::recover() {
  auto recovered = store::recover(log_, nullptr, {.verify_chain = true});
  ESAAS_ASSERT(recovered.has_value(), recovered ? "" : recovered.error().detail);
  const std::string folded = state::encode(recovered->fleet);
  if (folded != state::encode(ledger_.state())) journal_.violate("the fold of the log is not the fold of its appends");
  if (!snapshot_.empty()) {
    auto from_snapshot = state::decode_fleet(snapshot_);
    ESAAS_ASSERT(from_snapshot.has_value(), "a snapshot decodes");
    auto cursor = log_.read(from_snapshot->seq() + 1);
    ESAAS_ASSERT(cursor.has_value(), "the log reads");
    for (auto event = (*cursor)->next(); event && *event != nullptr; event = (*cursor)->next()) {
      state::evolve(*from_snapshot, **event);
    }
    if (state::encode(*from_snapshot) != folded) journal_.violate("snapshot and tail do not fold to the whole log");
    return std::move(*from_snapshot);
  }
  return std::move(recovered->fleet);
}

void ControllerProcess::start() {
  ESAAS_ASSERT(!hosted_, "one process at a time");
  ++epoch_;
  writer_ = std::make_unique<FaultyLogWriter>(
      clock_, log_,
      FaultyLogWriter::Hooks{.fault = hooks_.fault,
                             .durable = [this](const event::Event& event) { durable(event); },
                             .crash =
                                 [this] {
                                   clock_.after(Duration{0}, [this, epoch = epoch_] {
                                     if (epoch == epoch_) crash("at an append", std::chrono::seconds{2});
                                   });
                                 },
                             .delay = hooks_.delay});
  auto options = options_;
  options.reconciliation.jitter_seed = epoch_;
  options.incarnation = "life" + std::to_string(epoch_);
  options.installation = "51301a7e";
  const auto fatal = [this](const Error& error) { crash("fatal: " + error.detail, std::chrono::seconds{2}); };
  hosted_ = std::make_unique<HostedController>(around_, std::move(options), recover(), log_, *writer_,
                                               HostedController::Hooks{.fatal = fatal});
  hosted_->start(writable_);
}

void ControllerProcess::durable(const event::Event& event) {
  hooks_.durable(event);
  ledger_.take(event);
  if (event.seq() % kSnapshotEvery == 0) snapshot_ = state::encode(ledger_.state());
}

void ControllerProcess::crash(const std::string& why, Duration down) {
  if (!hosted_) return;
  journal_.note(fmt::format("CRASH {} at event {} of {} sequenced", why, log_.last_seq(), controller()->state().seq()));
  hosted_.reset();
  writer_.reset();
  ++epoch_;  // callbacks of the dead process find that they are late
  around_.hang_up();
  clock_.after(down, [this] { start(); });
}

void ControllerProcess::input(const Input& input) {
  if (hosted_) hosted_->input(input);
}

void ControllerProcess::submit(const loop::Submission& submission, loop::Front::Answers answers) {
  input(
      [&](loop::ControllerOnMesos& controller) { controller.submit({submission}, std::move(answers), clock_.now()); });
}

void ControllerProcess::set_writable(bool writable) {
  writable_ = writable;
  input([&](loop::ControllerOnMesos& controller) { controller.set_writable(writable); });
}

}  // namespace esaas::simulation
