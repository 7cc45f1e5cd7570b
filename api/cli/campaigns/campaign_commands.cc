// esaas campaign ...

#include <boost/json/array.hpp>

#include <iostream>
#include <map>
#include <memory>

#include "api/cli/campaigns/campaign_text.h"
#include "api/cli/campaigns/campaign_wait.h"
#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "api/cli/unit_text.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct CampaignOptions {
  std::string campaign, target, status;
  std::string subject;  // the version, or the request
  std::string group, repository, engine, version, by, reboot, watch;
  std::vector<std::string> tenants, labels, names, canaries;
  std::map<std::string, std::optional<std::uint32_t>> waves;  // by field
  std::optional<std::uint64_t> confirm;
  bool is_all = false;
  bool manual_return = false;
  std::size_t limit = 50;
  ChangeOptions change = {.reason = {}, .idempotency_key = {}, .if_match = {}, .timeout_s = 0};
};
using Options = std::shared_ptr<CampaignOptions>;
using Run = std::function<int(const Session&, const CampaignOptions&)>;

/// KEY alone has no value, and matches any.
json::array labels_of(const std::vector<std::string>& texts) {
  json::array labels;
  for (const std::string& text : texts) {
    const std::size_t end = text.find_first_of("=:");
    json::object label{{"key", text.substr(0, end)}};
    if (end != std::string::npos) label["value"] = text.substr(end + 1);
    labels.push_back(std::move(label));
  }
  return labels;
}

/// The options that were given. An empty member would select nothing.
json::object given(const json::object& selection) {
  json::object some;
  for (const auto& [name, value] : selection) {
    if (value != json::value("") && value != json::value(false) && value != json::value(json::array()))
      some[name] = value;
  }
  return some;
}

int print_outlook(const Session& session, json::object preview) {
  if (session.json) {
    session.print_data(preview);
    return kSuccess;
  }
  json::array& items = preview["items"].as_array();
  describe_outlook(items);
  std::vector<Column> columns{{"CLUSTER", "name"}, {"TENANT", "tenant"}, {"VERSION", "version", Shown::kInPipe}};
  if (object_at(preview, {"plan"}).contains("agents")) columns = {{"AGENT", "name"}, {"GROUP", "group"}};
  columns.insert(columns.end(),
                 {{"OUTCOME", "outcome"}, {"WAVE", "wave"}, {"BEGINS", "begins_at"}, {"DETAIL", "what"}});
  if (!items.empty()) std::cout << session.text_of(items, columns);
  (session.output == "csv" ? std::cerr : std::cout) << session.prose(outlook_summary(preview));
  return kSuccess;
}

/// Adds the waves and the confirmation to the body, and sends it.
int start(const Session& session, const CampaignOptions& options, const std::string& path, json::object body) {
  json::object waves = object_at(body, {"waves"});
  for (const auto& [field, value] : options.waves) {
    if (value) waves[field] = *value;
  }
  if (!options.watch.empty()) waves["watch_s"] = options.watch;
  if (!options.canaries.empty()) waves["canaries"] = json::array(options.canaries.begin(), options.canaries.end());
  if (!waves.empty()) body["waves"] = std::move(waves);
  if (options.confirm) body["confirm"] = *options.confirm;
  auto answer = send_change(session, options.change, "POST", path, body);
  if (!answer) return print_error(answer.error());
  for (const auto& [field, value] : options.waves) {
    if (value == 0U && field != "rejections_per_minute_max")
      session.note("waves." + field + " cannot be 0: its default applies");
  }
  if (options.change.dry_run) return print_outlook(session, std::move(*answer));
  const std::string id = text_at(*answer, {"campaign_id"});
  if (const std::int64_t left_out = number_at(*answer, {"left_out"}); left_out > 0)
    std::cerr << "Clusters that cannot be undone: " << left_out << ". The same command with --dry-run says why.\n";
  if (options.change.wait) {
    std::cerr << id << " accepted\n";
    return wait_for_campaign(session, id, options.change.timeout_s);
  }
  if (session.json) session.print_data(*answer);
  if (!session.json) std::cout << id << " accepted; follow it: esaas campaign wait " << id << "\n";
  return kSuccess;
}

int refuse_all(std::string_view what) {
  std::cerr << "esaas: select " << what << ", or give --all\n";
  return kUsage;
}

