#include "reconcilers/kubernetes/manifests/connection_secret.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/url.h"
#include "reconcilers/kubernetes/manifests/overlay.h"

namespace esaas::kubernetes {

std::string connection_secret_name(const std::string& service) { return "esaas." + service; }

boost::json::object connection_secret_manifest(const Owner& owner, const Meta& service,
                                               const loop::ClientCredentials& credentials) {
  boost::json::object manifest =
      manifest_of(owner, Kind::kSecret, connection_secret_name(service.name), owner.cluster.name() + ".");
  set_owner(manifest, Kind::kService, service);
  boost::json::object& data = manifest["data"].emplace_object();
  const char* scheme = owner.cluster.spec().security() ? "https" : "http";
  data["url"] = to_base64(fmt::format("{}://{}.{}.svc:{}", scheme, service.name, service.space, kHttpPort));
  if (!credentials.authority.empty()) data["ca.crt"] = to_base64(credentials.authority);
  for (const auto& [user, password] : credentials.passwords) {
    std::string key = user + ".password";
    std::ranges::replace(key, '@', '_');  // which no key may have
    data[key] = to_base64(password);
  }
  return with_overlay(owner, Kind::kSecret, std::move(manifest));
}

}  // namespace esaas::kubernetes
