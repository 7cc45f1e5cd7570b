#include "api/routes/dry_run.h"

#include <algorithm>

#include "api/routes/billing/quote_text.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/look.h"
#include "api/routes/operations/fit_preview.h"
#include "api/routes/present.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/events/event.pb.h"
#include "core/model/rule_names.h"
#include "reconcilers/fleet/preview/outlook.h"
#include "reconcilers/fleet/preview/preview_json.h"
#include "reconcilers/fleet/preview/write_block.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

/// Shared with the read pool.
struct PreviewedSteps {
  std::chrono::steady_clock::time_point began = std::chrono::steady_clock::now();
  std::vector<std::string> ids;
  std::vector<model::Request> requests;
  bool is_queued = false;
  std::shared_ptr<const state::Cluster> before;
  Result<reconcile::Observation> seen = fail(ErrorCode::kUnavailable, "");
  Room room;
  std::shared_ptr<const state::Cluster> used;
  std::string direct_clients;
  std::vector<reconcile::Preview> previews;
};

/// A preview is of use without the engine's answer, and the usual load balancers end a request after 60 s.
std::chrono::milliseconds time_left(const Call& call, const PreviewedSteps& steps) {
  const auto spent = std::chrono::ceil<std::chrono::milliseconds>(std::chrono::steady_clock::now() - steps.began);
  return std::max(call.exchange->limits.answer_timeout * 3 / 2 - spent, std::chrono::milliseconds{1});
}

asio::awaitable<void> look_for_direct_clients(const Call& call, PreviewedSteps& steps) {
  std::string name = reconcile::cluster_with_direct_clients(*steps.before, steps.requests.front());
  if (name.empty()) co_return;
  steps.used = find_cluster(call, name).value_or(nullptr);
  if (steps.used == nullptr) co_return;
  reconcile::Questions questions = reconcile::questions_about_clients();
  const auto seen = co_await look_at(call, std::move(name), std::move(questions), time_left(call, steps));
  steps.direct_clients = reconcile::direct_clients_outlook(*steps.before, *steps.used, seen ? &*seen : nullptr);
}

/// A preview is of use without the platform's answer.
constexpr std::chrono::seconds kVettingTimeout{10};

asio::awaitable<void> ask_platform(const Call& call, std::shared_ptr<PreviewedSteps> steps) {
  using Refusals = std::vector<std::string>;
  const auto starts_nodes = [](const reconcile::Preview& one) { return one.nodes.added + one.nodes.restarted > 0; };
  if (std::ranges::none_of(steps->previews, starts_nodes)) co_return;
  reconcile::Preview& last = steps->previews.back();
  std::function<void(std::function<void(Refusals)>)> start = [&](std::function<void(Refusals)> answer) {
    call.foundation.front.vet(std::make_shared<const state::Cluster>(last.after), std::move(answer));
  };
  const auto refusals = co_await call.exchange->ask<Refusals>(std::move(start), kVettingTimeout);
  if (!refusals) co_return;
  last.sentences.insert(last.sentences.begin(), refusals->begin(), refusals->end());
  last.obstacles.insert(last.obstacles.begin(), refusals->begin(), refusals->end());
}

asio::awaitable<Result<std::shared_ptr<PreviewedSteps>>> judge_steps(const Call& call, const loop::Preview& checked,
                                                                     std::vector<model::Request> later) {
  const auto steps = std::make_shared<PreviewedSteps>();
  for (const event::Event& event : checked.events) {
    if (!event.has_operation_requested()) continue;
    steps->ids.push_back(event.operation_id());
    steps->requests.push_back(event.operation_requested().request());
  }
  std::ranges::move(later, std::back_inserter(steps->requests));
  if (steps->ids.empty()) co_return steps;
  std::string name = checked.cluster->name();
  const auto tenant = call.foundation.front.tenant(checked.cluster->tenant());
  const auto meters = call.foundation.front.status().copy_tallies;
  const auto meter = meters != nullptr && meters->contains(name) ? meters->at(name) : nullptr;
  if (!steps->requests.front().has_create()) {
    const auto waits = [&](const std::string& id) {
      return std::ranges::contains(checked.cluster->queued_operations(), id);
    };
    steps->is_queued = !std::ranges::contains(steps->ids, checked.cluster->active_operation()) &&
                       std::ranges::any_of(steps->ids, waits);
    ESAAS_CO_TRY(steps->before, steps->is_queued ? find_cluster_to_be(call, name) : find_cluster(call, name));
    auto questions = reconcile::questions_for(*steps->before, steps->requests, tenant.get());
    if (questions)
      steps->seen = co_await look_at(call, std::move(name), std::move(*questions), time_left(call, *steps));
    co_await look_for_direct_clients(call, *steps);
  }
  if (std::ranges::any_of(steps->requests, reconcile::may_need_room))
    steps->room = co_await look_at_room(call, checked.cluster->tenant());
  std::function<Result<void>()> judge = [steps, tenant, meter, now = call.foundation.now(),
                                         deadline = call.foundation.setup.proxy_move_max] {
    steps->previews =
        reconcile::preview_each(steps->requests, {.cluster = steps->before.get(),
                                                  .is_queued = steps->is_queued,
                                                  .tenant = tenant.get(),
                                                  .seen = steps->seen ? &*steps->seen : nullptr,
                                                  .why_unseen = steps->seen ? "" : steps->seen.error().detail,
                                                  .room = steps->room.offers.get(),
                                                  .why_no_room = steps->room.why_none,
                                                  .meter = meter.get(),
                                                  .used = steps->used.get(),
                                                  .direct_clients = steps->direct_clients,
                                                  .now = now,
                                                  .proxy_move_max = deadline});
    return Result<void>();
  };
  ESAAS_CO_CHECK(co_await call.foundation.reads.run<void>(call.exchange, std::move(judge)));
  co_await ask_platform(call, steps);
  co_return steps;
}