int start_for_clusters(const Session& session, const CampaignOptions& options, json::object request) {
  json::object selector{{"tenants", json::array(options.tenants.begin(), options.tenants.end())},
                        {"clusters", json::array(options.names.begin(), options.names.end())},
                        {"labels", labels_of(options.labels)},
                        {"engine", options.engine},
                        {"version", options.version}};
  const bool selects = !options.tenants.empty() || !options.names.empty() || !options.labels.empty() ||
                       !options.engine.empty() || !options.version.empty();
  if (!selects && !options.is_all) return refuse_all("clusters by --tenant, --label, --engine, --running or --cluster");
  if (selects && options.is_all) session.no_effect("--all", "with a selection");
  selector["all"] = !selects;
  return start(session, options, "/v1/campaigns", {{"selector", given(selector)}, {"request", std::move(request)}});
}

int start_request(const Session& session, const CampaignOptions& options) {
  const auto request = options.subject.starts_with('{') ? parse_json(options.subject) : read_data_file(options.subject);
  if (!request) return print_error(request.error());
  if (request->is_object()) return start_for_clusters(session, options, request->get_object());
  return print_error(
      {ErrorCode::kInvalidArgument, options.subject + ": must hold one request, such as {\"restart\": {}}"});
}

int start_for_agents(const Session& session, const CampaignOptions& options) {
  if (options.names.empty() && options.labels.empty() && !options.is_all)
    return refuse_all("agents by --agent or --attribute");
  if (options.is_all && !(options.names.empty() && options.labels.empty()))
    session.no_effect("--all", "with a selection");
  json::object work{{"agents", json::array(options.names.begin(), options.names.end())},
                    {"attributes", labels_of(options.labels)},
                    {"by", options.by == "zone" ? "@zone" : options.by},
                    {"manual_return", options.manual_return}};
  if (!options.reboot.empty()) work["reboot_s"] = options.reboot;
  return start(session, options, "/v1/campaigns", {{"agents", given(work)}});
}

/// The limits of the waves that the options do not name are those of the campaign.
int start_undo(const Session& session, const CampaignOptions& options) {
  const auto shown = session.get(campaign_path(options.campaign));
  if (!shown) return print_error(shown.error());
  return start(session, options, campaign_path(options.campaign, "/undo"),
               {{"waves", object_at(*shown, {"campaign", "plan", "waves"})}});
}

int list(const Session& session, const CampaignOptions& options) {
  auto items = session.list(with_query("/v1/campaigns", {{"tenant", options.target}}), options.limit);
  if (items && !session.json) {
    for (json::value& item : *items) item.as_object()["progress"] = progress_of(item.as_object());
  }
  return session.print_items(items, {{"ID", "campaign.id"},
                                     {"TENANT", "campaign.tenant"},
                                     {"STATUS", "campaign.status"},
                                     {"WAVE", "campaign.wave"},
                                     {"DONE", "progress"},
                                     {"REQUESTED", "campaign.requested_at"},
                                     {"BY", "campaign.requested_by", Shown::kInPipe},
                                     {"WORK", "work"}});
}

int print_steps(const Session& session, const CampaignOptions& options) {
  auto steps =
      session.list(with_query(campaign_path(options.campaign, "/steps"), {{"status", options.status}}), options.limit);
  if (steps && !session.json) describe_steps(*steps);
  return session.print_items(steps, {{"TARGET", "name"},
                                     {"WAVE", "wave"},
                                     {"STATUS", "status"},
                                     {"OPERATION", "operations"},
                                     {"BEGAN", "began_at", Shown::kInPipe},
                                     {"DETAIL", "detail"}});
}

int show(const Session& session, const CampaignOptions& options) {
  auto shown = session.get(campaign_path(options.campaign));
  if (!shown) return print_error(shown.error());
  if (session.json) {
    session.print_data(*shown);
    return kSuccess;
  }
  (*shown)["progress"] = progress_of(*shown);
  std::string text;
  for (const Column& column : std::vector<Column>{{"id", "campaign.id"},
                                                  {"work", "work"},
                                                  {"reason", "campaign.reason"},
                                                  {"status", "campaign.status"},
                                                  {"why", "campaign.why"},
                                                  {"done", "progress"},
                                                  {"emergency", "campaign.emergency.reason"},
                                                  {"requested", "campaign.requested_at"},
                                                  {"finished", "campaign.finished_at"}})
    text += field(*shown, column);
  for (const std::string& line : standing_lines(*shown)) text += line + "\n";
  for (const json::value& one : array_at(*shown, {"conditions"})) {
    const std::string command = text_at(one, {"command"});
    text += "cluster " + text_at(one, {"cluster"}) + ", " + text_at(one, {"type"}) + ": " + text_at(one, {"message"}) +
            "\n  Remedy: " + text_at(one, {"remedy"}) + (command.empty() ? "" : "\n    " + command) + "\n";
  }
  (session.output == "csv" ? std::cerr : std::cout) << session.prose(text) << "\n";
  return print_steps(session, options);
}

