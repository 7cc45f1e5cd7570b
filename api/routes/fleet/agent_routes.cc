// The agents that nodes have their places on: which are to be left by what runs there, and which are lost.

#include <boost/json/array.hpp>

#include <chrono>
#include <map>

#include "api/routes/body.h"
#include "api/routes/fleet/secret_files.h"
#include "api/routes/handlers.h"
#include "api/routes/operations/many_previews.h"
#include "api/routes/page.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/events/event.pb.h"
#include "core/model/task_state.h"
#include "reconcilers/runtime/gateway/table.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

struct Agent {
  std::string hostname;
  json::array nodes;
  json::array evacuations;
  json::array kept;
  model::Quantities reserved;
};
using Agents = std::map<std::string, Agent>;  // by id

std::string_view name_of_cause(model::EvacuationCause cause) {
  switch (cause) {
    case model::EVACUATION_CAUSE_MAINTENANCE: return "maintenance";
    case model::EVACUATION_CAUSE_DRAINED: return "drained";
    case model::EVACUATION_CAUSE_CORDONED: return "cordoned";
    case model::EVACUATION_CAUSE_DOWNTIME: return "downtime";
    default: return "requested";
  }
}

json::object present(const state::Evacuation& one) {
  json::object object{{"cause", name_of_cause(one.cause())}, {"since", to_rfc3339(from_us(one.since_at_us()))}};
  if (one.begins_at_us() != 0) object["begins_at"] = to_rfc3339(from_us(one.begins_at_us()));
  if (one.lasts_us() != 0) {
    object["lasts_s"] = std::chrono::duration_cast<std::chrono::seconds>(Duration{one.lasts_us()}).count();
  }
  if (one.has_downtime()) object["downtime"] = esaas::to_json(one.downtime());
  if (!one.reason().empty()) object["reason"] = one.reason();
  return object;
}

Agents agents_of(const loop::Picture& fleet) {
  Agents agents;
  for (const auto& cluster : fleet.clusters) {
    for (const state::Node& node : cluster->nodes()) {
      if (node.place_status() == state::PLACE_STATUS_NONE || !model::has_machine(node.place())) continue;
      Agent& agent = agents[node.place().agent_id()];
      agent.hostname = node.place().hostname();
      const model::Resources& held = node.place().resources();
      agent.reserved.set_cpus_milli(agent.reserved.cpus_milli() + held.cpus_milli());
      agent.reserved.set_mem_mib(agent.reserved.mem_mib() + held.mem_mib());
      agent.reserved.set_disk_mib(agent.reserved.disk_mib() + held.disk_mib());
      agent.nodes.push_back(json::object{{"cluster", cluster->name()},
                                         {"node", node.name()},
                                         {"task", node.has_task() ? model::name_of(node.task().state()) : "none"},
                                         {"leaves", node.removing()}});
    }
    for (const model::Kept& kept : cluster->kept().items()) {
      if (!kept.has_volume() || kept.purge_seq() != 0) continue;
      Agent& agent = agents[kept.volume().agent_id()];
      agent.hostname = kept.volume().hostname();
      const std::int64_t until_at_us = cluster->has_deleted() ? cluster->deleted().until_at_us() : kept.until_at_us();
      agent.kept.push_back(json::object{
          {"cluster", cluster->name()}, {"name", kept.name()}, {"until_at", to_rfc3339(from_us(until_at_us))}});
    }
  }
  for (const state::Evacuation& one : fleet.head->evacuations()) {
    Agent& agent = agents[one.agent_id()];
    agent.hostname = one.hostname();
    agent.evacuations.push_back(present(one));
  }
  return agents;
}

void add_gaps(const reports::Gaps& gaps, json::object& agent) {
  json::array& kinds = agent["not_enforced"].emplace_array();
  for (const std::string_view kind : reports::kGapKinds) {
    if (gaps.kinds.contains(kind)) kinds.emplace_back(kind);
  }
  if (!gaps.why_unknown.empty()) agent["limits_unknown"] = gaps.why_unknown;
}

