#include "reconcilers/kubernetes/manifests/start_script.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/base/paths.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::kubernetes {
namespace {

using es::shell_word;

/// By its suffix, as Mesos's fetcher does. Empty: it is no archive.
std::string unpacker_of(std::string_view file) {
  constexpr std::array<std::string_view, 7> kTars{".tar", ".tgz", ".tar.gz", ".tbz2", ".tar.bz2", ".txz", ".tar.xz"};
  if (file.ends_with(".zip")) return "unzip -q -o ";
  const bool is_tar = std::ranges::any_of(kTars, [&](std::string_view suffix) { return file.ends_with(suffix); });
  return is_tar ? "tar --extract --no-same-owner --file " : "";
}

std::string fetch_line(const model::LaunchUri& uri) {
  const std::string path = uri.uri().substr(0, uri.uri().find_first_of("?#"));
  const std::string name = uri.output_file().empty() ? path.substr(path.rfind('/') + 1) : uri.output_file();
  const std::string file = shell_word("./" + name);
  const std::string local = local_path_of(uri.uri());
  const std::string unpacker = uri.extract() && !uri.executable() ? unpacker_of(name) : "";
  std::string steps = local.empty() ? fmt::format(
                                          "curl --fail --silent --show-error --location --retry 3 --max-time "
                                          "900 --url {} --output {}",
                                          shell_word(uri.uri()), file)
                                    : fmt::format("cp {} {}", shell_word(local), file);
  if (!unpacker.empty())
    steps = local.empty() ? steps + " && " + unpacker + file + " && rm " + file : unpacker + shell_word(local);
  if (uri.executable()) steps += " && chmod +x " + file;
  // The address may hold a password.
  return fmt::format("{} || {{ echo {} >&2; exit 1; }}\n", steps,
                     shell_word("ERROR: The Pod could not fetch " + name + "."));
}

}  // namespace

std::string start_script(const model::LaunchSpec& launch) {
  std::string script =
      fmt::format("cd {0} && mkdir -p data || exit 1\nexport MESOS_SANDBOX={0} HOME={0}\n", kSandboxPath);
  if (launch.may_restart()) script += fmt::format("echo >> {}\n", kStartsFile);
  for (const model::LaunchUri& uri : launch.uris()) script += fetch_line(uri);
  for (const model::EnvironmentVariable& variable : launch.environment())
    script += fmt::format("export {}={}\n", variable.name(), shell_word(variable.value()));
  return script + "# task\n" + launch.command();
}

}  // namespace esaas::kubernetes
