#include "reconcilers/kubernetes/client/kubeconfig.h"

#include <yaml-cpp/yaml.h>

#include <array>
#include <filesystem>
#include <fstream>

#include "core/base/saved_text.h"
#include "reconcilers/kubernetes/client/exec_plugin.h"

namespace esaas::kubernetes {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kFileBytesMax = std::size_t{16} << 20U;

std::unexpected<Error> wrong(std::string what) { return fail(ErrorCode::kInvalidArgument, std::move(what)); }

Result<std::string> read_whole(const fs::path& file) {
  std::ifstream stream(file, std::ios::binary);
  std::string text;
  std::array<char, 4096> piece{};
  while (text.size() <= kFileBytesMax && (stream.read(piece.data(), piece.size()) || stream.gcount() > 0))
    text.append(piece.data(), static_cast<std::size_t>(stream.gcount()));
  if (!stream.is_open() || stream.bad()) return wrong(file.string() + " cannot be read");
  if (text.size() > kFileBytesMax) return wrong(file.string() + " is too large");
  return text;
}

Result<std::string> read_token(const fs::path& file) {
  ESAAS_TRY(const std::string text, read_whole(file));
  const std::string token = saved_text(text);
  const std::size_t end = token.find_last_not_of(" \t\r\n");
  if (end == std::string::npos) return wrong(file.string() + " is empty");
  return token.substr(0, end + 1);
}

std::string text_in(const YAML::Node& node, const std::string& key) {
  return node.IsMap() && node[key].IsDefined() && node[key].IsScalar() ? node[key].Scalar() : "";
}

/// The body of the entry of that name in one of the file's three lists.
Result<YAML::Node> entry_of(const YAML::Node& file, const std::string& kind, const std::string& name) {
  if (const YAML::Node list = file[kind + "s"]; list.IsDefined() && list.IsSequence()) {
    for (const YAML::Node& entry : list) {
      if (text_in(entry, "name") != name) continue;
      return entry[kind].IsDefined() && entry[kind].IsMap() ? entry[kind] : YAML::Node(YAML::NodeType::Map);
    }
  }
  return wrong("it has no " + kind + " \"" + name + "\"");
}

/// Given as KEY-data, or as the file KEY.
Result<std::string> pem_in(const YAML::Node& node, const std::string& key, const fs::path& folder) {
  if (const std::string data = text_in(node, key + "-data"); !data.empty()) {
    const std::vector<unsigned char> bytes = YAML::DecodeBase64(data);
    if (bytes.empty()) return wrong(key + "-data is not base64");
    return std::string(bytes.begin(), bytes.end());
  }
  return text_in(node, key).empty() ? std::string() : read_whole(folder / text_in(node, key));
}

Result<void> refuse_unsupported(const YAML::Node& node, std::initializer_list<const char*> keys) {
  for (const char* key : keys) {
    if (node[key].IsDefined() && !node[key].IsNull()) return wrong(std::string(key) + " is not supported");
  }
  return {};
}

Result<void> read_server(const YAML::Node& cluster, const fs::path& folder, Access& access) {
  ESAAS_CHECK(refuse_unsupported(cluster, {"proxy-url", "tls-server-name"}));
  std::string url = text_in(cluster, "server");
  access.is_tls = !url.starts_with("http://");
  if (const std::size_t scheme = url.find("://"); scheme != std::string::npos) url.erase(0, scheme + 3);
  while (url.ends_with('/')) url.pop_back();
  const std::size_t path = std::min(url.find('/'), url.size());
  const auto server = parse_host_port(url.substr(0, path));
  if (!server) return wrong("its server " + server.error().detail);
  access.server = *server;
  if (access.server.port == 0) access.server.port = access.is_tls ? 443 : 80;
  access.path_prefix = url.substr(path);
  access.verifies = text_in(cluster, "insecure-skip-tls-verify") != "true";
  ESAAS_TRY(access.authorities, pem_in(cluster, "certificate-authority", folder));
  return {};
}

ExecPlugin plugin_of(const YAML::Node& exec, const YAML::Node& cluster, const fs::path& folder) {
  ExecPlugin plugin{.api_version = text_in(exec, "apiVersion")};
  const std::string command = text_in(exec, "command");
  plugin.words.push_back(command.contains('/') ? (folder / command).string() : command);
  if (exec["args"].IsDefined() && exec["args"].IsSequence()) {
    for (const YAML::Node& word : exec["args"]) plugin.words.push_back(word.Scalar());
  }
  if (exec["env"].IsDefined() && exec["env"].IsSequence()) {
    for (const YAML::Node& one : exec["env"])
      plugin.environment.push_back(text_in(one, "name") + "=" + text_in(one, "value"));
  }
  if (text_in(exec, "provideClusterInfo") == "true") plugin.server = text_in(cluster, "server");
  return plugin;
}

Result<Access> read_context(const YAML::Node& file, const AccessSource& source, bool runs_plugin) {
  if (!file.IsMap()) return wrong("it is not a kubeconfig");
  const fs::path folder = fs::path(source.kubeconfig).parent_path();
  const std::string name = source.context.empty() ? text_in(file, "current-context") : source.context;
  if (name.empty()) return wrong("it has no current-context: set kubernetes.context");
  ESAAS_TRY(const YAML::Node context, entry_of(file, "context", name));
  ESAAS_TRY(const YAML::Node cluster, entry_of(file, "cluster", text_in(context, "cluster")));
  ESAAS_TRY(const YAML::Node user, entry_of(file, "user", text_in(context, "user")));
  Access access;
  ESAAS_CHECK(read_server(cluster, folder, access));
  ESAAS_CHECK(refuse_unsupported(user, {"auth-provider", "username", "as"}));
  ESAAS_TRY(access.certificate, pem_in(user, "client-certificate", folder));
  ESAAS_TRY(access.key, pem_in(user, "client-key", folder));
  if (access.certificate.empty() != access.key.empty()) return wrong("client-certificate and client-key go together");
  access.token = text_in(user, "token");
  if (const std::string token_file = text_in(user, "tokenFile"); !token_file.empty()) {
    ESAAS_TRY(access.token, read_token(folder / token_file));
  }
  if (runs_plugin && user["exec"].IsDefined() && user["exec"].IsMap())
    ESAAS_CHECK(run_plugin(plugin_of(user["exec"], cluster, folder), access));
  return access;
}

Result<Access> read_service_account(const AccessSource& source) {
  if (source.in_cluster.host.empty()) return wrong("the controller does not run in a Pod: set kubernetes.kubeconfig");
  Access access{.server = source.in_cluster};
  ESAAS_TRY(access.authorities, read_whole(fs::path(source.service_account_folder) / "ca.crt"));
  ESAAS_TRY(access.token, read_token(fs::path(source.service_account_folder) / "token"));
  return access;
}

}  // namespace

Result<Access> read_access(const AccessSource& source, bool runs_plugin) {
  if (source.kubeconfig.empty()) return read_service_account(source);
  ESAAS_TRY(const std::string text, read_whole(source.kubeconfig));
  try {
    auto access = read_context(YAML::Load(saved_text(text)), source, runs_plugin);
    return access ? std::move(access) : wrong(source.kubeconfig + ": " + access.error().detail);
  } catch (const YAML::Exception& mistake) {
    // Its own words may quote a token.
    return wrong(source.kubeconfig + ": line " + std::to_string(mistake.mark.line + 1) + " is not valid YAML");
  }
}

}  // namespace esaas::kubernetes