json::array present(const std::set<reports::Door>& doors) {
  json::array items;
  for (const reports::Door& door : doors) items.push_back(json::object{{"address", door.address}, {"port", door.port}});
  return items;
}

/// The clusters that the events concern.
std::vector<ManyPreviews::Row> rows_of(const loop::Picture& fleet, const std::vector<event::Event>& events) {
  using Kind = reconcile::AgentWork::Kind;
  const event::EvacuationBegan& began = events.front().evacuation_began();
  const Kind kind = !events.front().has_evacuation_began() ? Kind::kLoss
                    : began.has_downtime()                 ? Kind::kReboot
                                                           : Kind::kEvacuation;
  std::vector<ManyPreviews::Row> rows;
  for (const auto& cluster : fleet.clusters) {
    reconcile::AgentWork work{kind, {}, std::chrono::seconds{began.downtime().reboot_s()}};
    if (kind != Kind::kLoss) work.nodes = reconcile::nodes_on_agent(*cluster, began.agent_id());
    for (const event::Event& event : events) {
      if (event.has_node_declared_lost() && event.cluster() == cluster->name())
        work.nodes.push_back(event.node_declared_lost().node());
    }
    if (!work.nodes.empty()) rows.push_back({.cluster = cluster, .agents = {std::move(work)}});
  }
  return rows;
}

void add_consequences(const json::object& of_cluster, json::object& answer) {
  for (const json::value& sentence : array_at(of_cluster, {"consequences"}))
    answer.emplace("consequences", json::array()).first->value().as_array().push_back(sentence);
}

Answer answer_with_impact(Call& call, loop::Submission submission) {
  const bool evacuates = std::holds_alternative<command::EvacuateAgent>(submission.command);
  ESAAS_CO_TRY(const loop::Preview checked, co_await ask_for_preview(call, std::move(submission)));
  json::object answer = to_json(checked);
  if (evacuates)
    ESAAS_CO_CHECK(co_await add_evacuation(call, checked.events.front().evacuation_began().agent_id(), answer));
  const auto rows = rows_of(call.foundation.front.picture(), checked.events);
  const auto previews = std::make_shared<ManyPreviews>(call);
  ESAAS_CO_CHECK(co_await previews->add(call, rows));
  co_await previews->ask_clusters(call);
  answer["impact"] = previews->sums().at("impact");
  for (const ManyPreviews::Row& row : rows) add_consequences(previews->find(row.cluster->name())->shown, answer);
  co_return http::json_response(answer);
}

/// Reads the reason, which is all that the body may say, and hands the command over.
template <typename Command>
Answer say(Call& call, Command command) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), object));
  ESAAS_CO_CHECK(refuse_rest(object, "reason"));
  auto submission = make_submission(call, std::move(command), options);
  if (options.dry_run && !std::is_same_v<Command, command::ReturnAgent>)
    co_return co_await answer_with_impact(call, std::move(submission));
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  co_return http::json_response(json::object{{"seq", accepted.seq}}, 202);
}

}  // namespace

Result<http::Response> list_agents(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  ESAAS_CHECK(query.done());
  PageBuilder builder(page);
  const Foundation& foundation = call.foundation;
  const loop::Picture fleet = foundation.front.picture();
  const auto survey = foundation.front.status().survey;
  std::map<std::string, reports::Gaps> gaps;
  if (survey) gaps = reports::gaps_by_agent(fleet, *survey, foundation.firewall->current_at(foundation.now()));
  for (auto& [id, agent] : agents_of(fleet)) {
    if (!builder.is_after_cursor(id)) continue;
    json::object item{{"agent_id", id},
                      {"hostname", agent.hostname},
                      {"reserved", esaas::to_json(agent.reserved)},
                      {"nodes", std::move(agent.nodes)},
                      {"evacuations", std::move(agent.evacuations)}};
    if (!agent.kept.empty()) item["kept"] = std::move(agent.kept);
    if (const auto found = gaps.find(id); found != gaps.end()) add_gaps(found->second, item);
    if (!builder.add(id, std::move(item))) break;
  }
  return http::json_response(builder.finish());
}

