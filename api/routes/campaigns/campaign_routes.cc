// Campaigns: their start, their steps, and what people do to them.

#include <boost/json/array.hpp>

#include <algorithm>
#include <charconv>
#include <ranges>
#include <set>

#include "api/routes/body.h"
#include "api/routes/campaigns/campaign_preview.h"
#include "api/routes/fleet/situation.h"
#include "api/routes/handlers.h"
#include "api/routes/operations/operation_body.h"
#include "api/routes/page.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/commands/campaign_targets.h"
#include "core/commands/checks.h"
#include "core/state/campaigns.h"
#include "store/views/campaign_sentences.h"
#include "store/views/campaign_view.h"
#include "store/views/undo.h"
#include "store/views/user_names.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

/// Without its waiting and changed targets, of which there may be thousands, and with the agents that are down for it.
json::object present(model::Campaign campaign, const state::Fleet& head) {
  const int waiting = campaign.waiting_size();
  campaign.clear_waiting();
  campaign.clear_changed();
  json::object object = esaas::to_json(campaign);
  object.erase("waiting");
  object.erase("changed");
  json::object shown{
      {"campaign", std::move(object)}, {"work", store::work_in_words(campaign.plan())}, {"waiting", waiting}};
  if (const auto name = store::current_user_name(head, campaign.requested_by())) shown["requested_by_name"] = *name;
  json::array& agents = shown["agents"].emplace_array();
  for (const state::Evacuation& one : head.evacuations()) {
    if (one.downtime().campaign() != campaign.id()) continue;
    agents.push_back(json::object{
        {"agent_id", one.agent_id()}, {"hostname", one.hostname()}, {"downtime", esaas::to_json(one.downtime())}});
  }
  return shown;
}

/// What stops work, or is wrong, in the clusters of the present wave. The worst come first.
json::array conditions_of_wave(const reports::Situation& situation, const model::Campaign& campaign) {
  constexpr int kConditionsShown = 100;
  std::set<std::string_view> names;
  for (const model::CampaignStep& step : campaign.steps()) {
    if (!campaign.plan().has_agents()) names.insert(step.target().name());
    for (const model::Vitals& vitals : step.before()) names.insert(vitals.cluster());
  }
  reports::ConditionList list;
  for (const auto& cluster : situation.fleet.clusters) {
    if (names.contains(cluster->name())) reports::add_cluster_conditions(situation, *cluster, list);
  }
  std::erase_if(list, [](const reports::Condition& one) { return !one.stops_work() && !one.needs_attention(); });
  std::ranges::sort(list, reports::is_worse);
  json::array items;
  for (const reports::Condition& one : list | std::views::take(kConditionsShown)) items.push_back(api::present(one));
  return items;
}

asio::awaitable<Result<model::Campaign>> read_campaign(const Call& call) {
  const std::string id = call.parameters[0];
  const auto head = call.foundation.front.head();
  Result<model::Campaign> found;
  if (const model::Campaign* open = state::find_campaign(*head, id)) {
    found = *open;
  } else {
    std::function<Result<model::Campaign>()> read = [&log = call.foundation.log, id] {
      return store::CampaignView(log).finished(id);
    };
    found = co_await call.foundation.reads.run<model::Campaign>(call.exchange, std::move(read));
  }
  const bool is_unknown =
      found ? !auth::may_see(call.caller, found->tenant()) : found.error().code == ErrorCode::kNotFound;
  if (!is_unknown || call.caller.tenant.empty()) co_return found;
  // The same for another tenant's and for one that does not exist.
  co_return fail(ErrorCode::kNotFound, "your tenant has no campaign " + id +
                                           ": the platform's campaigns are in your clusters' calendar and audit");
}

Result<std::uint64_t> read_cursor(const Page& page) {
  std::uint64_t number = 0;
  const char* const end = page.cursor.data() + page.cursor.size();
  if (page.cursor.empty() || std::from_chars(page.cursor.data(), end, number).ptr == end) return number;
  return fail(ErrorCode::kInvalidArgument, "cursor: is not one that this list gave", "cursor", "cursor");
}

