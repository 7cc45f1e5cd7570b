// esaas cluster copy|limit-copy|switch|release|following

#include <memory>

#include "api/cli/change.h"
#include "api/cli/commands.h"
#include "api/cli/data_file.h"
#include "api/cli/unit_text.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct CopyOptions {
  std::string cluster, source, confirm, queries;
  bool standby = false, failover = false, force = false, accept_differences = false, detach = false;
  std::optional<std::uint32_t> lag_max_s, rate_max_mib, max_block_s;
  ChangeOptions change;
};

Result<json::array> read_queries(const std::string& file) {
  if (file.empty()) return {};
  ESAAS_TRY(json::value queries, read_data_file(file, "queries"));
  if (!queries.is_array())
    return fail(ErrorCode::kInvalidArgument, file + " must hold a list of objects with path and body", "queries");
  return queries.get_array();
}

int run_with_queries(const Session& session, const CopyOptions& options, std::string_view path, json::object body) {
  const auto queries = read_queries(options.queries);
  if (!queries) return print_error(queries.error());
  body["queries"] = *queries;
  body["accept_differences"] = options.accept_differences;
  if (options.max_block_s) body["max_block_s"] = *options.max_block_s;
  return run_change(session, options.change, "POST", cluster_path(options.cluster, path), body);
}

int copy_cluster(const Session& session, const CopyOptions& options) {
  json::object body{{"source", options.source}, {"standby", options.standby}, {"failover", options.failover}};
  if (options.lag_max_s) body["lag_max_s"] = *options.lag_max_s;
  if (options.rate_max_mib) body["rate_max_mib"] = *options.rate_max_mib;
  return run_with_queries(session, options, "/copy", std::move(body));
}

int limit_copy(const Session& session, const CopyOptions& options) {
  return run_change(session, options.change, "PUT", cluster_path(options.cluster, "/copy/limit"),
                    {{"rate_max_mib", options.rate_max_mib.value_or(0)}});
}

int switch_cluster(const Session& session, const CopyOptions& options) {
  return run_with_queries(session, options, "/switch", {{"force", options.force}, {"confirm", options.confirm}});
}

int release_cluster(const Session& session, const CopyOptions& options) {
  return run_change(session, options.change, "POST", cluster_path(options.cluster, "/release"),
                    {{"confirm", options.confirm}, {"detach", options.detach}});
}

int show_following(const Session& session, const CopyOptions& options) {
  return session.print_object(cluster_path(options.cluster),
                              {{"name", "name"},
                               {"follows", "following.source"},
                               {"stage", "following.stage"},
                               {"since", "following.since_at"},
                               {"documents so far", "copied_documents"},
                               {"lag (s)", "lag_s"},
                               {"automatic failover", "following.failover"},
                               {"lag limit of a failover (s)", "following.lag_max_s"},
                               {"rate limit (MiB/s)", "following.rate_max_mib"},
                               {"writes lost by the last switch", "following.lost_writes"},
                               {"findings", "following.findings"},
                               {"differences left by the switch", "following.left_behind.items"},
                               {"holds", "holds"}});
}

}  // namespace

void add_copy_commands(CLI::App& cluster, Session& session, Action& action) {
  const auto options = std::make_shared<CopyOptions>();
  const auto offer = [&](const char* name, const char* help, int (*run)(const Session&, const CopyOptions&)) {
    return cluster.add_subcommand(name, help)->callback([options, run, &session, &action] {
      action = [options, run, &session] { return run(session, *options); };
    });
  };
  auto* copy =
      offer("copy", "Copy a cluster into an empty one of any engine while it takes writes, then move its address there",
            copy_cluster);
  copy->add_option("from", options->source, "The source: a cluster, or a URL that an administrator has allowed")
      ->required();
  copy->add_option("to", options->cluster, "The empty cluster")->required();
  copy->add_flag("--standby", options->standby, "Keep following the source instead of switching");
  copy->add_flag("--failover", options->failover, "Let the follower take over when its source loses all data nodes");
  copy->add_option("--lag-max", options->lag_max_s, "With more lag, like 5m, it does not take over by itself")
      ->transform(in_unit(Unit::kSeconds));
  copy->add_option("--rate-max", options->rate_max_mib, "Read at most so much of the source a second, like 20MiB")
      ->transform(in_unit(Unit::kMib));
  auto* limit = offer("limit-copy", "Change how fast a follower reads its source", limit_copy);
  auto* over = offer("switch", "Move the address to a follower; its source then follows it", switch_cluster);
  over->add_flag("--force", options->force, "At once, without the source: writes since the last pass are lost");
  auto* release =
      offer("release", "Delete a follower's nodes and data; its proxies keep leading to its source", release_cluster);
  release->add_flag("--detach", options->detach,
                    "Keep the data instead, as an independent cluster with its own address");
  auto* following = offer("following", "Show a follower's stage, differences and lost writes", show_following);
  for (CLI::App* command : {limit, over, release, following})
    command->add_option("cluster", options->cluster, "The follower's name")->required();
  limit->add_option("rate", options->rate_max_mib, "So much a second, like 20MiB; 0: no limit")
      ->transform(in_unit(Unit::kMib))
      ->required();
  for (CLI::App* command : {over, release})
    command->add_option("--confirm", options->confirm, "The follower's name again");
  for (CLI::App* command : {copy, over}) {
    command->add_option(
        "--queries", options->queries,
        "YAML or JSON list of searches (path, body) to compare besides the recorded ones; kept in the audit log");
    command->add_flag("--accept-differences", options->accept_differences,
                      "Switch despite differences that would block it");
    command
        ->add_option("--max-block", options->max_block_s,
                     "Lift the write block and keep following if the switch takes longer, like 30s")
        ->transform(in_unit(Unit::kSeconds));
  }
  for (CLI::App* command : {copy, limit, over, release}) add_change_options(*command, options->change);
}

}  // namespace esaas::api::cli
