#include "api/cli/flag_rules.h"

#include <algorithm>
#include <array>

#include "api/cli/command_tree.h"
#include "api/cli/unit_text.h"
#include "core/base/ambiguity.h"

namespace esaas::api::cli {
namespace {

/// Without one of these a command takes all, which a script with an unset variable does not mean.
constexpr auto kSelectors = std::to_array<std::string_view>(
    {"--tenant", "--cluster", "--label", "--engine", "--running", "--agent", "--attribute", "--canary", "--node",
     "--group", "--only", "--user", "--status", "--phase", "--health", "--kind", "--action", "--outcome"});

void add_rules(CLI::Option& option, Session& session, bool is_offline) {
  const std::string name = option.get_name();
  if (name == "--timeout") option.transform(in_unit(Unit::kSeconds));
  if (std::ranges::count(kSelectors, name) > 0) {
    option.check([](const std::string& text) -> std::string {
      return text.empty() ? "an empty value selects nothing; give a value, or leave the flag out" : "";
    });
  }
  const std::string type = option.get_type_name();
  const bool is_duration = type.contains(kDurationType);
  if (is_duration || (type.contains(kSizeType) && !name.ends_with("-mib"))) {
    // The transform that is added last runs first, and so sees the text as it was typed.
    option.transform([&session, name, is_duration](std::string text) {
      if (is_duration && ambiguous_age(text)) session.ambiguous_age = text;
      if (text.find_first_not_of("0123456789") == std::string::npos && !text.empty() && text != "0")
        session.note(name + " " + text + " means " + text +
                     (!is_duration  ? " MiB"
                      : text == "1" ? " second"
                                    : " seconds"));
      return text;
    });
  } else if (is_offline && (name == "--from" || name == "--to")) {
    option.each([&session](const std::string& text) {
      if (const auto found = ambiguous_age(text)) session.note("warning: " + found->warning());
    });
  }
}

/// Not a value from the environment, which is there for all commands alike.
bool is_typed(const CLI::App& command, const std::string& flag) {
  return std::ranges::count(command.parse_order(), command.get_option_no_throw(flag)) > 0;
}

}  // namespace

void add_flag_rules(CLI::App& command, Session& session) {
  // Completion scripts, also those that shells have loaded earlier, pass an empty --cluster.
  if (command.get_name() == "list-names") return;
  const bool is_offline = command.get_option_no_throw("--data-dir") != nullptr;
  for (CLI::Option* option : command.get_options()) add_rules(*option, session, is_offline);
  for (CLI::App* below : command.get_subcommands(nullptr)) add_flag_rules(*below, session);
}

void report_unused_flags(const CLI::App& app, const Session& session) {
  const CLI::App& command = chosen_command(app);
  const Session::Use& use = *session.use;
  const auto report = [&](const CLI::App& of, std::initializer_list<const char*> flags, const char* why) {
    for (const char* flag : flags) {
      if (is_typed(of, flag)) session.no_effect(flag, why);
    }
  };
  if (!use.server) report(app, {"--server", "--token-file", "--ca-file"}, "here: no server was asked");
  if (use.server && !session.server.contains("https://")) report(app, {"--ca-file"}, "without https");
  if (!use.at) report(app, {"--at"}, "on this command");
  if (!session.output.empty() && session.output != "json") {
    report(app, {"--json"}, "with --output");
  } else if (!use.format) {
    report(app, {"--json"}, "on this output");
  }
  if (!use.format && session.output != "table") report(app, {"--output"}, "on this output");

  if (command.get_option_no_throw("--apply") != nullptr && !is_typed(command, "--apply"))
    return report(command, {"--reason", "--timeout", "--dry-run"}, "here: nothing is changed without --apply");
  if (!use.change) {
    report(command, {"--reason", "--emergency", "--idempotency-key", "--if-match", "--confirm", "--dry-run", "--wait"},
           "here: no change was requested");
  }
  const bool is_dry = is_typed(command, "--dry-run");
  if (is_dry && is_typed(command, "--rehearse")) return;  // a rehearsal is waited for
  if (is_dry) {
    report(command, {"--wait", "--timeout"}, "with --dry-run");
  } else if (command.get_option_no_throw("--wait") != nullptr && !is_typed(command, "--wait")) {
    report(command, {"--timeout"}, "without --wait");
  } else if (!use.change && command.get_option_no_throw("--dry-run") != nullptr) {
    report(command, {"--timeout"}, "here: no change was requested");
  }
}

}  // namespace esaas::api::cli
