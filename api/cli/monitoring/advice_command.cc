#include "api/cli/monitoring/advice_command.h"

#include <iostream>
#include <memory>

#include "api/cli/log/offline_log.h"
#include "api/cli/monitoring/advice_replay.h"
#include "api/cli/rehearsed_change.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct AdviceOptions {
  std::string cluster, id, from, data_dir;
  ChangeOptions change;
  bool rehearse = false;
};

void print_advice(const json::array& findings, const std::string& cluster) {
  if (findings.empty()) std::cout << "no open findings\n";
  for (const json::value& item : findings) {
    const json::object& finding = object_at(item);
    if (finding.contains("cluster")) std::cout << cell(finding, "cluster") << ": ";
    std::cout << cell(finding, "severity") << ": " << cell(finding, "title") << " (" << cell(finding, "check") << ")\n"
              << "  " << cell(finding, "cause") << "\n";
    for (const json::value& one : array_at(item, {"figures"})) {
      const json::object& figure = object_at(one);
      std::cout << "    " << cell(figure, "name") << ": " << cell(figure, "value") << "\n";
    }
    std::cout << "  " << cell(finding, "remedy") << "\n";
    if (finding.contains("repair") && finding.contains("id")) {
      std::cout << "  repair" << (cell(finding, "can_undo") == "true" ? "" : " (no undo)") << ": esaas advice apply "
                << cluster << " " << cell(finding, "id") << " --dry-run\n";
    }
    std::cout << "\n";
  }
}

int show_advice(const Session& session, const AdviceOptions& options) {
  const auto answer = session.get(cluster_path(options.cluster, "/advice"));
  if (!answer) return print_error(answer.error());
  const json::value report = *answer;
  const json::array& findings = array_at(report, {"items"});
  if (session.json) {
    session.print_data(report);
  } else if (!session.output.empty()) {
    std::cout << session.text_of(
        findings,
        {{"ID", "id"}, {"SEVERITY", "severity"}, {"CHECK", "check"}, {"SUBJECT", "subject"}, {"CAUSE", "cause"}});
  } else {
    print_advice(findings, options.cluster);
    std::cout << field(*answer, {"inspected", "inspected_at"});
    const std::size_t open = answer->at("not_judged").as_array().size();
    if (open > 0) std::cout << "not judged: " << open << " checks lack their data; -o json names them\n";
  }
  return kSuccess;
}

int show_advice_history(const Session& session, const AdviceOptions& options) {
  const auto answer =
      session.get(with_query(cluster_path(options.cluster, "/advice/history"), {{"from", options.from}}));
  if (!answer) return print_error(answer.error());
  return session.print_items(array_at(*answer, {"items"}), {{"FROM", "from"},
                                                            {"UNTIL", "until"},
                                                            {"SEVERITY", "severity"},
                                                            {"CHECK", "check"},
                                                            {"SUBJECT", "subject"},
                                                            {"ENDED BY", "ended_by"},
                                                            {"FALSE ALARM", "false_alarm"}});
}

int show_advice_checks(const Session& session, const AdviceOptions&) {
  const auto answer = session.get("/v1/checks");
  if (!answer) return print_error(answer.error());
  return session.print_items(array_at(*answer, {"items"}), {{"CHECK", "name"}, {"AREA", "area"}, {"TITLE", "title"}});
}

int apply_advice(const Session& session, const AdviceOptions& options) {
  const std::string target = cluster_path(options.cluster, "/advice/" + percent_encode(options.id) + "/repair");
  return run_rehearsed_change(session, options.change, options.rehearse, "POST", target, {});
}

int replay_stored_advice(const Session& session, const AdviceOptions& options) {
  const auto offline = open_offline(options.data_dir);
  if (!offline) return print_error(offline.error());
  const auto history = store::History::open_to_read(store::history_directory(options.data_dir));
  if (!history && history.error().code != ErrorCode::kNotFound) return print_error(history.error());
  const auto report = replay_fleet_advice(*offline->log, history ? history->get() : nullptr, options.cluster);
  if (!report) return print_error(report.error());
  if (session.json) {
    session.print_data(*report);
    return kSuccess;
  }
  if (!history) std::cerr << "esaas: the directory has no history: only checks of the log are judged\n";
  if (session.output.empty()) {
    print_advice(report->at("findings").get_array(), options.cluster);
    std::cout << field(*report, {"clusters", "clusters"}) << field(*report, {"examinations", "examinations"});
  }
  return session.print_items(
      report->at("checks").get_array(),
      {{"CHECK", "check"}, {"EPISODES", "episodes"}, {"ALARMS", "alarms"}, {"FALSE ALARMS", "false_alarms"}});
}

}  // namespace

void add_advice_command(CLI::App& app, Session& session, Action& action) {
  auto* parent = app.add_subcommand("advice", "Check clusters for problems and repair them");
  parent->require_subcommand(1);
  const auto options = std::make_shared<AdviceOptions>();
  const auto subcommand = [&](const char* name, const char* what,
                              int (*handler)(const Session&, const AdviceOptions&)) {
    return parent->add_subcommand(name, what)->callback([options, handler, &session, &action] {
      action = [options, handler, &session] { return handler(session, *options); };
    });
  };
  auto* current = subcommand("show", "Show a cluster's findings with causes and repairs", show_advice);
  auto* past = subcommand("history", "Show when findings began and ended", show_advice_history);
  auto* repair = subcommand("apply", "Start the repair of a finding", apply_advice);
  for (auto* command : {current, past, repair})
    command->add_option("cluster", options->cluster, "The cluster's name")->required();
  past->add_option("--from", options->from, "Start of the range: a time, a date, or an age such as 7d");
  repair->add_option("id", options->id, "The finding's id from `esaas advice show`")->required();
  add_change_options(*repair, options->change);
  repair
      ->add_flag("--rehearse", options->rehearse,
                 "With --dry-run: also start a temporary node with the new configuration")
      ->needs("--dry-run");
  subcommand("checks", "List all checks", show_advice_checks);
  auto* stored = subcommand("replay", "Run the checks over a stored log and count false alarms; needs no server",
                            replay_stored_advice);
  stored->add_option("--data-dir", options->data_dir, "data_dir of the configuration, or a copy of it")->required();
  stored->add_option("--cluster", options->cluster, "Only clusters of this name");
}

}  // namespace esaas::api::cli
