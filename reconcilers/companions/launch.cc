#include "reconcilers/companions/launch.h"

#include <fmt/format.h>

#include <cctype>

#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::companion {
namespace {

constexpr char kArchive[] = "program.tar.gz";

/// The task fetches it, so it reaches no file or host that the tenant could not reach otherwise.
constexpr char kFetchArtifact[] =
    R"sh(said=$(curl --fail --silent --show-error --location --retry 3 --speed-time 60 --globoff \
  --output artifact --url "$ESAAS_PARAMETER_ARTIFACT" 2>&1) ||
  { echo "ERROR: The artifact could not be fetched: $(echo "$said" | tail -n 1)" >&2; exit 1; }
found=$(sha256sum < artifact | cut -c 1-64)
[ "$found" = "$ESAAS_PARAMETER_ARTIFACT_SHA256" ] ||
  { echo "ERROR: The artifact has the SHA-256 $found, not $ESAAS_PARAMETER_ARTIFACT_SHA256." >&2; exit 1; }
)sh";

constexpr char kMakeFolder[] = R"sh(mkdir -p "$ESAAS_FOLDER" && [ -w "$ESAAS_FOLDER" ] ||
  { echo "ERROR: $ESAAS_FOLDER is not writable: mount folder_root on this agent, for task_user." >&2; exit 1; }
)sh";

std::string variable_of(std::string_view name) {
  std::string variable = "ESAAS_";
  for (const char c : name) variable += c == '.' ? '_' : static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return variable;
}

void add_source(const model::ProgramSource& source, model::LaunchSpec& spec) {
  if (!source.image.empty()) {
    spec.mutable_container()->set_image(source.image);
    *spec.mutable_command() += "cd \"$MESOS_SANDBOX\"\n";
  }
  if (source.uri.empty()) return;
  model::LaunchUri& uri = *spec.add_uris();
  uri.set_uri(source.uri);
  uri.set_cache(true);
  uri.set_extract(source.sha256.empty());
  if (source.sha256.empty()) return;
  uri.set_output_file(kArchive);
  *spec.mutable_command() +=
      fmt::format("echo {} | sha256sum --check --quiet -\ntar --extract --gzip --no-same-owner --file {}\n",
                  es::shell_word(source.sha256 + "  " + kArchive), kArchive);
}

void add_values(const Values& values, model::LaunchSpec& spec) {
  for (const auto& [name, value] : values) {
    if (value.items.empty()) continue;
    if (!value.is_secret) {
      model::EnvironmentVariable& variable = *spec.add_environment();
      variable.set_name(variable_of(name));
      variable.set_value(value.joined());
      continue;
    }
    *spec.mutable_command() += fmt::format(
        "[ -n \"${}\" ] || {{ echo 'ERROR: The controller could not read {}: see its log.' >&2; exit 1; }}\n",
        value.joined(), name);
    if (const auto file = values.find(name + "_file"); file != values.end()) {
      *spec.mutable_command() += fmt::format("printf %s \"${}\" > {}\n", value.joined(), file->second.joined());
    }
  }
}

std::string file_command(const std::string& name, const std::vector<Piece>& pieces) {
  const std::string& text = pieces.front().text;
  if (pieces.size() == 1 && !text.contains("END_OF_FILE")) {
    return fmt::format("cat > {} <<'END_OF_FILE'\n{}{}END_OF_FILE\n", name, text, text.ends_with('\n') ? "" : "\n");
  }
  // printf is built into the shell, so no secret becomes an argument of a process.
  std::string command = "printf %s";
  for (const Piece& piece : pieces) {
    command += ' ' + es::shell_word(piece.text);
    if (!piece.secret.empty())
      command += fmt::format(R"sh( "$(printf %s "${}" | sed 's/[\\"]/\\&/g')")sh", piece.secret);
  }
  return command + " > " + name + "\n";
}

}  // namespace

Result<model::LaunchSpec> render_launch(const model::CompanionKind& kind, const Values& values) {
  model::LaunchSpec spec;
  spec.set_command(
      "set -e\numask 077\nPATH=\"$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/lib/esaas-agent\"\nexport PATH\n");
  add_source(kind.source, spec);
  add_values(values, spec);
  if (!kind.folder_root.empty()) *spec.mutable_command() += kMakeFolder;
  if (kind.has_artifact) *spec.mutable_command() += kFetchArtifact;
  for (const model::TemplateFile& file : kind.files) {
    const auto pieces = fill_template(file.text, values);
    if (!pieces) return fail(ErrorCode::kInvalidArgument, "In " + file.name + ", " + pieces.error().detail + ".");
    *spec.mutable_command() += file_command(file.name, *pieces);
  }
  *spec.mutable_command() += kind.command;
  spec.set_kill_grace_ms(kind.kill_grace_ms);
  return spec;
}

}  // namespace esaas::companion
