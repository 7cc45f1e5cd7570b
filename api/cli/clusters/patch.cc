#include "api/cli/clusters/patch.h"

#include <iostream>

#include "api/cli/rehearsed_change.h"
#include "api/cli/unit_text.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

json::value& member_of(json::object& values, std::string_view member) {
  const std::size_t dot = member.find('.');
  if (dot == std::string_view::npos) return values[member];
  return member_of(values.emplace(member.substr(0, dot), json::object()).first->value().as_object(),
                   member.substr(dot + 1));
}

}  // namespace

json::value Patch::take(std::string_view member) {
  json::value value = json_at(values, {member});
  values.stable_erase(member);
  return value;
}

std::vector<std::string> Patch::take_texts(std::string_view member) {
  std::vector<std::string> texts;
  for (const json::value list = take(member); const json::value& item : array_at(list)) texts.push_back(text_at(item));
  return texts;
}

PatchCommand::PatchCommand(CLI::App& parent, const Session& session, Action& action, const char* name, const char* help,
                           Run run, bool is_of_cluster)
    : app(parent.add_subcommand(name, help)) {
  app->callback([given = patch, run = std::move(run), &session, &action] {
    action = [given, run, &session] {
      const Result<int> code = run(session, *given);
      return code ? *code : print_error(code.error());
    };
  });
  if (!is_of_cluster) return;
  app->add_option("cluster", patch->cluster, "The cluster's name")->required();
  add_change_options(*app, patch->change);
}

CLI::Option* PatchCommand::number(const char* option, const char* member, const char* help) const {
  return app->add_option_function<std::uint32_t>(
      option, [to = patch.get(), member](std::uint32_t value) { member_of(to->values, member) = value; }, help);
}

CLI::Option* PatchCommand::amount(const char* option, const char* member, const char* help) const {
  return number(option, member, help)->transform(in_unit(unit_of(member).value()));
}

CLI::Option* PatchCommand::text(const char* option, const char* member, const char* help) const {
  const auto set = [to = patch.get(), member](const std::string& value) {
    if (!value.empty()) member_of(to->values, member) = value;
  };
  return app->add_option_function<std::string>(option, set, help);
}

CLI::Option* PatchCommand::texts(const char* option, const char* member, const char* help) const {
  const auto set = [to = patch.get(), member](const std::vector<std::string>& all) {
    member_of(to->values, member) = json::array(all.begin(), all.end());
  };
  return app->add_option_function<std::vector<std::string>>(option, set, help);
}

CLI::Option* PatchCommand::flag(const char* option, const char* member, const char* help) const {
  return app->add_flag_function(
      option, [to = patch.get(), member](std::int64_t count) { member_of(to->values, member) = count > 0; }, help);
}

void PatchCommand::item(const char* argument, const char* help) const {
  app->add_option(argument, patch->name, help)->required();
}

void PatchCommand::resources() const {
  amount("--cpus-milli", "resources.cpus_milli", "CPU of each in thousandths of a core, or as 0.5");
  amount("--mem-mib", "resources.mem_mib", "Memory of each, including the Java heap");
  amount("--disk-mib", "resources.disk_mib", "Disk space of each");
}

void PatchCommand::confirm(const char* help) const { app->add_option("--confirm", patch->confirm, help); }

void PatchCommand::merge_flag() const {
  app->add_flag("--merge", patch->merges, "Change only what is named, and keep the rest");
}

void PatchCommand::rehearsal_flags() const {
  auto* rehearse = app->add_flag("--rehearse", patch->rehearses,
                                 "With --dry-run: also start a temporary node with the new configuration");
  app->add_flag("--no-rehearsal", patch->skips_rehearsal, "Do not test the configuration on a temporary node first")
      ->excludes(rehearse);
}

PatchCommand add_cluster_read(CLI::App& parent, const Session& session, Action& action, const char* name,
                              const char* help, PatchCommand::Run run) {
  PatchCommand command(parent, session, action, name, help, std::move(run), false);
  command.app->add_option("cluster", command.patch->cluster, "The cluster's name")->required();
  return command;
}

PatchCommand::Run send_values(const char* method, const char* route) {
  return [method, route](const Session& session, const Patch& given) {
    return run_change(session, given.change, method, cluster_path(given.cluster, route), given.values);
  };
}

int run_rollout(const Session& session, const Patch& patch, std::string_view method, const std::string& target,
                const json::object& body) {
  return run_rehearsed_change(session, patch.change, patch.rehearses, method,
                              patch.skips_rehearsal ? with_parameter(target, "rehearse=never") : target, body);
}

int run_patch(const Session& session, Patch& patch, JsonPath path, json::value value, const std::string& unchanged) {
  json::value body;
  json::value* part = &body;
  for (const std::string_view name : path) {
    part = &part->emplace_object()[name];
    patch.change.part.append(name).append(".");
  }
  *part = std::move(value);
  if (!unchanged.empty()) patch.change.unchanged = "cluster " + patch.cluster + " " + unchanged;
  // A dry run is how one finds out whether to confirm.
  const std::string target = with_query(cluster_path(patch.cluster, "/definition"),
                                        {{"confirm", patch.change.dry_run ? patch.cluster : patch.confirm}});
  return run_rollout(session, patch, "PATCH", target, body.as_object());
}

int required_without_merge(std::string_view options) {
  std::cerr << "esaas: give " << options << ", or --merge to change only what is named\n";
  return kUsage;
}

Result<json::object> by_key(const Result<json::array>& settings) {
  if (!settings) return std::unexpected(settings.error());
  json::object members;
  for (const json::value& one : *settings) {
    if (!members.emplace(string_at(one, {"key"}), json_at(one, {"value"})).second)
      return fail(ErrorCode::kInvalidArgument, '"' + text_at(one, {"key"}) + "\" is given twice", "key", "unique");
  }
  return members;
}

}  // namespace esaas::api::cli
