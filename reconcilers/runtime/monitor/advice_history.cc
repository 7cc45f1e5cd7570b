#include "reconcilers/runtime/monitor/advice_history.h"

#include <algorithm>
#include <cmath>

#include "core/billing/price_book.h"
#include "core/model/request.h"
#include "core/state/fleet_state.h"
#include "store/billing/quote.h"
#include "store/views/index_walk.h"

namespace esaas::monitor {
namespace {

/// Examines the cluster at each inspection, at regular steps, and after each burst of events.
class AdviceReplay {
 public:
  AdviceReplay(const store::EventLog& log, const state::Fleet& head, const AdviceRange& range,
               std::vector<signals::Sample> samples)
      : head_(head),
        range_(range),
        samples_(std::move(samples)),
        events_(log, {.kind = store::IndexKind::kCluster, .value = range.cluster, .from_seq = range.created_seq}),
        step_(std::max(kStepMin, (range.to - range.from) / kStepsMax)),
        due_(range.from) {}

  Result<void> take_inspection(Time at, std::string_view bytes) {
    ESAAS_CHECK(advance(at));
    ESAAS_TRY(advice::Inspection inspection, advice::decode_inspection(at, bytes));
    if (newest_ && at - newest_->at >= advice::kRateSpanMin) previous_ = std::move(newest_);
    const std::int64_t steps = kIndexLooksMax / std::max<std::int64_t>(std::ssize(inspection.indices), 1);
    step_ = std::max(step_, (range_.to - range_.from) / std::max<std::int64_t>(steps, 1));
    newest_ = std::move(inspection);
    due_ = std::max(at, range_.from);
    return {};
  }

  Result<AdviceHistory> finish() {
    ESAAS_CHECK(advance(range_.to));
    examine_at(range_.to);
    result_.episodes = episodes_.items();
    return std::move(result_);
  }

 private:
  static constexpr Duration kStepMin = std::chrono::minutes{5};
  static constexpr int kStepsMax = 500;
  /// Steps times indices: an examination looks at each index.
  static constexpr std::int64_t kIndexLooksMax = 1'000'000;
  static constexpr Duration kBurst = std::chrono::seconds{10};

  /// Folds the events up to `until`, and does the examinations that are due before it.
  Result<void> advance(Time until) {
    while (!is_deleted_) {
      if (next_ == nullptr) {
        ESAAS_TRY(next_, events_.next());
      }
      const Time at = next_ == nullptr ? Time::max() : from_us(next_->time_at_us());
      for (; due_ < std::min(at, until); due_ += step_) examine_at(due_);
      if (at > until) break;
      fold(*std::exchange(next_, nullptr), at);
      // In a long range bursts are longer, so that a flapping cluster costs a bounded number of examinations.
      due_ = std::max(range_.from, std::min(due_, at + (step_ == kStepMin ? kBurst : step_ / 4)));
    }
    return {};
  }

  void fold(const event::Event& event, Time at) {
    note_health(at);
    const state::Operation* operation = fleet_.find_operation(
        event.has_operation_started() ? event.operation_started().id() : event.operation_finished().id());
    if (operation != nullptr && !model::is_rehearsal_only(operation->request())) episodes_.add_change(at);
    fleet_.head.set_seq(event.seq() - 1);  // the events between are of other clusters
    state::evolve(fleet_, event);
    if (!event.has_cluster_deleted()) return;
    is_deleted_ = true;
    result_.latest = {};
    episodes_.add_change(at);
    episodes_.add(at, result_.latest);
  }

  void note_health(Time at) {
    const state::Cluster* cluster = fleet_.find_cluster(range_.cluster);
    if (cluster == nullptr || !cluster->bootstrapped() || cluster->phase() != state::CLUSTER_PHASE_RUNNING) return;
    const model::HealthStatus status = cluster->health().status();
    // Every new index and every election makes a cluster red or silent for a moment.
    const bool lasts = at - from_us(cluster->health_since_at_us()) >= std::chrono::minutes{1};
    if (lasts && (status == model::HEALTH_STATUS_RED || status == model::HEALTH_STATUS_UNKNOWN)) episodes_.add_harm(at);
  }

  void examine_at(Time at) {
    const state::Cluster* cluster = fleet_.find_cluster(range_.cluster);
    if (cluster == nullptr) return;
    for (; sampled_ < samples_.size() && samples_[sampled_].at <= at; ++sampled_) {
      if (samples_[sampled_].total[signals::Signal::kRejectionRate] > 0.0) episodes_.add_harm(samples_[sampled_].at);
    }
    note_health(at);
    const auto tenant = std::ranges::find(head_.tenants(), cluster->tenant(), &state::Tenant::name);
    AdvicePrices prices = advice_prices(head_, cluster->tenant(), at);
    result_.latest = advice::examine({.cluster = *cluster,
                                      .tenant = tenant == head_.tenants().end() ? nullptr : &*tenant,
                                      .inspection = newest_ ? &*newest_ : nullptr,
                                      .previous = previous_ ? &*previous_ : nullptr,
                                      .samples = std::span(samples_).first(sampled_),
                                      .now = at,
                                      .monthly_cost = std::move(prices.monthly_cost),
                                      .currency = std::move(prices.currency)});
    episodes_.add(at, result_.latest);
    ++result_.examinations;
  }

  const state::Fleet& head_;
  const AdviceRange& range_;
  std::vector<signals::Sample> samples_;
  std::size_t sampled_ = 0;
  store::IndexWalk events_;
  const event::Event* next_ = nullptr;
  state::FleetState fleet_;
  bool is_deleted_ = false;
  Duration step_;
  Time due_;
  std::optional<advice::Inspection> newest_;
  std::optional<advice::Inspection> previous_;
  advice::Episodes episodes_;
  AdviceHistory result_;
};

}  // namespace

AdvicePrices advice_prices(const state::Fleet& head, std::string_view tenant, Time at) {
  const billing::PriceBook book({head.price_lists().begin(), head.price_lists().end()});
  const model::PriceList* list = book.in_force(tenant, to_us(at));
  if (list == nullptr) return {};
  const auto cost = [prices = *list](const state::Cluster& cluster) -> std::optional<double> {
    const auto minor = store::Quote(cluster, &prices).cost(store::kHoursPerMonth, prices.minor_digits());
    if (!minor) return std::nullopt;
    return static_cast<double>(*minor) / std::pow(10, prices.minor_digits());
  };
  return {cost, list->currency()};
}

Result<AdviceHistory> replay_advice(const store::EventLog& log, const store::History* history, const state::Fleet& head,
                                    const AdviceRange& range) {
  ESAAS_TRY(const event::Event created, log.read_one(range.created_seq));
  if (!created.has_cluster_created() || created.cluster_created().name() != range.cluster) {
    return fail(ErrorCode::kNotFound, "there is no cluster " + range.cluster);
  }
  AdviceRange lived = range;
  lived.from = std::max(range.from, from_us(created.time_at_us()));
  if (lived.from > lived.to) return AdviceHistory{};
  if (history == nullptr) return AdviceReplay(log, head, lived, {}).finish();
  const auto before = [&](Duration span) { return std::max(Time{}, lived.from - span); };
  ESAAS_TRY(auto samples, history->samples(range.created_seq, before(advice::kSampleSpan), range.to));
  AdviceReplay replay(log, head, lived, std::move(samples));
  ESAAS_CHECK(history->inspections(range.created_seq, before(advice::kInspectionLifetime), range.to,
                                   [&](Time at, std::string_view bytes) { return replay.take_inspection(at, bytes); }));
  return replay.finish();
}

}  // namespace esaas::monitor
