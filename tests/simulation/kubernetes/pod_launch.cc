#include "tests/simulation/kubernetes/pod_launch.h"

#include <sodium.h>

#include <boost/json/array.hpp>

#include "core/base/json_reading.h"
#include "tests/simulation/kubernetes/model_scheduler.h"
#include "tests/simulation/task_runner.h"

namespace esaas::simulation {
namespace {

std::string from_base64(std::string_view text) {
  std::vector<unsigned char> bytes(text.size());
  std::size_t size = 0;
  sodium_base642bin(bytes.data(), bytes.size(), text.data(), text.size(), nullptr, &size, nullptr,
                    sodium_base64_VARIANT_ORIGINAL);
  return {bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(size)};
}

/// Takes a word in single quotes off the text.
std::string take_word(std::string_view& text) {
  std::string word;
  for (bool is_quoted = false; is_quoted || text.front() != '\n'; text.remove_prefix(1)) {
    const bool is_escape = !is_quoted && text.front() == '\\';
    if (is_escape) text.remove_prefix(1);
    if (is_escape || text.front() != '\'') word += text.front();
    if (!is_escape && text.front() == '\'') is_quoted = !is_quoted;
  }
  return word;
}

void read_script(std::string_view script, mesos::wire::CommandInfo& command) {
  constexpr std::string_view kExport = "export ";
  constexpr std::string_view kTask = "# task\n";
  for (; !script.starts_with(kTask); script.remove_prefix(script.find('\n') + 1)) {
    if (!script.starts_with(kExport)) continue;
    auto& variable = *command.mutable_environment()->add_variables();
    variable.set_name(std::string(script.substr(kExport.size(), script.find('=') - kExport.size())));
    script.remove_prefix(script.find('=') + 1);
    variable.set_value(take_word(script));
  }
  command.set_value(std::string(script.substr(kTask.size())));
}

}  // namespace

std::optional<embedded::LaunchCommand> launch_of_pod(const ModelApiServer& api, const boost::json::value& pod) {
  const std::string_view secret = string_at(item_at(json_at(pod, {"spec", "volumes"}), 0), {"secret", "secretName"});
  const std::string script =
      from_base64(string_at(api.get(path_beside(pod, Kind::kSecret, secret)), {"data", "start"}));
  if (script.empty()) return std::nullopt;
  const std::string task = text_at(pod, {"metadata", "annotations", kubernetes::kTaskAnnotation});
  embedded::LaunchCommand command;
  command.task = {kPods, task};
  command.agent_name = text_at(pod, {"spec", "nodeName"});
  command.hostname =
      text_at(api.get(path_beside(pod, Kind::kService, string_at(pod, {"metadata", "name"}))), {"spec", "clusterIP"});
  const bool is_rehearsal =
      string_at(pod, {"metadata", "labels", kubernetes::kPurposeLabel}) == kubernetes::kRehearsalPurpose;
  if (command.hostname.empty() && !is_rehearsal) return std::nullopt;  // the model has no process without an address
  command.info.set_name(task.substr(0, task.find('.', task.find('.') + 1)));
  read_script(script, *command.info.mutable_command());
  mesos::wire::Resource& ports = *command.info.add_resources();
  ports.set_name("ports");
  auto& range = *ports.mutable_ranges()->add_range();
  range.set_begin(kubernetes::kHttpPort);
  range.set_end(kubernetes::kTransportPort);
  for (const std::string& path : claims_of(pod)) {
    const boost::json::value& claim = api.get(path);
    if (string_at(claim, {"status", "phase"}) != "Bound" || is_deleted(claim)) return std::nullopt;
    if (path.contains(kubernetes::kSnapshotClaim)) continue;
    const boost::json::value& volume = api.get(path_of(Kind::kVolume, {}, string_at(claim, {"spec", "volumeName"})));
    command.info.add_resources()->mutable_disk()->mutable_persistence()->set_id(
        text_at(volume, {"metadata", "annotations", kDataAnnotation}));
  }
  return command;
}

}  // namespace esaas::simulation
