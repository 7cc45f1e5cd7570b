// Fuzzes the readers of the API server's objects, and an administrator's overlay.

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/assert.h"
#include "core/base/proto_json.h"
#include "reconcilers/kubernetes/manifests/manifest.h"
#include "reconcilers/kubernetes/manifests/overlay.h"
#include "reconcilers/kubernetes/objects/objects.h"
#include "reconcilers/kubernetes/objects/quantity.h"
#include "reconcilers/kubernetes/objects/service_route.h"

namespace {

using namespace esaas;
using namespace esaas::kubernetes;

template <typename... Objects>
void read_as(const boost::json::value& value, Objects... objects) {
  (read_object(value, objects), ...);
}

void lay_over_each_kind(const boost::json::object& overlay) {
  Options options;
  options.overlay = overlay;
  state::Cluster cluster;
  cluster.set_tenant("shop");
  const std::string installation = "one";
  const Owner owner{options, installation, cluster};
  for (const Kind kind : {Kind::kPod, Kind::kClaim, Kind::kService, Kind::kNamespace}) {
    boost::json::object manifest = manifest_of(owner, kind, "books", "place");
    if (kind == Kind::kPod) manifest["spec"] = boost::json::parse(R"({"containers": [{"name": "node"}]})");
    const Meta before = meta_of(manifest);
    const Meta after = meta_of(with_overlay(owner, kind, manifest));
    ESAAS_ASSERT(after.name == before.name && after.installation == before.installation,
                 "an accepted overlay keeps the identity of an object");
    static_cast<void>(overlay_patch(owner, kind, "").size());
  }
}

}  // namespace

extern "C" int fuzz_kubernetes(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  static_cast<void>(milli_of(text) < mib_of(text));
  const auto value = parse_json(text);
  if (!value) return 0;
  read_as(*value, Namespace{}, Machine{}, Volume{}, Pod{}, Claim{}, Service{}, Declared{});
  static_cast<void>(requests_of(*value));
  static_cast<void>(repair_of_route(*value).size());
  if (check_overlay(*value)) lay_over_each_kind(value->as_object());
  return 0;
}
