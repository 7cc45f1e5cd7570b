// esaas platforms, and esaas cluster move

#include <boost/json/array.hpp>

#include <memory>

#include "api/cli/commands.h"
#include "api/cli/rehearsed_change.h"
#include "core/base/json_reading.h"

namespace esaas::api::cli {
namespace {

struct MoveOptions {
  std::string cluster, platform;
  bool release_proxies = false;
  bool rehearse = false;
  ChangeOptions change;
};

int print_platforms(const Session& session) {
  const auto answer = session.get("/v1/platforms");
  if (!answer) return print_error(answer.error());
  return session.print_items(array_at(*answer, {"items"}), {{"NAME", "name"},
                                                            {"KIND", "kind"},
                                                            {"DEFAULT", "is_default"},
                                                            {"CONNECTED", "connected"},
                                                            {"CLUSTERS", "clusters"},
                                                            {"PROBLEM", "problem"}});
}

}  // namespace

void add_platforms_command(CLI::App& app, const Session& session, Action& action) {
  app.add_subcommand("platforms", "List the platforms on which clusters can run")->callback([&session, &action] {
    action = [&session] { return print_platforms(session); };
  });
}

void add_platform_move(CLI::App& cluster, const Session& session, Action& action) {
  const auto options = std::make_shared<MoveOptions>();
  auto* command = cluster.add_subcommand("move", "Move to another platform node by node, while the cluster serves");
  command->add_option("cluster", options->cluster, "The cluster's name")->required();
  auto* what = command->add_option_group("What to do")->require_option();
  what->add_option("--platform,--to", options->platform,
                   "Platform from `esaas installation show --platforms`; outside gives an adopted cluster back");
  what->add_flag("--release-proxies", options->release_proxies,
                 "Stop the proxies on other platforms once the new ones serve");
  add_change_options(*command, options->change);
  command->add_flag("--rehearse", options->rehearse, "With --dry-run: also test that the two networks reach each other")
      ->needs("--dry-run");
  command->callback([options, &session, &action] {
    action = [options, &session] {
      const auto now = session.get(cluster_path(options->cluster));
      if (!now) return print_error(now.error());
      const std::string from = is_true(*now, {"spec", "outside"}) ? "outside" : text_at(*now, {"spec", "platform"});
      if (from == "outside" && !options->platform.empty()) warn_of_obstacles(session, *now);
      if (!options->platform.empty())
        options->change.told = "platform " + (from.empty() ? "" : "from " + from + " ") + "to " + options->platform;
      return run_rehearsed_change(session, options->change, options->rehearse, "POST",
                                  cluster_path(options->cluster, "/move"),
                                  {{"platform", options->platform}, {"release_proxies", options->release_proxies}});
    };
  });
}

}  // namespace esaas::api::cli