Result<http::Response> list_firewall(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  const std::string address = query.text("address");
  const auto asked_at = query.flag("in_force") ? std::optional(call.foundation.now()) : std::nullopt;
  ESAAS_CHECK(query.done());
  PageBuilder builder(page);
  const Foundation& foundation = call.foundation;
  for (const auto& [name, doors] : foundation.firewall->read(foundation.front, address, asked_at)) {
    if (!builder.is_after_cursor(name)) continue;
    json::object item{{"cluster", name},
                      {"group", doors.group},
                      {"reachable", present(doors.reachable)},
                      {"guarded", present(doors.guarded)},
                      {"peers", json::array(doors.peers.begin(), doors.peers.end())}};
    if (foundation.gateways != nullptr) {
      const model::Gateways& gateways = foundation.gateways->gateways();
      item["gateway_ports"] = std::to_string(gateways.first_port) + "-" + std::to_string(gateways.last_port);
    }
    if (!builder.add(name, std::move(item))) break;
  }
  return http::json_response(builder.finish());
}

Result<http::Response> get_task_secrets(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  SecretFiles* files = call.foundation.secret_files;
  auto script = files == nullptr ? std::nullopt : files->collect(call.parameters[0], call.foundation.now());
  if (!script) return fail(ErrorCode::kNotFound, "the ticket is used, too old, or from before the controller's start");
  http::Response response;
  response.content_type = "text/plain; charset=utf-8";
  response.body = std::move(*script);
  return response;
}

Answer evacuate_agent(Call& call) {
  command::EvacuateAgent command;
  command.agent = call.parameters[0];
  return say(call, std::move(command));
}

Answer reboot_agent(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::RebootAgent command;
  command.agent = call.parameters[0];
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), body));
  ESAAS_CO_TRY(const auto deadline_s, take_number(body, "deadline_s"));
  command.deadline_s = deadline_s.value_or(0);
  if (const json::value* manual = body.if_contains("manual_return"); manual != nullptr && manual->is_bool()) {
    command.manual_return = manual->get_bool();
    body.erase("manual_return");
  }
  ESAAS_CO_CHECK(refuse_rest(body, "deadline_s, manual_return (true or false), reason"));
  auto submission = make_submission(call, std::move(command), options);
  if (options.dry_run) co_return co_await answer_with_impact(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  co_return answer_accepted({}, accepted);
}

Answer return_agent(Call& call) {
  command::ReturnAgent command;
  command.agent = call.parameters[0];
  return say(call, std::move(command));
}

/// The master is asked first which agents it has: what is on one of them is not lost.
Answer declare_agent_lost(Call& call) {
  using Ledger = Result<reconcile::Ledger>;
  ESAAS_CO_TRY([[maybe_unused]] const auto options, read_change_options(call));
  std::function<void(std::function<void(Ledger)>)> start =
      [&front = call.foundation.front](std::function<void(Ledger)> answer) { front.ledger(std::move(answer)); };
  const auto ledger = co_await call.exchange->ask<Ledger>(std::move(start), call.foundation.limits.answer_timeout);
  if (!ledger)
    co_return fail(ErrorCode::kDeadlineExceeded, "the platform did not answer in time", "", "answer_timeout");
  if (!*ledger) co_return std::unexpected(ledger->error());
  command::DeclareLost command;
  command.agent = call.parameters[0];
  co_return co_await say(call, std::move(command));
}

Answer declare_node_lost(Call& call) {
  command::DeclareLost command;
  command.cluster = call.parameters[0];
  command.node = call.parameters[1];
  return say(call, std::move(command));
}

}  // namespace esaas::api
