#include "api/routes/campaigns/campaign_preview.h"

#include <boost/json/array.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "api/routes/billing/quote_text.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/commands/campaign_targets.h"
#include "core/commands/campaigns.h"
#include "core/events/event.pb.h"
#include "core/state/campaigns.h"
#include "reconcilers/fleet/campaigns/forecast.h"
#include "reconcilers/fleet/preview/consequences.h"
#include "store/billing/quote.h"
#include "store/views/campaign_sentences.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

/// Other commands wait while so many are decided.
constexpr int kTrialsAtOnce = 100;

/// All that the answer is made of. Shared with the thread that makes it.
struct Outlook {
  model::Campaign campaign;
  loop::Picture fleet;
  std::vector<const state::Cluster*> clusters = {};  ///< of the fleet
  loop::Front::Trials trials = {};                   ///< by target; none for agents
  std::vector<LeftOut> left_out = {};
  bool needs_confirmation = false;
  Time now = {};

  [[nodiscard]] const state::Cluster* find(const std::string& name) const {
    const auto found = std::ranges::lower_bound(clusters, name, {}, &state::Cluster::name);
    return found != clusters.end() && (*found)->name() == name ? *found : nullptr;
  }
};

asio::awaitable<Result<void>> try_targets(const Call& call, Outlook& outlook, int first, int end) {
  using Trials = Result<loop::Front::Trials>;
  std::vector<loop::Submission> operations;
  for (int i = first; i < end; ++i) {
    loop::Submission& one = operations.emplace_back();
    one.command = command::operations_of(outlook.campaign, outlook.campaign.waiting(i)).front();
    one.caller = command::caller_of(outlook.campaign);
  }
  std::function<void(std::function<void(Trials)>)> start = [&front = call.foundation.front,
                                                            &operations](std::function<void(Trials)> answer) {
    front.try_each(std::move(operations), std::move(answer));
  };
  ESAAS_CO_TRY(auto trials, co_await ask_in_share(call.exchange, call.foundation.shares->previews, std::move(start),
                                                  "the controller did not answer in time; a preview changes nothing"));
  std::ranges::move(trials, std::back_inserter(outlook.trials));
  co_return Result<void>{};
}

/// By currency, in its minor unit.
struct MonthlyCost {
  std::uint32_t digits = 0;
  std::int64_t before = 0;
  std::int64_t after = 0;
};

class Answerer {
 public:
  explicit Answerer(const Outlook& outlook) : outlook_(outlook), book_(price_book_of(*outlook.fleet.head)) {}

  Result<json::object> answer() {
    const model::Campaign& campaign = outlook_.campaign;
    std::vector<const model::Target*> changed;
    for (int i = 0; i < campaign.waiting_size(); ++i) {
      const model::Target& target = campaign.waiting(i);
      const bool is_accepted = campaign.plan().has_agents() || (outlook_.trials[static_cast<std::size_t>(i)] &&
                                                                outlook_.find(target.name()) != nullptr);
      if (is_accepted) changed.push_back(&target);
    }
    const campaigns::Forecast forecast =
        campaigns::forecast(campaign, changed, *outlook_.fleet.head, outlook_.clusters, outlook_.now);
    json::array items;
    std::size_t next = 0;
    for (int i = 0; i < campaign.waiting_size(); ++i) {
      const bool is_changed = next < changed.size() && changed[next] == &campaign.waiting(i);
      ESAAS_TRY(json::object item, item_of(i, is_changed ? &forecast.slots[next++] : nullptr));
      items.push_back(std::move(item));
    }
    for (const LeftOut& one : outlook_.left_out) {
      ++counts_["refused"];
      items.push_back(json::object{{"target", one.cluster}, {"outcome", "refused"}, {"why", one.why}});
    }
    json::object answer = totals(forecast);
    answer["items"] = std::move(items);
    return answer;
  }