/// The agents are the master's to name: the log knows only those with a node.
asio::awaitable<Result<std::vector<model::Target>>> choose_agents(const Call& call, const model::CampaignPlan& plan) {
  using Ledger = Result<reconcile::Ledger>;
  std::function<void(std::function<void(Ledger)>)> start =
      [&front = call.foundation.front](std::function<void(Ledger)> answer) { front.ledger(std::move(answer)); };
  const auto ledger = co_await call.exchange->ask<Ledger>(std::move(start), call.foundation.limits.answer_timeout);
  if (!ledger)
    co_return fail(ErrorCode::kDeadlineExceeded, "the platform did not answer in time", "", "answer_timeout");
  if (!*ledger) co_return std::unexpected(ledger->error());
  std::vector<command::ListedAgent> listed;
  const reconcile::Stock none;
  for (const reconcile::AgentStock& one : ((*ledger)->stock != nullptr ? *(*ledger)->stock : none).agents) {
    command::ListedAgent& agent = listed.emplace_back(one.room.agent_id, one.room.hostname);
    auto attributes = one.room.attributes;
    if (!one.room.zone.empty()) attributes["@zone"] = one.room.zone;
    for (const auto& [key, value] : attributes) {
      agent.attributes.emplace_back().set_key(key);
      agent.attributes.back().set_value(value);
    }
  }
  co_return command::select_agents(plan, listed);
}

/// A script whose filter found nothing must not select everything. The command line and the console of earlier
/// versions send all `members`, and mean nothing by the empty ones.
Result<void> refuse_empty_selection(const json::object& body, const std::string& part,
                                    std::initializer_list<std::string_view> members) {
  const json::object& selection = object_at(body, {part});
  if (std::ranges::all_of(members, [&](std::string_view member) { return selection.contains(member); })) return {};
  for (const auto& [name, value] : selection) {
    const auto is_blank = [](const json::value& label) { return json_at(label, {"value"}) == json::value(""); };
    if (!value.is_array() || (!value.get_array().empty() && std::ranges::none_of(value.get_array(), is_blank)))
      continue;
    const std::string field = part + "." + std::string(name);
    return fail(ErrorCode::kInvalidArgument,
                field + ": an empty list or value selects nothing; leave it out to select any", field,
                "selects_something");
  }
  return {};
}

/// In older installations 0 stands for the default.
Result<void> refuse_empty_waves(const Call& call, const json::object& body) {
  for (const std::string name : {"growth", "size_max", "per_tenant_max", "per_agent_max", "latency_percent_max"}) {
    if (text_at(body, {"waves", name}) == "0" && call.foundation.front.head()->strict_input())
      return command::refuse("waves." + name, "cannot be 0; leave it out for its default", "range");
  }
  return {};
}

/// Takes `confirm` and the reason from the body; the rest is the plan.
Result<command::StartCampaign> read_start(const Call& call) {
  command::StartCampaign start;
  ESAAS_TRY(auto body, read_object(call.request()));
  ESAAS_TRY(start.reason, take_reason(call.request(), body));
  ESAAS_TRY(start.confirm, take_number(body, "confirm"));
  ESAAS_CHECK(from_json(body, start.plan));
  ESAAS_CHECK(refuse_empty_selection(body, "selector", {"tenants", "clusters", "labels", "engine", "version"}));
  ESAAS_CHECK(refuse_empty_selection(body, "agents", {"agents", "attributes", "by", "manual_return"}));
  if (start.plan.has_undoes())
    return fail(ErrorCode::kInvalidArgument, "undoes: can only be set by the server", "undoes", "set_by_the_server");
  ESAAS_CHECK(refuse_empty_waves(call, body));
  if (!start.plan.has_request()) return start;
  // Released clients say "all" with all five parts empty.
  model::Selector parts = start.plan.selector();
  parts.clear_all();
  const bool means_all = start.plan.selector().has_all() ? start.plan.selector().all()
                                                         : object_at(body, {"selector"}).size() == 5 ||
                                                               !call.foundation.front.head()->strict_input();
  if (parts.ByteSizeLong() == 0 && !means_all)
    return command::refuse("selector", "selects nothing; set all to true for every cluster", "selects_something");
  json::object request{{"request", body.at("request")}};
  ESAAS_CHECK(read_operation(request, call.caller, "request"));
  return start;
}

Answer submit_start(Call& call, command::StartCampaign start, const ChangeOptions& options,
                    std::vector<LeftOut> left_out) {
  const model::Request::KindCase kind = start.plan.request().kind_case();
  start.plan.clear_unconfirmed();
  if (!start.confirm && call.foundation.front.head()->strict_input()) start.plan.set_unconfirmed(true);
  auto submission = make_submission(call, std::move(start), options);
  if (options.dry_run) {
    auto previewed = co_await preview_campaign(call, std::move(submission), std::move(left_out));
    if (!previewed) name_in_body(previewed.error(), kind);
    ESAAS_CO_CHECK(previewed);
    co_return http::json_response(*previewed);
  }
  auto accepted = co_await submit(call, std::move(submission));
  if (!accepted && accepted.error().field != "confirm") name_in_body(accepted.error(), kind);
  ESAAS_CO_CHECK(accepted);
  json::object answer{{"campaign_id", accepted->operation_id}, {"left_out", left_out.size()}};
  http::Response response = answer_accepted(std::move(answer), *accepted);
  response.headers.emplace_back("Location", "/v1/campaigns/" + accepted->operation_id);
  co_return response;
}

