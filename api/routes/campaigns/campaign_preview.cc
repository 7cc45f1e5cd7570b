#include "api/routes/campaigns/campaign_preview.h"

#include <boost/json/array.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/operations/many_previews.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/commands/campaign_targets.h"
#include "core/commands/campaigns.h"
#include "core/events/event.pb.h"
#include "core/state/campaigns.h"
#include "reconcilers/fleet/campaigns/forecast.h"
#include "reconcilers/fleet/preview/deletions.h"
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
  std::shared_ptr<ManyPreviews> previews = {};
  std::map<std::string, Error> refusals = {};  ///< by cluster
  std::vector<LeftOut> left_out = {};
  bool needs_confirmation = false;
  Time now = {};

  void take_fleet(loop::Picture picture) {
    fleet = std::move(picture);
    clusters.clear();
    for (const auto& cluster : fleet.clusters) {
      if (campaign.tenant().empty() || cluster->tenant() == campaign.tenant()) clusters.push_back(cluster.get());
    }
  }
  [[nodiscard]] const state::Cluster* find(const std::string& name) const {
    const auto found = std::ranges::lower_bound(clusters, name, {}, &state::Cluster::name);
    return found != clusters.end() && (*found)->name() == name ? *found : nullptr;
  }
};

asio::awaitable<Result<loop::Front::Trials>> try_targets(const Call& call, const Outlook& outlook, int first, int end) {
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
  co_return co_await ask_in_share(call.exchange, call.foundation.shares->previews, std::move(start),
                                  "the controller did not answer in time; a preview changes nothing");
}

class Answerer {
 public:
  explicit Answerer(const Outlook& outlook) : outlook_(outlook) {}