CLI::App* add(CLI::App& parent, const std::string& name, const std::string& what, const Options& options,
              Session& session, Action& action, Run run) {
  auto* command = parent.add_subcommand(name, what);
  command->callback([options, run = std::move(run), &session, &action] {
    action = [options, run, &session] { return run(session, *options); };
  });
  return command;
}

void add_wave_options(CLI::App& command, CampaignOptions& options, bool is_for_clusters) {
  add_change_options(command, options.change);
  command.remove_option(command.get_option("--if-match"));
  command.get_option("--wait")->description("Show the waves until the campaign has ended or is paused");
  command.get_option("--timeout")->description("Timeout of --wait; 0: none");
  command.add_option("--wave-max", options.waves["size_max"], "Size of the largest wave; default 100");
  command
      .add_option("--watch", options.watch, "How long each wave is watched before the next, such as 15m; default 5m")
      ->transform(in_unit(Unit::kSeconds));
  command.add_option("--latency-percent", options.waves["latency_percent_max"],
                     "Pause above this share of the latency before; default 200");
  command.add_option("--rejections", options.waves["rejections_per_minute_max"],
                     "Pause above so many new rejections a minute; default 1");
  if (!is_for_clusters) return;
  command.add_option("--growth", options.waves["growth"], "Each wave is so many times the one before; default 2");
  command.add_option("--per-tenant", options.waves["per_tenant_max"],
                     "Clusters of one tenant that change at once; default 5");
  command.add_option("--per-agent", options.waves["per_agent_max"],
                     "Clusters on one agent that change at once; default 2");
  command.add_option("--confirm-count,--confirm", options.confirm,
                     "The number of clusters, where the dry run asks for a confirmation");
}

void add_list_option(CLI::App& command, const std::string& name, std::vector<std::string>& values,
                     const std::string& what) {
  command.add_option(name, values, what + "; repeatable")->allow_extra_args(false);
}

void add_selector(CLI::App& command, CampaignOptions& options) {
  add_list_option(command, "--tenant", options.tenants, "Only this tenant's clusters");
  add_list_option(command, "--label", options.labels, "Only clusters with this label: KEY or KEY=VALUE");
  command.add_option("--engine", options.engine, "Only elasticsearch, or only opensearch");
  command.add_option("--running,--version", options.version,
                     "Only this version, such as 7.17, or a range such as '<7.17.28'");
  add_list_option(command, "--cluster", options.names, "Only this cluster");
  command.add_flag("--all", options.is_all, "All clusters that you may change");
  add_list_option(command, "--canary", options.canaries, "A cluster of the first wave");
  add_wave_options(command, options, true);
}

void add_starts(CLI::App& campaign, const Options& options, Session& session, Action& action) {
  auto* upgrade =
      add(campaign, "upgrade", "Upgrade many clusters in waves", options, session, action,
          [](const Session& of, const CampaignOptions& asked) {
            return start_for_clusters(
                of, asked, {{"upgrade", json::object{{"version", asked.subject}, {"repository", asked.repository}}}});
          });
  upgrade->add_option("to", options->subject, "The new version")->required();
  upgrade->add_option("--repository,--snapshot-to", options->repository,
                      "Snapshot each cluster into its repository of this name first");
  auto* restart = add(campaign, "restart", "Restart the nodes of many clusters in waves", options, session, action,
                      [](const Session& of, const CampaignOptions& asked) {
                        return start_for_clusters(of, asked, {{"restart", json::object{{"group", asked.group}}}});
                      });
  restart->add_option("--group", options->group, "Only this node group");
  auto* move = add(campaign, "move", "Move many clusters to another platform in waves", options, session, action,
                   [](const Session& of, const CampaignOptions& asked) {
                     return start_for_clusters(of, asked, {{"move", json::object{{"platform", asked.subject}}}});
                   });
  move->add_option("--platform,--to", options->subject, "Platform from `esaas installation show --platforms`")
      ->required();
  auto* any = add(campaign, "start", "Apply a request of any kind to many clusters in waves", options, session, action,
                  start_request);
  any->add_option("request", options->subject,
                  R"(JSON such as {"replicas": {"replicas": 2}}, or a JSON or YAML file with it)")
      ->required();
  for (CLI::App* command : {upgrade, restart, move, any}) add_selector(*command, *options);

  auto* agents = add(campaign, "agents", "Make agents safe to stop in turn, a rack or zone at a time", options, session,
                     action, start_for_agents);
  add_list_option(*agents, "--agent", options->names, "Only this agent, by id or host name");
  add_list_option(*agents, "--attribute", options->labels, "Only agents with this attribute: KEY=VALUE");
  agents->add_flag("--all", options->is_all, "All agents");
  agents->add_option("--by", options->by,
                     "Agents that may be down together: an attribute such as rack, or zone; default: one at a time");
  agents
      ->add_option("--reboot", options->reboot,
                   "Nodes stop and wait so long, such as 10m; default: they move to other agents")
      ->transform(in_unit(Unit::kSeconds));
  agents->add_flag("--manual-return", options->manual_return, "An agent is back only with `esaas agent return`");
  add_list_option(*agents, "--canary", options->canaries, "An agent of the first wave");
  add_wave_options(*agents, *options, false);
}

