// esaas top

#include <unistd.h>
#include <boost/json/serialize.hpp>

#include <iostream>
#include <memory>
#include <thread>

#include "api/cli/commands.h"
#include "api/cli/monitoring/signal_text.h"
#include "api/cli/terminal_filter.h"
#include "reconcilers/runtime/monitor/charted.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr std::chrono::seconds kRefresh{5};
constexpr std::size_t kChartWidth = 48;

struct TopOptions {
  std::string cluster, tenant, by, from, to, limit = "20";
  bool once = false;
};

std::string fleet_screen(const Session& session, json::object top) {
  json::array& items = top["items"].as_array();
  const bool is_csv = session.output == "csv";  // keeps the numbers
  for (json::value& item : items) {
    for (const monitor::Charted& one : monitor::kCharted) {
      json::value* value = item.at("values").as_object().if_contains(one.name);
      if (value != nullptr && !is_csv) *value = signal_text(value->to_number<double>(), one.unit);
    }
  }
  std::string text = session.text_of(items, {{"CLUSTER", "cluster"},
                                             {"HEALTH", "health"},
                                             {"ALERTS", "alerts"},
                                             {"SEARCHES", "values.search_rate"},
                                             {"LATENCY", "values.search_latency"},
                                             {"INDEXED", "values.index_rate"},
                                             {"REJECTED", "values.rejections"},
                                             {"CPU", "values.cpu"},
                                             {"HEAP", "values.heap"},
                                             {"DISK", "values.disk"},
                                             {"LAG", "values.lag"}});
  if (!is_csv && top["clusters"] != items.size())
    text += std::to_string(items.size()) + " of " + cell(top, "clusters") + " clusters\n";
  return text;
}

std::string cluster_screen(const json::object& chart) {
  json::array rows;
  for (const json::value& series : chart.at("series").as_array()) {
    const json::array& values = series.at("values").as_array();
    std::vector<double> known;
    for (const json::value& value : values) {
      if (value.is_number()) known.push_back(value.to_number<double>());
    }
    if (known.empty()) continue;
    const std::string_view unit = series.at("unit").as_string();
    rows.push_back(json::object{{"name", series.at("name")},
                                {"last", signal_text(known.back(), unit)},
                                {"max", signal_text(std::ranges::max(known), unit)},
                                {"chart", sparkline(values, kChartWidth)}});
  }
  const std::string since = "SINCE " + cell(chart, "from").substr(0, 19) + "Z";
  return (rows.empty() ? "no samples in this range\n"
                       : table(rows, {{"SIGNAL", "name"}, {"LAST", "last"}, {"MAX", "max"}, {since, "chart"}})) +
         "source: " + cell(chart, "source") + (chart.contains("note") ? " (" + cell(chart, "note") + ")" : "") + "\n";
}

Result<std::string> top_screen(const Session& session, const TopOptions& options) {
  const bool of_fleet = options.cluster.empty();
  const std::string target =
      of_fleet ? with_query("/v1/signals", {{"tenant", options.tenant}, {"by", options.by}, {"limit", options.limit}})
               : with_query(cluster_path(options.cluster, "/signals"), {{"from", options.from}, {"to", options.to}});
  ESAAS_TRY(const json::object answer, session.get(target));
  if (session.json) return session.data_text(answer);
  return of_fleet ? fleet_screen(session, answer) : cluster_screen(answer);
}

int run_top(const Session& session, const TopOptions& options) {
  auto screen = top_screen(session, options);
  if (!screen) return print_error(screen.error());
  if (options.once || session.json || session.output == "csv" || ::isatty(STDOUT_FILENO) == 0) {
    std::cout << *screen;
    return kSuccess;
  }
  // It outlasts a restart of the controller.
  for (;; screen = top_screen(session, options)) {
    TerminalFilter::write_raw(std::cout, "\033[H\033[J");
    std::cout << (screen ? *screen : error_text(screen.error()) + "\n") << "Ctrl-C ends it\n" << std::flush;
    std::this_thread::sleep_for(kRefresh);
  }
}

}  // namespace

void add_top_command(CLI::App& app, Session& session, Action& action) {
  const auto options = std::make_shared<TopOptions>();
  auto* top = app.add_subcommand("top", "Watch the busiest clusters, or the charts of one");
  auto* cluster = top->add_option("cluster", options->cluster, "The cluster's name");
  top->add_option("--from", options->from, "Start of the charts: a time, or 7d for so long ago; default 1h")
      ->needs(cluster);
  top->add_option("--to", options->to, "Their end; default now")->needs(cluster);
  top->add_option("--by", options->by, "The signal to sort by, such as lag, disk or search_rate; default cpu")
      ->excludes(cluster);
  top->add_option("--tenant", options->tenant, "Only this tenant's clusters")->excludes(cluster);
  top->add_option("--limit", options->limit, "Number of clusters")
      ->type_name("UINT")
      ->capture_default_str()
      ->excludes(cluster);
  top->add_flag("--once", options->once, "Print once, as without a terminal");
  top->callback([options, &session, &action] { action = [options, &session] { return run_top(session, *options); }; });
}

}  // namespace esaas::api::cli
