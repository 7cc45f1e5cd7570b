#include "api/config/remotes.h"

namespace esaas::api::config {
namespace {

void read_take_over(TableReader& reader, const std::filesystem::path& directory,
                    const std::optional<model::RemoteAddress>& address, model::RemoteCluster& remote) {
  std::filesystem::path key_file;
  reader.flag("take_over", remote.take_over);
  reader.path("ca_key_file", key_file, directory);
  reader.texts("nodes_dn", remote.nodes_dn);
  remote.ca_key_file = key_file.string();
  if (!remote.take_over || !address) return;
  if (!address->path.empty()) reader.mistake("url", "must be that of a node for a take-over, without a path");
  if (!address->is_tls && !remote.username.empty())
    reader.mistake("username", "needs a URL with https for a take-over");
  if (!address->is_tls) return;
  if (remote.ca_file.empty() || key_file.empty())
    reader.mistake("ca_key_file",
                   "and ca_file are needed for a take-over: new nodes get certificates of that authority");
  if (remote.username != "esaas")
    reader.mistake("username", "must be esaas for a take-over: create that user in the cluster, with all privileges");
}

model::RemoteCluster read_remote(TableReader& reader, const std::filesystem::path& directory) {
  model::RemoteCluster remote;
  reader.text("url", remote.url);
  const auto address = model::parse_remote_url(remote.url);
  if (!address) reader.mistake("url", "must be a URL such as https://HOST:PORT, without a user, a password or a query");
  reader.texts("tenants", remote.tenants);
  if (remote.tenants.empty()) reader.mistake("tenants", "is missing: list who may copy it, or [\"*\"] for all");
  reader.text("username", remote.username);
  std::filesystem::path ca_file;
  std::filesystem::path password_file;
  reader.path("ca_file", ca_file, directory);
  reader.path("password_file", password_file, directory);
  remote.ca_file = ca_file.string();
  remote.password_file = password_file.string();
  if (address && !address->is_tls && !ca_file.empty()) reader.mistake("ca_file", "needs a URL with https");
  if (remote.username.empty() != password_file.empty())
    reader.mistake(password_file.empty() ? "password_file" : "username", "is missing: set both or neither");
  read_take_over(reader, directory, address, remote);
  return remote;
}

}  // namespace

std::vector<model::RemoteCluster> read_remotes(TableReader& top, const std::filesystem::path& directory,
                                               std::vector<Mistake>& mistakes) {
  std::vector<model::RemoteCluster> remotes;
  const toml::array* tables = top.tables("remote");
  if (tables == nullptr) return remotes;
  for (const auto& node : *tables) {
    TableReader reader(node.as_table(), "remote.", mistakes);
    remotes.push_back(read_remote(reader, directory));
    reader.done();
  }
  return remotes;
}

}  // namespace esaas::api::config