  Result<json::object> answer() {
    const model::Campaign& campaign = outlook_.campaign;
    std::vector<const model::Target*> changed;
    for (int i = 0; i < campaign.waiting_size(); ++i) {
      const model::Target& target = campaign.waiting(i);
      const bool is_accepted = campaign.plan().has_agents() || (outlook_.previews->find(target.name()) != nullptr &&
                                                                outlook_.find(target.name()) != nullptr);
      if (is_accepted) changed.push_back(&target);
    }
    const campaigns::Forecast forecast =
        campaigns::forecast(campaign, changed, *outlook_.fleet.head, outlook_.clusters, outlook_.now);
    json::array items;
    std::size_t next = 0;
    for (int i = 0; i < campaign.waiting_size(); ++i) {
      const bool is_changed = next < changed.size() && changed[next] == &campaign.waiting(i);
      items.push_back(item_of(campaign.waiting(i), is_changed ? &forecast.slots[next++] : nullptr));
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
    for (auto& member : outlook_.previews->sums()) answer[member.key()] = std::move(member.value());
    answer["impact"].as_object()["seconds"] = answer.at("takes_s");
    return answer;
  }

  static std::int64_t seconds_of(Duration duration) {
    return std::chrono::ceil<std::chrono::seconds>(duration).count();
  }

  json::object item_of(const model::Target& target, const campaigns::Slot* slot) {
    json::object item{{"target", target.name()}};
    std::string outcome = "changed";
    if (outlook_.campaign.plan().has_agents()) {
      describe_agent(target, *slot, item);
    } else if (const state::Cluster* cluster = outlook_.find(target.name())) {
      item["tenant"] = cluster->tenant();
      item["version"] = cluster->spec().version();
      outcome = describe_cluster(*cluster, item);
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
    for (const state::Cluster* cluster : slot.clusters)
      nodes += reconcile::nodes_on_agent(*cluster, target.name()).size();
    const bool lacks_window = outlook_.campaign.plan().agents().has_reboot_s() && !slot.reboots;
    item["why"] =
        nodes == 0 ? std::string("No node is placed on it.")
        : slot.reboots
            ? fmt::format("Nodes that stop and wait: {}. One that holds a last copy or a needed vote moves instead.",
                          nodes)
            : fmt::format("Nodes that move away: {}.{}", nodes,
                          lacks_window ? " Their clusters have no window in common." : "");
  }

  std::string describe_cluster(const state::Cluster& cluster, json::object& item) {
    ManyPreviews::Row* row = outlook_.previews->find(cluster.name());
    if (row == nullptr) {
      const Error& refusal = outlook_.refusals.at(cluster.name());
      item["why"] = refusal.detail;
      return refusal.rule == "changes_something" ? "skipped" : "refused";
    }
    if (!row->obstacles.empty()) {
      item["why"] = fmt::format("{}", fmt::join(row->obstacles, " "));
      return "would_fail";
    }
    for (auto& member : row->shown) item[member.key()] = std::move(member.value());
    if (item.contains("why")) return "changed";  // a drain that cannot end outlasts the reasons below
    if (!cluster.active_operation().empty()) {
      item["why"] = "Another operation is in progress.";
    } else if (cluster.phase() == state::CLUSTER_PHASE_RUNNING &&
               cluster.health().status() < model::HEALTH_STATUS_YELLOW) {
      item["why"] = "It is red, or does not answer.";
    }
    return "changed";
  }

  const Outlook& outlook_;
  std::map<std::string, std::uint64_t> counts_;  // by outcome
};

std::vector<ManyPreviews::Row> rows_of(const Call& call, Outlook& outlook, int first, loop::Front::Trials trials) {
  const loop::Front& front = call.foundation.front;
  std::vector<ManyPreviews::Row> rows;
  for (Result<loop::Trial>& trial : trials) {
    const model::Target& target = outlook.campaign.waiting(first++);
    auto cluster = front.cluster(target.name());
    // A step begins only after the queue.
    if (cluster != nullptr && !cluster->queued_operations().empty())
      cluster = find_cluster_to_be(call, target.name()).value_or(cluster);
    if (!trial || cluster == nullptr) {
      outlook.refusals[target.name()] = trial ? Error{ErrorCode::kNotFound, "The cluster was deleted."} : trial.error();
      continue;
    }
    std::vector<model::Request> requests(target.undo().begin(), target.undo().end());
    if (requests.empty()) requests.push_back(trial->events.front().operation_requested().request());
    outlook.needs_confirmation |=
        outlook.campaign.plan().unconfirmed() &&
        reconcile::may_delete(*cluster, requests.front(), front.tenant(cluster->tenant()).get());
    // A request may have 512 KiB, so equal ones are shared.
    const auto bytes = [](const model::Request& one) { return one.SerializeAsString(); };
    const bool is_same = !rows.empty() && std::ranges::equal(*rows.back().requests, requests, {}, bytes, bytes);
    auto shared = is_same ? rows.back().requests : std::make_shared<const ManyPreviews::Requests>(std::move(requests));
    rows.push_back({cluster, std::move(shared), std::move(trial->seen)});
  }
  return rows;
}

/// One for each cluster, with all of its agents. The forecast says which of them reboot.
std::vector<ManyPreviews::Row> rows_of_agents(const Outlook& outlook) {
  using Kind = reconcile::AgentWork::Kind;
  const model::Campaign& campaign = outlook.campaign;
  std::vector<const model::Target*> targets;
  for (const model::Target& target : campaign.waiting()) targets.push_back(&target);
  const auto slots = campaigns::forecast(campaign, targets, *outlook.fleet.head, outlook.clusters, outlook.now).slots;
  std::map<const state::Cluster*, std::vector<reconcile::AgentWork>> work;
  for (std::size_t i = 0; i < slots.size(); ++i) {
    for (const state::Cluster* cluster : slots[i].clusters) {
      work[cluster].push_back({slots[i].reboots ? Kind::kReboot : Kind::kService,
                               reconcile::nodes_on_agent(*cluster, targets[i]->name()),
                               std::chrono::seconds{campaign.plan().agents().reboot_s()}});
    }
  }
  std::vector<ManyPreviews::Row> rows;
  for (const auto& cluster : outlook.fleet.clusters) {
    if (work.contains(cluster.get())) rows.push_back({.cluster = cluster, .agents = std::move(work[cluster.get()])});
  }
  return rows;
}

/// A request that lacks only its confirmation is shown as it would be with one.
asio::awaitable<Result<void>> try_all(const Call& call, Outlook& outlook) {
  const int total = outlook.campaign.plan().has_agents() ? 0 : outlook.campaign.waiting_size();
  for (int first = 0; first < total; first += kTrialsAtOnce) {
    const int end = std::min(first + kTrialsAtOnce, total);
    ESAAS_CO_TRY(auto trials, co_await try_targets(call, outlook, first, end));
    const auto lacks_confirmation = [](const Result<loop::Trial>& trial) {
      return !trial && trial.error().field == "confirm";
    };
    if (outlook.campaign.plan().has_request() && std::ranges::any_of(trials, lacks_confirmation)) {
      outlook.needs_confirmation = true;
      command::confirm(*outlook.campaign.mutable_plan()->mutable_request(), "*");
      ESAAS_CO_TRY(trials, co_await try_targets(call, outlook, first, end));
    }
    auto rows = rows_of(call, outlook, first, std::move(trials));
    ESAAS_CO_CHECK(co_await outlook.previews->add(call, std::move(rows)));
  }
  co_await outlook.previews->ask_clusters(call);
  co_return Result<void>{};
}

}  // namespace

asio::awaitable<Result<json::object>> preview_campaign(const Call& call, loop::Submission start,
                                                       std::vector<LeftOut> left_out) {
  const auto outlook = std::make_shared<Outlook>();
  outlook->previews = std::make_shared<ManyPreviews>(call);
  outlook->left_out = std::move(left_out);
  outlook->now = call.foundation.now();
  const auto& asked = std::get<command::StartCampaign>(start.command);
  if (asked.plan.has_undoes() && asked.targets.empty()) {
    ESAAS_CO_TRY(*outlook->campaign.mutable_plan(), command::settle_plan(asked.plan));
  } else {
    ESAAS_CO_TRY(const loop::Preview begun, co_await ask_for_preview(call, std::move(start)));
    for (const event::Event& event : begun.events) state::evolve_campaign(outlook->campaign, event);
  }
  if (outlook->campaign.plan().has_agents()) {
    using Rows = std::vector<ManyPreviews::Row>;
    std::function<Result<Rows>()> gather = [outlook, &front = call.foundation.front] {
      outlook->take_fleet(front.picture());
      return rows_of_agents(*outlook);
    };
    ESAAS_CO_TRY(Rows rows,
                 co_await call.foundation.reads.run<Rows>(call.exchange, std::move(gather), ReadKind::kScan));
    ESAAS_CO_CHECK(co_await outlook->previews->add(call, std::move(rows)));
  }
  ESAAS_CO_CHECK(co_await try_all(call, *outlook));
  std::vector<loop::Submission> nothing;  // its answer comes when all that the trials saw is durable
  ESAAS_CO_CHECK(co_await submit_all(call, std::move(nothing)));
  std::function<Result<json::object>()> answer = [outlook, &front = call.foundation.front] {
    outlook->take_fleet(front.picture());
    return Answerer(*outlook).answer();
  };
  co_return co_await call.foundation.reads.run<json::object>(call.exchange, std::move(answer), ReadKind::kScan);
}

}  // namespace esaas::api
