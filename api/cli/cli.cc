#include "api/cli/cli.h"

#include <unistd.h>
#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <optional>
#include <string>

#include "api/cli/clusters/import_command.h"
#include "api/cli/command_tree.h"
#include "api/cli/commands.h"
#include "api/cli/flag_rules.h"
#include "api/cli/help_texts.h"
#include "api/cli/monitoring/advice_command.h"
#include "api/cli/output.h"
#include "api/cli/session.h"
#include "api/cli/spellings.h"
#include "api/cli/terminal_filter.h"
#include "core/base/redaction.h"
#include "core/base/suggestion.h"

namespace esaas::api::cli {
namespace {

void add_session_options(CLI::App& app, Session& session) {
  app.add_option("--server", session.server, "URLs, with commas")
      ->envname("ESAAS_SERVER")
      ->capture_default_str()
      ->take_last();
  app.add_option("--token-file", session.token_file, "A file with the token as its first line")
      ->envname("ESAAS_TOKEN_FILE")
      ->take_last();
  app.add_option("--ca-file", session.ca_file, "Certificates to trust for https, instead of the system's")
      ->envname("ESAAS_CA_FILE")
      ->take_last();
  app.add_flag("--json", session.json, "Print JSON instead of tables")->group("");
  app.add_option("--output,-o", session.output, "Output format; wide has all columns")
      ->check(CLI::IsMember({"json", "yaml", "csv", "wide", "table"}))
      ->each([&session](const std::string& output) { session.json = output == "json" || output == "yaml"; });
  app.add_option("--at", session.at, "Show the state at an event number or an RFC 3339 time")->take_last();
}

void add_serve(CLI::App& app, const Programs& programs, std::string& config_file, bool& check_only, Action& action) {
  auto* serve = app.add_subcommand("serve", "Run the controller and its API");
  serve
      ->add_option("--config,-c", config_file,
                   "Configuration file (TOML); esaas.example.toml in the documentation explains each key")
      ->envname("ESAAS_CONFIG")
      ->required();
  serve->add_flag("--check-config", check_only,
                  "Only check the configuration file and list all mistakes with their lines");
  serve->callback([&] { action = [&] { return programs.serve(config_file, check_only); }; });
}

void add_client_commands(CLI::App& app, Session& session, Action& action) {
  add_cluster_commands(app, session, action);
  add_logs_command(*app.get_subcommand("cluster"), session, action);
  add_timeline_command(*app.get_subcommand("cluster"), session, action);
  add_apply_command(app, session, action);
  add_operation_commands(app, session, action);
  add_batch_command(*app.get_subcommand("operation"), session, action);
  add_campaign_commands(app, session, action);
  add_calendar_commands(app, session, action);
  add_versions_command(app, session, action);
  add_platforms_command(app, session, action);
  add_report_commands(app, session, action);
  add_billing_commands(app, session, action);
  add_export_commands(app, session, action);
  add_kept_commands(app, session, action);
  add_sink_commands(app, session, action);
  add_why_commands(app, session, action);
  add_alert_commands(app, session, action);
  add_autoscale_commands(app, session, action);
  add_top_command(app, session, action);
  add_advice_command(app, session, action);
  add_import_command(app, session, action);
  add_admin_commands(app, session, action);
  add_tenant_show(*app.get_subcommand("tenant"), session, action);
  add_person_commands(app, session, action);
  add_backup_commands(app, session, action);
  add_digest_commands(app, session, action);
  add_installation_commands(app, session, action);
  add_controllers_command(app, session, action);
  add_agent_commands(app, session, action);
  add_capacity_command(app, session, action);
  add_names_command(app, session, action);
  add_firewall_command(app, session, action);
  add_gateway_command(app, session, action);
  add_node_lost_command(*app.get_subcommand("cluster"), session, action);
  add_log_commands(app, session, action);
  add_plan_command(app, session, action);
  add_past_commands(app, session, action);
  add_replay_command(app, session, action);
  add_what_if_command(app, session, action);
}

/// What a package brings besides the program (api/package).
void add_help_texts(CLI::App& app, const Programs& programs, Action& action) {
  auto kind = std::make_shared<std::string>();
  auto* command = app.add_subcommand("completion", "Print a completion script for the shell");
  command->add_option("shell", *kind, "bash or zsh; or man, for the manual page")
      ->required()
      ->check(CLI::IsMember({"bash", "zsh", "man"}));
  command->callback([&app, &programs, &action, kind] {
    action = [&app, &programs, kind] {
      std::cout << (*kind == "bash"  ? completion_for_bash(app)
                    : *kind == "zsh" ? completion_for_zsh(app)
                                     : man_page(app, programs.version));
      return static_cast<int>(kSuccess);
    };
  });
}

/// The words that could have been meant where parsing stopped: sub-commands and options of the last command reached.
std::vector<std::string> known_words(const CLI::App& app) {
  std::vector<std::string> words;
  for (const auto* command : shown_commands(chosen_command(app))) words.push_back(command->get_name());
  for (const auto* level : {&chosen_command(app), &app}) {
    for (const auto* option : options_of(*level)) {
      if (option->get_name().starts_with("--")) words.push_back(option->get_name());
    }
  }
  return words;
}

/// Its output is for programs and files, where every byte counts. Any other may reach a terminal through a pipe too.
bool prints_data(const CLI::App& app, const Session& session) {
  constexpr std::array kOfData{"audit", "usage", "bill", "backup", "log follow", "log digest", "tenant show --terms"};
  const std::string words = words_of(chosen_command(app));
  return session.json || session.output == "csv" ||
         std::ranges::any_of(kOfData, [&](const std::string& name) { return words.starts_with("esaas " + name); });
}

int report(const CLI::App& app, const CLI::ParseError& error) {
  if (error.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success)) return app.exit(error);  // help, version
  std::cerr << "esaas: " << without_secrets(error.what());
  for (const auto& wrong : app.remaining(true)) std::cerr << suggestion(wrong, known_words(app));
  const CLI::App& last = chosen_command(app);
  if (&last != &app && !shown_commands(last).empty()) {
    std::cerr << "\nCommands:";
    for (const CLI::App* command : shown_commands(last)) std::cerr << " " << command->get_name();
  }
  std::cerr << "\nHelp: " << words_of(last) << " --help\n";
  return kUsage;
}

}  // namespace

