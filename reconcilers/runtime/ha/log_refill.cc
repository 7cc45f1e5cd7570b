#include "reconcilers/runtime/ha/log_refill.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "reconcilers/runtime/ha/refill.h"
#include "reconcilers/runtime/ha/steady_time.h"
#include "reconcilers/runtime/ha/topic_setup.h"
#include "store/layout.h"

namespace esaas::ha {
namespace {

using store::topic::Gate;
using store::topic::Presence;

/// For every running controller to look at the mended topics, and to tell of itself.
constexpr std::chrono::seconds kRollCall{5};
/// For one that is remembered but not heard yet.
constexpr std::chrono::seconds kStragglers{15};
/// Comparing and sending take some minutes for a hundred million events.
constexpr std::chrono::hours kWorkMax{2};

class RefillCommand {
 public:
  RefillCommand(const HaConfig& config, const Keys& keys, const Progress& progress)
      : config_(config), progress_(progress), shared_(config, keys) {}

  Result<Refilled> run(const loop::RefillWish& wish) {
    ESAAS_CHECK(connect());
    ESAAS_TRY(const std::vector<Presence> heard, hear_controllers());
    if (std::ranges::none_of(heard, &Presence::is_halted)) return Refilled{};
    std::uint64_t newest = shared_.gate().filling();
    for (const Presence& one : heard) {
      newest = std::max(newest, one.copy().filling());
      progress_(one.has_copy()
                    ? fmt::format("{} has {} events and {} secrets{}", one.controller(), one.copy().seq(),
                                  one.copy().secrets(), one.copy().differs() ? ", and differs from the topic" : "")
                    : one.controller() + " has no copy to offer");
    }
    ESAAS_TRY(const Presence chosen, loop::choose_copy(heard, wish));
    const Gate gate = loop::asking_gate(shared_.gate(), heard, chosen, wish, next_filling(newest));
    ESAAS_CHECK(write_gate(shared_, gate));
    ESAAS_CHECK(await_refill(gate));
    const store::topic::Copy copy = presence_of(chosen.controller()).value_or(chosen).copy();
    return Refilled{.from = chosen.controller(), .events = copy.seq(), .secrets = copy.secrets()};
  }

 private:
  Result<void> connect() {
    ESAAS_TRY(const auto topics, kafka::Topics::open(config_.kafka));
    const auto mend = [&](const std::string& topic, const kafka::TopicShape& shape) {
      // Until a look finds nothing to do: brokers learn of a change a moment later.
      return wait_until("Kafka does not show the change to topic " + topic, kPatience,
                        [&, told = std::string()]() mutable -> Result<bool> {
                          ESAAS_TRY(const std::string done, mend_topic(*topics, topic, shape));
                          if (!done.empty() && std::exchange(told, done) != done) progress_(done);
                          return done.empty();
                        });
    };
    progress_("checking the topics");
    ESAAS_CHECK(mend(shared_topic_of(config_), shared_topic_shape(config_.replication_factor)));
    ESAAS_CHECK(mend(config_.topic, log_topic_shape(config_.replication_factor)));
    ESAAS_CHECK(shared_.start());
    ESAAS_CHECK(
        wait_until("cannot read topic " + shared_topic_of(config_), kPatience, [&] { return shared_.is_read(); }));
    const Gate::State state = shared_.gate().state();
    if (state == Gate::OPEN || state == Gate::REFILLING) return {};
    return fail(ErrorCode::kConflict,
                "topic " + config_.topic + " was closed by `esaas log move` on " + shared_.mover());
  }

  [[nodiscard]] std::vector<Presence> running() const {
    std::vector<Presence> found;
    shared_.with([&](const loop::Succession& others) {
      for (const auto& [name, member] : others.members()) {
        if (member.is_there(steady_now())) found.push_back(member.presence);
      }
    });
    return found;
  }

  [[nodiscard]] std::optional<Presence> presence_of(const std::string& name) const {
    const std::vector<Presence> all = running();
    const auto found = std::ranges::find(all, name, &Presence::controller);
    return found == all.end() ? std::nullopt : std::optional(*found);
  }