 private:
  [[nodiscard]] json::object totals(const campaigns::Forecast& forecast) {
    json::object answer{{"dry_run", true},
                        {"work", store::work_in_words(outlook_.campaign.plan())},
                        {"plan", esaas::to_json(outlook_.campaign.plan())},
                        {"total", outlook_.campaign.waiting_size()},
                        {"needs_confirmation", outlook_.needs_confirmation},
                        {"waves", forecast.waves},
                        {"takes_s", seconds_of(forecast.ends_at - outlook_.now)},
                        {"ends_at", to_rfc3339(forecast.ends_at)}};
    for (const char* outcome : {"changed", "skipped", "refused", "would_fail"}) answer[outcome] = counts_[outcome];
    json::array& costs = answer["monthly_cost"].emplace_array();
    for (const auto& [currency, cost] : costs_) {
      costs.push_back(json::object{{"currency", currency},
                                   {"before", billing::to_decimal(cost.before, cost.digits)},
                                   {"after", billing::to_decimal(cost.after, cost.digits)}});
    }
    return answer;
  }

  static std::int64_t seconds_of(Duration duration) {
    return std::chrono::ceil<std::chrono::seconds>(duration).count();
  }

  Result<json::object> item_of(int index, const campaigns::Slot* slot) {
    const model::Target& target = outlook_.campaign.waiting(index);
    json::object item{{"target", target.name()}};
    std::string outcome = "changed";
    if (outlook_.campaign.plan().has_agents()) {
      describe_agent(target, *slot, item);
    } else if (const state::Cluster* cluster = outlook_.find(target.name())) {
      item["tenant"] = cluster->tenant();
      item["version"] = cluster->spec().version();
      ESAAS_TRY(outcome, describe_cluster(*cluster, outlook_.trials[static_cast<std::size_t>(index)], item));
    } else {
      outcome = "skipped";
      item["why"] = "The cluster was deleted.";
    }
    ++counts_[outcome];
    item["outcome"] = outcome;
    if (slot == nullptr) return item;
    item["takes_s"] = seconds_of(slot->takes);
    item["waits_for_calendar"] = slot->waits_for_calendar;
    if (slot->wave == 0) return item;
    item["wave"] = slot->wave;
    item["begins_at"] = to_rfc3339(slot->begins_at);
    return item;
  }

  void describe_agent(const model::Target& target, const campaigns::Slot& slot, json::object& item) const {
    item["hostname"] = target.hostname();
    if (!outlook_.campaign.plan().agents().by().empty()) item["group"] = target.group();
    std::size_t nodes = 0;
    for (const state::Cluster* cluster : slot.clusters) {
      nodes += static_cast<std::size_t>(std::ranges::count_if(
          cluster->nodes(), [&](const state::Node& node) { return node.place().agent_id() == target.name(); }));
    }
    const bool lacks_window = outlook_.campaign.plan().agents().has_reboot_s() && !slot.reboots;
    item["why"] =
        nodes == 0 ? std::string("No node is placed on it.")
        : slot.reboots
            ? fmt::format("Nodes that stop and wait: {}. One that holds a last copy or a needed vote moves instead.",
                          nodes)
            : fmt::format("Nodes that move away: {}.{}", nodes,
                          lacks_window ? " Their clusters have no window in common." : "");
  }