CLI::Option* add_logged_change_options(CLI::App& command, ChangeOptions& change) {
  auto* reason = command.add_option("--reason", change.reason, "Reason for the change, kept in the audit log");
  command.add_option("--idempotency-key", change.idempotency_key,
                     "A repeated request with the same key returns the first answer, for 7 days");
  command.add_flag("--dry-run,-n", change.dry_run, "Show the consequences without changing anything");
  return reason;
}

void add_change_options(CLI::App& command, ChangeOptions& change) {
  add_logged_change_options(command, change);
  command.add_option("--if-match", change.if_match, "Change only if the cluster has this revision")
      ->check([](const std::string& text) -> std::string { return text.empty() ? "is empty; give a revision" : ""; });
  command.add_option("--emergency", change.emergency, "Why a freeze is overridden, kept in the audit log");
  command.add_option("--timeout", change.timeout_s, "Timeout of --wait")->capture_default_str();
  command.add_flag("--wait,-w", change.wait,
                   "Wait until the operation has ended and show its progress; the exit code is its result");
}

void add_limit(CLI::App& command, std::size_t& limit) {
  // Signed, so that -1 is below the range instead of the largest number there is.
  command.add_option("--limit", limit, "Maximum number of results; 0: all")
      ->check(CLI::Range(std::int64_t{0}, std::int64_t{10'000}))
      ->capture_default_str();
}

int run(int argc, char** argv, const Programs& programs) {
  // The programs that run as or beside tasks parse their own arguments, and must not meet ours.
  const std::string first = argc > 1 ? argv[1] : "";
  if (first == "task-supervisor") return programs.task_supervisor(argc - 1, argv + 1);
  if (first == "indexer" && argc == 3) return programs.indexer(argv[2]);
  if (first == "embedded-mesos") return programs.embedded_mesos({argv + 2, argv + argc});

  CLI::App app("Elasticsearch as a service, on Mesos and Kubernetes");
  app.name("esaas");
  app.footer(
      "Exit codes: 0 done, 1 the operation that was waited for failed or was cancelled, 2 wrong command line,\n"
      "3 the server refused, 4 no server or it failed, 5 --timeout expired before the operation ended.");
  app.set_version_flag("--version", programs.version, "Print the version");
  app.set_help_all_flag("--help-all");
  app.formatter_fn(help_page);
  app.require_subcommand(1);
  app.fallthrough();
  Session session;
  Action action;
  std::string config_file;
  bool check_only = false;
  add_session_options(app, session);
  add_serve(app, programs, config_file, check_only, action);
  add_client_commands(app, session, action);
  add_help_texts(app, programs, action);
  app.add_subcommand("version", "Print the version")->callback([&] {
    action = [&] {
      std::cout << programs.version << "\n";
      return static_cast<int>(kSuccess);
    };
  });
  arrange_commands(app);
  add_flag_rules(app, session);
  try {
    parse_words(app, {argv + 1, argv + argc});
  } catch (const CLI::ParseError& error) {
    return report(app, error);
  }
  if (app.got_subcommand("serve")) {
    report_unused_flags(app, session);
    return action();
  }
  const TerminalFilter errors(std::cerr);
  std::optional<TerminalFilter> output;
  if (::isatty(STDOUT_FILENO) == 1 || !prints_data(app, session)) output.emplace(std::cout);
  const int code = action();
  if (code == kSuccess || code == kOperationFailed) report_unused_flags(app, session);
  return code;
}

}  // namespace esaas::api::cli