Result<json::object> priced(const Call& call, const loop::Preview& checked, const state::Cluster* before,
                            const reconcile::Preview& preview) {
  json::object object = to_json(checked);
  for (auto& member : reconcile::json_of(preview)) object[member.key()] = std::move(member.value());
  const billing::PriceBook book = price_book_of(*call.foundation.front.head());
  ESAAS_TRY(const auto monthly, monthly_cost(book, before, preview.after, call.foundation.now()));
  if (monthly) object["impact"].as_object()["cost"] = monthly->shown();
  json::object& cost = object["cost"].emplace_object();
  if (before != nullptr) {
    ESAAS_TRY(cost["before"], present_quote(call, *before));
  }
  ESAAS_TRY(cost["after"], present_quote(call, preview.after));
  return object;
}

}  // namespace

asio::awaitable<Result<loop::Preview>> ask_for_preview(const Call& call, loop::Submission submission) {
  using Previewed = Result<loop::Preview>;
  std::function<void(std::function<void(Previewed)>)> start = [&front = call.foundation.front,
                                                               &submission](std::function<void(Previewed)> answer) {
    front.preview(std::move(submission), std::move(answer));
  };
  co_return co_await ask_in_share(call.exchange, call.foundation.shares->previews, std::move(start),
                                  "the controller did not answer in time; a preview changes nothing");
}

asio::awaitable<Result<Previews>> preview_operations(const Call& call, const loop::Preview& checked) {
  std::vector<model::Request> none;
  ESAAS_CO_TRY(const auto steps, co_await judge_steps(call, checked, std::move(none)));
  Previews all{json::array(), reconcile::json_of(reconcile::Impact())};
  if (steps->ids.empty()) co_return all;
  for (std::size_t at = 0; at < steps->ids.size(); ++at) {
    loop::Preview own = at == 0 ? loop::Preview{{}, checked.next, checked.holds} : loop::Preview();
    std::ranges::copy_if(checked.events, std::back_inserter(own.events),
                         [&](const event::Event& event) { return event.operation_id() == steps->ids[at]; });
    const state::Cluster* before = at == 0 ? steps->before.get() : &steps->previews[at - 1].after;
    ESAAS_CO_TRY(all.steps.emplace_back(nullptr), priced(call, own, before, steps->previews[at]));
  }
  ESAAS_CO_TRY(json::object whole,
               priced(call, {}, steps->before.get(), reconcile::as_one(std::move(steps->previews))));
  all.impact = std::move(whole["impact"].as_object());
  co_return all;
}

asio::awaitable<Result<json::object>> preview_with_later(const Call& call, loop::Submission first,
                                                         std::vector<model::Request> later) {
  std::string name = std::get<command::SubmitOperation>(first.command).cluster;
  const std::string version = std::get<command::SubmitOperation>(first.command).request.upgrade().version();
  const auto cluster = call.foundation.front.cluster(name);
  auto checked = co_await ask_for_preview(call, std::move(first));
  if (!checked && cluster != nullptr && !version.empty() && reconcile::is_of_plugins(checked.error())) {
    const auto seen = co_await look_at(call, std::move(name), reconcile::Questions());
    if (seen) checked.error() = reconcile::with_other_obstacles(checked.error(), *cluster, version, *seen);
  }
  ESAAS_CO_CHECK(checked);
  if (const auto& events = checked->events; events.size() == 2 && events.back().has_operation_finished()) {
    reconcile::Preview nothing;
    nothing.sentences.push_back(events.back().operation_finished().detail());
    nothing.fit.text = reconcile::kNeedsNoRoom;
    nothing.after = *checked->cluster;
    co_return priced(call, *checked, &nothing.after, nothing);
  }
  ESAAS_CO_TRY(const auto steps, co_await judge_steps(call, *checked, std::move(later)));
  co_return priced(call, *checked, steps->before.get(), reconcile::as_one(std::move(steps->previews)));
}

asio::awaitable<Result<json::object>> preview_operation(const Call& call, loop::Submission submission) {
  return preview_with_later(call, std::move(submission), {});
}

json::object to_json(const loop::Preview& preview) {
  json::object object{{"dry_run", true}};
  auto& events = object["events"].emplace_array();
  for (const auto& event : preview.events) events.push_back(present(event));
  auto& next = object["next"].emplace_array();
  for (const auto& event : preview.next) next.push_back(present(event));
  auto& holds = object["holds"].emplace_array();
  for (const auto& hold : preview.holds) {
    if (reconcile::is_only_of_dry_run(hold)) continue;
    holds.emplace_back(esaas::to_json(hold)).as_object()["blocked_by"] = model::block_name(hold.rule());
  }
  return object;
}

asio::awaitable<Result<http::Response>> answer_preview(const Call& call, loop::Submission submission) {
  ESAAS_CO_TRY(const auto previewed, co_await ask_for_preview(call, std::move(submission)));
  co_return http::json_response(to_json(previewed));
}

}  // namespace esaas::api
