#pragma once
// Commands whose options fill a merge patch of a cluster's definition, or the body of an operation. The server
// compares, and knows the defaults.

#include "api/cli/commands.h"
#include "core/base/json_reading.h"

namespace esaas::api::cli {

struct Patch {
  std::string cluster, confirm;
  std::string name;            ///< of the group, user or other item
  boost::json::object values;  ///< of the options that were given
  bool merges = false, rehearses = false, skips_rehearsal = false;
  ChangeOptions change;

  /// Removes a value that is no member of the patch as it stands. Null: its option was not given.
  boost::json::value take(std::string_view member);
  std::vector<std::string> take_texts(std::string_view member);
};

/// Declares a command. Each option sets one member of `values`, such as "resources.mem_mib".
struct PatchCommand {
  using Run = std::function<Result<int>(const Session&, Patch&)>;

  /// With `is_of_cluster`, it takes the cluster's name and the options of every change.
  PatchCommand(CLI::App& parent, const Session& session, Action& action, const char* name, const char* help, Run run,
               bool is_of_cluster = true);

  CLI::Option* number(const char* option, const char* member, const char* help) const;
  /// In the unit that the member's name ends with.
  CLI::Option* amount(const char* option, const char* member, const char* help) const;
  CLI::Option* text(const char* option, const char* member, const char* help) const;
  CLI::Option* texts(const char* option, const char* member, const char* help) const;
  CLI::Option* flag(const char* option, const char* member, const char* help) const;
  void item(const char* argument, const char* help) const;
  void resources() const;
  void confirm(const char* help) const;
  /// For a command that otherwise replaces its item.
  void merge_flag() const;
  void rehearsal_flags() const;

  CLI::App* app;
  std::shared_ptr<Patch> patch = std::make_shared<Patch>();
};

/// A command that takes a cluster's name and changes nothing.
PatchCommand add_cluster_read(CLI::App& parent, const Session& session, Action& action, const char* name,
                              const char* help, PatchCommand::Run run);

/// For an operation that is no part of the definition: the values are the body of this route of the cluster.
PatchCommand::Run send_values(const char* method, const char* route);

/// As run_change, with the patch's options for rehearsals.
int run_rollout(const Session& session, const Patch& patch, std::string_view method, const std::string& target,
                const boost::json::object& body);

/// Patches the part at `path`. If it is so already, that is refused as "cluster NAME `unchanged`", unless that is
/// empty.
int run_patch(const Session& session, Patch& patch, JsonPath path, boost::json::value value,
              const std::string& unchanged = "already has these values");

/// Says that the command line lacks these options. The exit code.
int required_without_merge(std::string_view options);

/// {"a": "1", "b": null} of a list of settings or labels (settings_text.h).
Result<boost::json::object> by_key(const Result<boost::json::array>& settings);

void add_group_commands(CLI::App& cluster, const Session& session, Action& action);
void add_indexer_commands(CLI::App& cluster, const Session& session, Action& action);
void add_endpoints_command(CLI::App& cluster, const Session& session, Action& action);
void add_policies_command(CLI::App& cluster, const Session& session, Action& action);
void add_create_command(CLI::App& cluster, const Session& session, Action& action);

}  // namespace esaas::api::cli