  /// Once each has compared its copy with the topic, and either one of them is halted or one leads.
  Result<std::vector<Presence>> hear_controllers() {
    progress_("asking the controllers for their copies");
    const kafka::Deadline stragglers = kafka::within(kStragglers);
    listen_for(kRollCall);
    std::vector<Presence> heard;
    std::string awaited;
    ESAAS_CHECK(
        wait_until("the controllers do not come to an end: see `esaas installation show --controllers`", kWorkMax,
                   [&]() -> Result<bool> {
                     heard = running();
                     if (!kafka::is_over(stragglers) && (heard.empty() || !loop::absent_controllers(heard).empty()))
                       return false;
                     if (heard.empty()) {
                       return fail(ErrorCode::kConflict,
                                   "no controller runs on topic " + config_.topic +
                                       ". Start all of them: they write nothing while Kafka lacks a part of the log");
                     }
                     const auto busy = std::ranges::find_if(
                         heard, [](const Presence& one) { return one.has_copy() && !one.copy().is_compared(); });
                     if (busy != heard.end()) {
                       if (std::exchange(awaited, busy->controller()) != busy->controller())
                         progress_(awaited + " is reading the topic");
                       return false;
                     }
                     // Unless something else keeps them from it, which is not this command's to mend.
                     return std::ranges::any_of(heard, &Presence::is_halted) || has_leader() ||
                            kafka::is_over(stragglers + config_.lease);
                   }));
    return heard;
  }

  [[nodiscard]] bool has_leader() const {
    return shared_.with([](const loop::Succession& others) {
      const auto* leader = others.leader(steady_now());
      return leader != nullptr && leader->seq() > 0;
    });
  }

  Result<void> await_refill(const Gate& asked) {
    const std::string& name = asked.controller();
    std::string step;
    kafka::Deadline heard_by = kafka::within(kPatience);
    kafka::Deadline at_work_by = kafka::within(2 * kPatience);
    return wait_until(
        name + " has not finished yet: see `esaas installation show --controllers`", kWorkMax, [&]() -> Result<bool> {
          const Gate gate = shared_.gate();
          const auto presence = presence_of(name);
          if (presence) heard_by = kafka::within(kPatience);
          if (presence && presence->copy().filling() >= asked.refill().filling()) return true;
          if (!gate.refill().refusal().empty()) {
            return fail(ErrorCode::kConflict,
                        gate.refill().refusal() + ". Run this again when all controllers run, or add --accept-loss", "",
                        "refill_would_lose");
          }
          if (gate.has_refill() && gate.refill().filling() != asked.refill().filling()) {
            return fail(ErrorCode::kConflict, "another refill has been asked for meanwhile");
          }
          if (kafka::is_over(heard_by)) {
            return fail(ErrorCode::kConflict,
                        name + " has fallen silent. It goes on when it is started; or run this again");
          }
          const bool works = presence && presence->has_refill_step();
          if (works) at_work_by = kafka::within(2 * kPatience);
          if (kafka::is_over(at_work_by)) {
            return fail(ErrorCode::kConflict,
                        name + " does not refill: Kafka may have lost the request. Run this again");
          }
          if (works && std::exchange(step, presence->refill_step()) != presence->refill_step())
            progress_(name + ": " + step);
          return false;
        });
  }

  const HaConfig& config_;
  const Progress& progress_;
  SharedTopic shared_;
};

}  // namespace

Result<Refilled> refill_kafka(const HaConfig& config, const std::filesystem::path& data_dir,
                              const loop::RefillWish& wish, const Progress& progress) {
  ESAAS_TRY(const Keys keys, read_keys(config.key_file.path));
  // Or a mistyped ha.topic would be created.
  std::error_code ignored;
  const auto position_file = store::topic_position_file(data_dir);
  const bool is_being_made = std::filesystem::exists(store::log_directory(data_dir), ignored) &&
                             !std::filesystem::exists(position_file, ignored) &&
                             !std::filesystem::exists(store::secret_directory(data_dir), ignored);
  if (!is_being_made && !TopicCopy::is_marked(config, position_file)) {
    return fail(ErrorCode::kConflict, data_dir.string() + " has no copy of topic " + config.topic +
                                          ": run this beside a controller, as the user of its service");
  }
  return RefillCommand(config, keys, progress).run(wish);
}

}  // namespace esaas::ha