struct Undoing {
  std::vector<model::Target> targets;
  std::vector<LeftOut> left_out;
};

/// The last that was changed is the first to be undone.
Result<Undoing> work_out_undo(const store::EventLog& log, const model::Campaign& campaign, const loop::Picture& fleet,
                              bool is_confirmed) {
  ESAAS_TRY(auto steps, store::CampaignView(log).steps(campaign.id()));
  std::ranges::sort(steps, std::greater<>{}, &model::CampaignStep::seq);
  Undoing undoing;
  for (const model::CampaignStep& step : steps) {
    if (step.operations().empty()) continue;
    const std::string& name = step.target().name();
    const auto cluster =
        std::ranges::lower_bound(fleet.clusters, name, {}, [](const auto& one) -> auto& { return one->name(); });
    if (cluster == fleet.clusters.end() || (*cluster)->name() != name || (*cluster)->created_seq() > step.seq()) {
      undoing.left_out.push_back({name, "The cluster was deleted."});
      continue;
    }
    auto undo = store::UndoView(log).undo(step.operations(0), **cluster, fleet.operations, is_confirmed ? name : "");
    if (!undo && undo.error().code != ErrorCode::kConflict) return std::unexpected(undo.error());
    if (!undo) {
      undoing.left_out.push_back({name, undo.error().detail});
      continue;
    }
    model::Target& target = undoing.targets.emplace_back();
    target.set_name(name);
    target.set_revision((*cluster)->revision());
    target.mutable_undo()->Assign(undo->requests.begin(), undo->requests.end());
  }
  return undoing;
}

Answer control(Call& call, command::CampaignVerb verb) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::ControlCampaign control{.campaign = call.parameters[0], .verb = verb};
  ESAAS_CO_TRY(control.reason, take_reason(call.request(), body));
  const bool skips = verb == command::CampaignVerb::kSkip;
  if (skips) {
    ESAAS_CO_TRY(control.target, take_text(body, "target"));
  }
  ESAAS_CO_CHECK(refuse_rest(body, skips ? "target, reason" : "reason"));
  json::object nothing;
  co_return co_await answer_change(call, std::move(control), options, std::move(nothing));
}

}  // namespace

Answer start_campaign(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(command::StartCampaign start, read_start(call));
  if (start.plan.has_request() && options.rehearsal != model::REHEARSAL_UNSPECIFIED)
    start.plan.mutable_request()->set_rehearsal(options.rehearsal);
  if (start.plan.has_agents() && call.caller.administers_all()) {
    ESAAS_CO_CHECK(command::settle_plan(start.plan));
    ESAAS_CO_TRY(start.targets, co_await choose_agents(call, start.plan));
  }
  std::vector<LeftOut> none;
  co_return co_await submit_start(call, std::move(start), options, std::move(none));
}

Answer undo_campaign(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::StartCampaign start;
  ESAAS_CO_TRY(start.reason, take_reason(call.request(), body));
  ESAAS_CO_TRY(start.confirm, take_number(body, "confirm"));
  ESAAS_CO_TRY(model::Campaign campaign, co_await read_campaign(call));
  if (!campaign.plan().has_request())
    co_return fail(ErrorCode::kConflict, "only a campaign with a request for clusters can be undone", "",
                   "has_an_inverse");
  ESAAS_CO_CHECK(refuse_empty_waves(call, body));
  const bool has_waves = body.contains("waves");
  if (has_waves) ESAAS_CO_CHECK(from_json(body.at("waves"), *start.plan.mutable_waves()));
  if (!has_waves) *start.plan.mutable_waves() = campaign.plan().waves();
  start.plan.mutable_waves()->clear_canaries();
  start.plan.set_undoes(campaign.id());
  body.erase("waves");
  ESAAS_CO_CHECK(refuse_rest(body, "waves, confirm, reason"));
  if (start.reason.empty()) start.reason = "undo of " + campaign.id();
  std::function<Result<Undoing>()> read =
      [&log = call.foundation.log, campaign, fleet = call.foundation.front.picture(),
       is_confirmed = start.confirm.has_value()] { return work_out_undo(log, campaign, fleet, is_confirmed); };
  ESAAS_CO_TRY(Undoing undoing,
               co_await call.foundation.reads.run<Undoing>(call.exchange, std::move(read), ReadKind::kScan));
  start.targets = std::move(undoing.targets);
  const std::string first = undoing.left_out.empty() ? "" : "; " + undoing.left_out.front().why;
  auto answer = co_await submit_start(call, std::move(start), options, std::move(undoing.left_out));
  if (!answer && answer.error().rule == "selects_something")
    answer.error().detail = "nothing of " + campaign.id() + " can be undone" + first;
  co_return answer;
}