void add_controls(CLI::App& campaign, const Options& options, Session& session, Action& action) {
  struct Control {
    const char* verb;
    const char* what;
    const char* done;
  };
  for (const Control& control :
       {Control{"pause", "Begin no further cluster; operations that have begun go on",
                " is paused; operations that have begun go on"},
        Control{"continue", "Try failed clusters again, accept regressions, and go on", " continues"},
        Control{"skip", "Leave a cluster or an agent out", " leaves it out; if it is paused, continue it"},
        Control{"cancel", "End a campaign; operations that have begun go on",
                " is cancelled; operations that have begun go on"},
        Control{"override", "Pass windows and freezes in an emergency",
                " passes windows, and the freezes that you could lift"}}) {
    const std::string verb = control.verb;
    auto* command =
        add(campaign, verb, control.what, options, session, action,
            [verb, control](const Session& of, const CampaignOptions& asked) {
              const json::object body = verb == "skip" ? json::object{{"target", asked.target}} : json::object{};
              const int result = run_logged_change(of, asked.change, "POST", campaign_path(asked.campaign, "/" + verb),
                                                   body, asked.campaign + control.done);
              if (result == kSuccess && (verb == "cancel" || verb == "skip"))
                tell_agents_that_stay_out(of, asked.campaign);
              return result;
            });
    command->add_option("campaign", options->campaign, "The campaign's id, such as campaign-17")->required();
    if (verb == "skip")
      command->add_option("target", options->target, "A cluster, or an agent's id or host name")->required();
    command->add_option("--reason", options->change.reason, "Reason for the change, kept in the audit log")
        ->required(verb == "override");
  }
}

}  // namespace

void add_campaign_commands(CLI::App& app, Session& session, Action& action) {
  auto* campaign = app.add_subcommand("campaign", "Change many clusters or agents in waves, with one request");
  campaign->require_subcommand(1);
  const auto options = std::make_shared<CampaignOptions>();
  add_starts(*campaign, options, session, action);
  auto* listing = add(*campaign, "list", "List campaigns: the open ones, then the finished, newest first", options,
                      session, action, list);
  listing->add_option("--tenant", options->target, "Only this tenant's");
  add_limit(*listing, options->limit);
  const auto about_one = [&](const std::string& name, const std::string& what, Run run) {
    auto* command = add(*campaign, name, what, options, session, action, std::move(run));
    command->add_option("campaign", options->campaign, "The campaign's id, such as campaign-17")->required();
    return command;
  };
  add_limit(*about_one("show", "Show a campaign and its first steps", show), options->limit);
  auto* steps = about_one("steps", "List what has become of each cluster or agent", print_steps);
  steps->add_option("--status", options->status,
                    "waiting, running, stuck, watched, succeeded, regressed, failed, skipped or refused");
  add_limit(*steps, options->limit);
  auto* wait =
      about_one("wait", "Show the waves until the campaign has ended or is paused; the exit code is its result",
                [](const Session& of, const CampaignOptions& asked) {
                  return wait_for_campaign(of, asked.campaign, asked.change.timeout_s);
                });
  auto* ready =
      about_one("ready", "Print each agent's host name when it becomes safe to stop, until the campaign has ended",
                [](const Session& of, const CampaignOptions& asked) {
                  return print_ready_agents(of, asked.campaign, asked.change.timeout_s);
                });
  for (CLI::App* command : {wait, ready})
    command->add_option("--timeout", options->change.timeout_s, "How long to wait; default: for ever");
  add_controls(*campaign, options, session, action);
  auto* undo = about_one("undo", "Undo all that can be undone of a campaign that has ended, in waves", start_undo);
  add_wave_options(*undo, *options, true);
  for (CLI::Option* option : undo->get_options()) {
    const std::string what = option->get_description();
    if (const auto at = what.find("; default "); at != std::string::npos)
      option->description(what.substr(0, at) + "; default: as in the campaign");
  }
}

}  // namespace esaas::api::cli
