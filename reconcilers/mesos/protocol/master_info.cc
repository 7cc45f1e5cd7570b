#include "reconcilers/mesos/protocol/master_info.h"

#include <algorithm>
#include <cstdint>
#include <limits>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "core/base/json_reading.h"

namespace esaas::mesos {
namespace {

namespace json = boost::json;

constexpr std::string_view kPrefix = "json.info_";
constexpr std::size_t kSequenceDigits = 10;
// A znode holds at most 1 MiB by ZooKeeper's default; a MasterInfo has a few hundred bytes.
constexpr std::size_t kBytesMax = std::size_t{64} << 10;
constexpr std::size_t kDepthMax = 16;

std::unexpected<Error> wrong(std::string what) {
  return fail(ErrorCode::kInvalidArgument, "MasterInfo " + std::move(what));
}

bool is_sequence(std::string_view text) {
  return text.size() == kSequenceDigits && text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// 0 when there is none that could be one.
std::uint16_t port_of(const json::object& object) {
  const std::int64_t port = number_at(object, {"port"});
  return port > 0 && port <= std::numeric_limits<std::uint16_t>::max() ? static_cast<std::uint16_t>(port) : 0;
}

/// An address by itself is right when it reads back as written; what is in ZooKeeper ends up in a resolver and a log.
Result<Endpoint> checked(std::string host, std::uint16_t port) {
  const Endpoint endpoint{std::move(host), port};
  auto again = parse_endpoint(endpoint.to_string());
  if (!again) return wrong("has no usable address: " + again.error().detail);
  return again;
}

}  // namespace

MasterZnodes order_masters(const std::vector<std::string>& children) {
  MasterZnodes znodes;
  for (const auto& child : children) {
    if (!child.starts_with(kPrefix)) continue;
    auto& list = is_sequence(std::string_view(child).substr(kPrefix.size())) ? znodes.in_order : znodes.odd;
    list.push_back(child);
  }
  // Ten digits each: the order of the text is that of the numbers.
  std::ranges::sort(znodes.in_order);
  std::ranges::sort(znodes.odd);
  return znodes;
}

Result<MasterInfo> parse_master_info(std::string_view bytes) {
  if (bytes.size() > kBytesMax) return wrong(fmt::format("has {} bytes", bytes.size()));
  json::parse_options options;
  options.max_depth = kDepthMax;
  boost::system::error_code failed;
  const json::value document = json::parse(json::string_view(bytes.data(), bytes.size()), failed, {}, options);
  if (failed) return wrong("is not JSON: " + failed.message());
  const json::object* object = document.if_object();
  if (object == nullptr) return wrong("is not a JSON object");

  MasterInfo info;
  info.id = std::string(string_at(*object, {"id"}));
  info.version = std::string(string_at(*object, {"version"}));
  info.hostname = std::string(string_at(*object, {"hostname"}));
  const json::object* address = json_at(*object, {"address"}).if_object();
  std::string host;
  std::uint16_t port = 0;
  if (address != nullptr) {
    port = port_of(*address);
    host = std::string(string_at(*address, {"ip"}));
    const std::string name = std::string(string_at(*address, {"hostname"}));
    if (!name.empty()) info.hostname = name;
  }
  if (port == 0) port = port_of(*object);
  if (host.empty()) host = info.hostname;
  if (host.empty()) return wrong("has neither address.ip nor a hostname");
  if (port == 0) return wrong("has no port from 1 to 65535");
  ESAAS_TRY(info.address, checked(std::move(host), port));
  if (!info.hostname.empty() && !checked(info.hostname, port)) info.hostname.clear();
  return info;
}

}  // namespace esaas::mesos
