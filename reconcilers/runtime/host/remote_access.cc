#include "reconcilers/runtime/host/remote_access.h"

#include <fmt/format.h>

#include "core/model/capabilities.h"
#include "reconcilers/engines/copy/json.h"
#include "reconcilers/runtime/http/fetch.h"
#include "reconcilers/runtime/tls/authority.h"
#include "store/os/durable_file.h"
#include "store/os/secret_file.h"

namespace esaas::loop {

Result<es::Target> read_access(const model::RemoteCluster& remote) {
  const auto address = model::parse_remote_url(remote.url);
  if (!address) return fail(ErrorCode::kInvalidArgument, remote.url + " is no URL");
  es::Target target{.cluster = {}, .endpoints = {{address->peer.host, address->peer.port}}, .prefix = address->path};
  if (address->is_tls) {
    ESAAS_TRY(target.tls, http_client::trusting(remote.ca_file));
  }
  if (remote.username.empty()) return target;
  ESAAS_TRY(const std::string password, store::read_secret(remote.password_file, "password_file"));
  target.authorization = basic_authorization(remote.username, password);
  return target;
}

Result<store::ClusterSecret> read_owners_keys(const model::RemoteCluster& remote) {
  store::ClusterSecret secret;
  ESAAS_TRY(secret.authority, store::read_whole(remote.ca_file));
  ESAAS_TRY(secret.authority_key, store::read_whole(remote.ca_key_file));
  ESAAS_TRY(secret.password, store::read_secret(remote.password_file, "password_file"));
  if (!tls::has_key({secret.authority, secret.authority_key})) {
    return fail(ErrorCode::kInvalidArgument,
                "ca_key_file must hold the key of the first certificate in ca_file, in PEM and without a passphrase");
  }
  return secret;
}

Result<std::string> read_version(const copy::Side& side, const std::string& url) {
  ESAAS_TRY(const auto root, side.request("GET", "/", {}));
  // OpenSearch can be told to give an old number at its root, and small builds have none.
  ESAAS_TRY(const auto nodes, side.request("GET", "/_nodes/_all/process?filter_path=nodes.*.version", {}));
  if (nodes.status == 401 || nodes.status == 403) {
    return fail(ErrorCode::kUnavailable,
                fmt::format("{} answers {}: check username and password_file of its [[remote]] table, and the user's "
                            "privileges.",
                            url, nodes.status));
  }
  const copy::Json said = copy::parse_json(root.body).value_or(copy::Json());
  const std::string product =
      text_at(said, {"tagline"}).contains("OpenSearch") || text_at(said, {"version", "distribution"}) == "opensearch"
          ? "opensearch "
          : "";
  const copy::Json listed = copy::parse_json(nodes.body).value_or(copy::Json());
  std::string oldest;
  for (const auto& node : object_at(listed, {"nodes"})) {
    const std::string number = text_at(node.value(), {"version"});
    const std::string version = model::engine_name(product + number.substr(0, number.find('-')));
    if (oldest.empty() || model::is_older(version, oldest)) oldest = version;
  }
  if (!model::parse_engine(oldest)) {
    return fail(ErrorCode::kUnavailable,
                fmt::format("{} does not answer like Elasticsearch or OpenSearch (status {}).", url, nodes.status));
  }
  if (!can::kCopiedFrom.contains(oldest))
    return fail(ErrorCode::kInvalidArgument,
                fmt::format("{} runs {}, which cannot be copied.", url, model::engine_title(oldest)));
  return oldest;
}

}  // namespace esaas::loop
