// esaas alert list|silences|silence|unsilence

#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct AlertOptions {
  std::string cluster, alert;
  std::uint32_t lasting_s = 7200;
  bool of_controller = false;
  ChangeOptions change;
};

Result<json::object> get_alerts(const Session& session, const AlertOptions& options) {
  if (!options.cluster.empty()) ESAAS_CHECK(session.get(cluster_path(options.cluster)));  // a typo is not "none"
  return session.get(with_query("/v1/alerts", {{"cluster", options.cluster}, {"limit", "1000"}}));
}

int list_alerts(const Session& session, const AlertOptions& options) {
  const auto alerts = get_alerts(session, options);
  if (!alerts) return print_error(alerts.error());
  const json::array& items = alerts->at("items").as_array();
  if (alerts->at("firing") != items.size())
    std::cerr << "the first " << items.size() << " of " << cell(*alerts, "firing") << " alerts\n";
  return session.print_items(items, {{"CLUSTER", "cluster"},
                                     {"ALERT", "name"},
                                     {"SEVERITY", "severity"},
                                     {"SINCE", "started_at"},
                                     {"EVENT", "seq"},
                                     {"SILENCED", "silence.reason"},
                                     {"SUMMARY", "summary"}});
}

int list_silences(const Session& session, const AlertOptions& options) {
  const auto alerts = get_alerts(session, options);
  if (!alerts) return print_error(alerts.error());
  return session.print_items(
      alerts->at("silences").as_array(),
      {{"CLUSTER", "cluster"}, {"ALERT", "alert"}, {"UNTIL", "expires_at"}, {"BY", "by"}, {"REASON", "reason"}});
}

std::string silence_path(const AlertOptions& options) {
  return (options.of_controller ? "/v1" : cluster_path(options.cluster)) + "/silences/" + percent_encode(options.alert);
}

int begin_silence(const Session& session, const AlertOptions& options) {
  const auto alerts = get_alerts(session, options);
  if (!alerts) return print_error(alerts.error());
  const bool fires = std::ranges::any_of(alerts->at("items").as_array(), [&](const json::value& one) {
    return one.at("name").as_string() == options.alert;
  });
  return run_logged_change(session, options.change, "PUT", silence_path(options), {{"for_s", options.lasting_s}},
                           options.alert + " is silenced for " + to_text(std::chrono::seconds(options.lasting_s)) +
                               (fires ? "" : "; no alert of that name fires now"));
}

int end_silence(const Session& session, const AlertOptions& options) {
  return run_logged_change(session, options.change, "DELETE", silence_path(options), {},
                           options.alert + " is no longer silenced");
}

}  // namespace

void add_alert_commands(CLI::App& app, Session& session, Action& action) {
  const auto options = std::make_shared<AlertOptions>();
  auto* alert =
      app.add_subcommand("alert", "List and silence the alerts that Alertmanager reports")->require_subcommand(1);
  const auto offer = [&](const char* name, const char* help, int (*run)(const Session&, const AlertOptions&)) {
    return alert->add_subcommand(name, help)->callback([options, run, &session, &action] {
      action = [options, run, &session] { return run(session, *options); };
    });
  };

  for (auto* list : {offer("list", "List firing alerts; `esaas log trace EVENT` shows what one led to", list_alerts),
                     offer("silences", "List silences", list_silences)}) {
    list->add_option("--cluster", options->cluster, "Only this cluster's");
  }
  auto* silence = offer("silence", "Silence the alerts of one name", begin_silence);
  silence->add_option("--for", options->lasting_s, "How long; default 2h, at most 90d")
      ->transform(in_unit(Unit::kSeconds))
      ->type_name("DURATION");
  for (auto* command : {silence, offer("unsilence", "End a silence", end_silence)}) {
    command->add_option("alert", options->alert, "The alert's name")->required();
    auto* cluster = command->add_option("--cluster", options->cluster, "The alert's cluster");
    command->add_flag("--controller", options->of_controller, "The alert names no cluster")->excludes(cluster);
    command->add_option("--reason", options->change.reason, "Reason, kept in the audit log")
        ->required(command == silence);
    command->parse_complete_callback([options] {
      if (options->cluster.empty() && !options->of_controller) throw CLI::RequiredError("--cluster or --controller");
    });
  }
}

}  // namespace esaas::api::cli