  Result<std::string> describe_cluster(const state::Cluster& cluster, const Result<loop::Trial>& trial,
                                       json::object& item) {
    if (!trial) {
      item["why"] = trial.error().detail;
      return trial.error().rule == "changes_something" ? "skipped" : "refused";
    }
    if (!trial->obstacles.empty()) {
      item["why"] = fmt::format("{}", fmt::join(trial->obstacles, " "));
      return "would_fail";
    }
    state::FleetState imagined;
    const state::Cluster& after = imagined.clusters.emplace(cluster.name(), cluster).first->second;
    for (event::Event event : trial->events) {
      event.set_seq(imagined.seq() + 1);
      state::evolve(imagined, event);
    }
    const auto nodes = reconcile::node_changes(&cluster, after, trial->events.front().operation_requested().request());
    item["nodes"] = {{"restarted", nodes.restarted},
                     {"added", nodes.added},
                     {"removed", nodes.removed},
                     {"all_at_once", nodes.all_at_once}};
    if (!cluster.active_operation().empty()) {
      item["why"] = "Another operation is in progress.";
    } else if (cluster.phase() == state::CLUSTER_PHASE_RUNNING &&
               cluster.health().status() < model::HEALTH_STATUS_YELLOW) {
      item["why"] = "It is red, or does not answer.";
    }
    const model::PriceList* prices = book_.in_force(cluster.tenant(), to_us(outlook_.now));
    if (prices == nullptr) return "changed";
    MonthlyCost& cost = costs_[prices->currency()];
    cost.digits = prices->minor_digits();
    ESAAS_TRY(const std::int64_t cost_before, store::Quote(cluster, prices).cost(store::kHoursPerMonth, cost.digits));
    ESAAS_TRY(const std::int64_t cost_after, store::Quote(after, prices).cost(store::kHoursPerMonth, cost.digits));
    cost.before += cost_before;
    cost.after += cost_after;
    return "changed";
  }

  const Outlook& outlook_;
  billing::PriceBook book_;
  std::map<std::string, std::uint64_t> counts_;  // by outcome
  std::map<std::string, MonthlyCost> costs_;
};

/// A request that lacks only its confirmation is shown as it would be with one.
asio::awaitable<Result<void>> try_all(const Call& call, Outlook& outlook) {
  const int total = outlook.campaign.plan().has_agents() ? 0 : outlook.campaign.waiting_size();
  for (int first = 0; first < total; first += kTrialsAtOnce) {
    const int end = std::min(first + kTrialsAtOnce, total);
    ESAAS_CO_CHECK(co_await try_targets(call, outlook, first, end));
    const auto lacks_confirmation = [](const Result<loop::Trial>& trial) {
      return !trial && trial.error().field == "confirm";
    };
    if (outlook.needs_confirmation || !outlook.campaign.plan().has_request() ||
        std::none_of(outlook.trials.begin() + first, outlook.trials.end(), lacks_confirmation))
      continue;
    outlook.needs_confirmation = true;
    command::confirm(*outlook.campaign.mutable_plan()->mutable_request(), "*");
    outlook.trials.erase(outlook.trials.begin() + first, outlook.trials.end());
    ESAAS_CO_CHECK(co_await try_targets(call, outlook, first, end));
  }
  co_return Result<void>{};
}

}  // namespace

asio::awaitable<Result<json::object>> preview_campaign(const Call& call, loop::Submission start,
                                                       std::vector<LeftOut> left_out) {
  const auto outlook = std::make_shared<Outlook>();
  outlook->left_out = std::move(left_out);
  outlook->now = call.foundation.now();
  const auto& asked = std::get<command::StartCampaign>(start.command);
  if (asked.plan.has_undoes() && asked.targets.empty()) {
    ESAAS_CO_TRY(*outlook->campaign.mutable_plan(), command::settle_plan(asked.plan));
  } else {
    ESAAS_CO_TRY(const loop::Preview begun, co_await ask_for_preview(call, std::move(start)));
    for (const event::Event& event : begun.events) state::evolve_campaign(outlook->campaign, event);
  }
  ESAAS_CO_CHECK(co_await try_all(call, *outlook));
  std::vector<loop::Submission> nothing;  // its answer comes when all that the trials saw is durable
  ESAAS_CO_CHECK(co_await submit_all(call, std::move(nothing)));
  outlook->fleet = call.foundation.front.picture();
  std::function<Result<json::object>()> answer = [outlook] {
    for (const auto& cluster : outlook->fleet.clusters) {
      if (outlook->campaign.tenant().empty() || cluster->tenant() == outlook->campaign.tenant())
        outlook->clusters.push_back(cluster.get());
    }
    return Answerer(*outlook).answer();
  };
  co_return co_await call.foundation.reads.run<json::object>(call.exchange, std::move(answer), ReadKind::kScan);
}

}  // namespace esaas::api
