#include "api/config/gateways.h"

#include "core/base/text.h"

namespace esaas::api::config {
namespace {

constexpr std::uint64_t kLastPort = 65'535;

}  // namespace

model::Gateways read_gateways(const toml::table* table, const std::filesystem::path& directory,
                              std::vector<Mistake>& mistakes) {
  model::Gateways gateways;
  if (table == nullptr) return gateways;
  TableReader reader(table, "gateway.", mistakes);
  reader.text("domain", gateways.domain);
  gateways.domain = lower_case(gateways.domain);
  if (!is_dns_name(gateways.domain) && !is_ip_address(gateways.domain))
    reader.mistake("domain", "must be the domain whose wildcard record leads to the gateways, or their IP address");
  gateways.first_port = static_cast<std::uint32_t>(reader.number("first_port", gateways.first_port, 1, kLastPort));
  gateways.last_port = static_cast<std::uint32_t>(reader.number("last_port", gateways.last_port, 1, kLastPort));
  if (gateways.last_port < gateways.first_port) reader.mistake("last_port", "must be at least first_port");
  reader.texts("certificate_files", gateways.certificate_files);
  // The files are not read here: a failed renewal must not keep a controller from starting.
  for (std::string& path : gateways.certificate_files) path = directory / path;
  std::filesystem::path authority;
  reader.path("authority_file", authority, directory);
  gateways.authority_file = authority;
  reader.texts("authority_domains", gateways.authority_domains);
  if (!std::ranges::all_of(gateways.authority_domains, is_dns_name))
    reader.mistake("authority_domains", "must list domains in small letters");
  gateways.authority_domains.push_back(gateways.domain);
  reader.done();
  return gateways;
}

}  // namespace esaas::api::config