Answer pause_campaign(Call& call) { return control(call, command::CampaignVerb::kPause); }
Answer continue_campaign(Call& call) { return control(call, command::CampaignVerb::kContinue); }
Answer skip_in_campaign(Call& call) { return control(call, command::CampaignVerb::kSkip); }
Answer cancel_campaign(Call& call) { return control(call, command::CampaignVerb::kCancel); }
Answer override_campaign(Call& call) { return control(call, command::CampaignVerb::kOverride); }

Answer get_campaign(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(model::Campaign campaign, co_await read_campaign(call));
  json::object shown = present(campaign, *call.foundation.front.head());
  if (campaign.steps().empty()) co_return http::json_response(shown);
  const auto situation = situation_of(call, campaign.tenant());
  std::function<Result<json::array>()> read = [situation, open = std::move(campaign)] {
    return conditions_of_wave(*situation, open);
  };
  // A busy read pool must not end the wait of a script.
  auto conditions = co_await call.foundation.reads.run<json::array>(call.exchange, std::move(read));
  if (conditions) shown["conditions"] = std::move(*conditions);
  co_return http::json_response(shown);
}

Answer list_campaigns(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  std::string tenant = query.text("tenant");
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(const std::uint64_t before_seq, read_cursor(page));
  bind_tenant(call, tenant);
  const auto head = call.foundation.front.head();
  using Finished = store::CampaignView::Page;
  std::function<Result<Finished>()> read = [&log = call.foundation.log, tenant, before_seq, limit = page.limit] {
    return store::CampaignView(log).all_finished(tenant, before_seq, limit);
  };
  ESAAS_CO_TRY(Finished finished, co_await call.foundation.reads.run<Finished>(call.exchange, std::move(read)));
  json::array items;
  for (auto open = head->campaigns().rbegin(); before_seq == 0 && open != head->campaigns().rend(); ++open) {
    const bool has_ended = std::ranges::count(finished.campaigns, open->id(), &model::Campaign::id) > 0;
    if (!has_ended && (tenant.empty() || open->tenant() == tenant)) items.push_back(present(*open, *head));
  }
  for (model::Campaign& campaign : finished.campaigns) items.push_back(present(std::move(campaign), *head));
  json::object answer{{"items", std::move(items)}};
  if (finished.next_before_seq != 0) answer["next_cursor"] = std::to_string(finished.next_before_seq);
  co_return http::json_response(answer);
}

Answer list_campaign_steps(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  const std::string status =
      query.choice("status", "any|waiting|running|stuck|watched|succeeded|regressed|failed|skipped|refused");
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_CHECK(read_cursor(page));
  ESAAS_CO_TRY(const model::Campaign campaign, co_await read_campaign(call));
  model::StepStatus wanted = model::STEP_STATUS_UNSPECIFIED;
  std::string upper = "STEP_STATUS_" + status;
  std::ranges::transform(upper, upper.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  model::StepStatus_Parse(upper, &wanted);
  std::function<Result<json::object>()> read = [&log = call.foundation.log, campaign, page,
                                                wanted]() -> Result<json::object> {
    ESAAS_TRY(const auto steps, store::CampaignView(log).steps(campaign.id()));
    PageBuilder builder(page);
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const model::CampaignStep* open =
          state::is_under_way(steps[i]) ? state::find_step(campaign, steps[i].target().name()) : nullptr;
      const model::CampaignStep& step =
          open != nullptr && open->status() == model::STEP_STATUS_WATCHED ? *open : steps[i];
      if ((wanted != model::STEP_STATUS_UNSPECIFIED && step.status() != wanted) || !builder.is_after_cursor(padded(i)))
        continue;
      if (!builder.add(padded(i), esaas::to_json(step))) break;
    }
    return builder.finish();
  };
  ESAAS_CO_TRY(const json::object answer,
               co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read)));
  co_return http::json_response(answer);
}

}  // namespace esaas::api
