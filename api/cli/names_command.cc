// esaas list-names: what the shell's completion offers (help_texts.cc). Hidden.

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "api/cli/help_texts.h"
#include "api/http/target.h"

namespace esaas::api::cli {
namespace {

struct NamesOptions {
  std::string kind, cluster, begin;
};

/// Where the names of a kind are listed, and in which member.
std::pair<std::string, std::string_view> source_of(const NamesOptions& options) {
  const std::string& kind = options.kind;
  if (kind == "cluster") return {with_query("/v1/clusters", {{"limit", "1000"}, {"text", options.begin}}), "name"};
  if (kind == "tenant") return {"/v1/tenants?limit=1000", "name"};
  if (kind == "agent") return {"/v1/agents?limit=1000", "hostname"};
  if (kind == "version") return {"/v1/catalogue", "version"};
  if (kind == "node") return {cluster_path(options.cluster, "/nodes"), "name"};
  if (kind == "repository") return {cluster_path(options.cluster, "/repositories"), "repository"};
  if (kind == "snapshot") return {cluster_path(options.cluster, "/snapshots"), "snapshot"};
  return {"/v1/operations", "id"};  // the open and the latest ones, also for the subject of a trace
}

int print_names(const Session& session, const NamesOptions& options) {
  const auto [target, member] = source_of(options);
  const auto page = session.get(target);
  if (!page) return print_error(page.error());
  for (const boost::json::value& item : page->at("items").as_array()) {
    std::string name = cell(item.as_object(), member);
    if (options.kind == "version") std::ranges::replace(name, ' ', '-');
    // The shell puts a name into the line as it is.
    const bool is_plain = name.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-") ==
                          std::string::npos;
    if (is_plain && name.starts_with(options.begin) && cell(item.as_object(), "product") != "kibana")
      std::cout << name << "\n";
  }
  return kSuccess;
}

}  // namespace

void add_names_command(CLI::App& app, const Session& session, Action& action) {
  const auto options = std::make_shared<NamesOptions>();
  auto* command = app.add_subcommand("list-names")->group("");
  command->add_option("kind", options->kind)
      ->required()
      ->check(CLI::IsMember(std::vector<std::string>(kNamedKinds.begin(), kNamedKinds.end())));
  command->add_option("--cluster", options->cluster);
  command->add_option("--begin", options->begin);
  command->callback(
      [options, &session, &action] { action = [options, &session] { return print_names(session, *options); }; });
}

}  // namespace esaas::api::cli
