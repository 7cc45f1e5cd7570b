// esaas cluster index

#include "api/cli/clusters/patch.h"
#include "api/cli/clusters/settings_text.h"

namespace esaas::api::cli {
namespace {

Result<int> list_indices(const Session& session, const Patch& given) {
  boost::json::array all;
  ESAAS_CHECK(session.walk(cluster_path(given.cluster, "/shards?limit=200"), [&all](boost::json::array page) {
    all.insert(all.end(), page.begin(), page.end());
    return true;
  }));
  return session.print_items(all, {{"INDEX", "index"},
                                   {"HEALTH", "health"},
                                   {"OPEN", "open"},
                                   {"SIZE", "data_bytes"},
                                   {"SHARDS", "shards"},
                                   {"REPLICAS", "replicas"},
                                   {"REFRESH", "refresh_interval"},
                                   {"CREATED", "created_at"},
                                   {"ALIASES", "aliases"}});
}

Result<int> set_index_settings(const Session& session, Patch& given) {
  ESAAS_TRY(boost::json::array routing, settings_of(given.take_texts("routing")));
  if (!routing.empty()) given.values["routing"] = std::move(routing);
  if (given.values.size() == 1)
    return fail(ErrorCode::kInvalidArgument, "give --replicas, --refresh-interval or --routing", "",
                "changes_something");
  return send_values("PUT", given.values.contains("replicas") ? "/replicas" : "/indices/settings")(session, given);
}

}  // namespace

void add_plain_changes(CLI::App& cluster, Session& session, Action& action) {
  CLI::App& indices = *cluster.add_subcommand("indices", "List, open and close indices, and change their settings");
  indices.require_subcommand(1);
  add_cluster_read(indices, session, action, "list", "List the indices with their health, size and settings",
                   list_indices);
  const PatchCommand open(indices, session, action, "open", "Open indices", send_values("POST", "/indices/open"));
  const PatchCommand close(indices, session, action, "close",
                           "Close indices: they keep their data but cannot be read or written",
                           send_values("POST", "/indices/close"));
  const PatchCommand set(indices, session, action, "settings",
                         "Set the replicas, refresh interval and allocation filters of indices", set_index_settings);
  for (const PatchCommand* command : {&open, &close, &set})
    command->texts("indices", "indices", "Names or patterns")->required();
  auto* refresh =
      set.text("--refresh-interval", "refresh_interval", "Time until writes become searchable: 30s, or -1 for never");
  auto* routing =
      set.texts("--routing", "routing",
                "Shard allocation filter: require.ATTRIBUTE=VALUE, also include. and exclude.; KEY= removes one");
  // Replicas are an operation of their own, and two operations would not be accepted together.
  auto* replicas =
      set.number("--replicas", "replicas", "Number of replicas; it can be undone. Not with the other settings");
  replicas->excludes(refresh, routing);
  set.text("--confirm", "confirm", "Repeat the cluster's name to set 0 replicas")->needs(replicas);
}

}  // namespace esaas::api::cli
