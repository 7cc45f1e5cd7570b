#include "tests/simulation/companion_launch.h"

#include <ranges>

#include "reconcilers/companions/values.h"

namespace esaas::simulation {

Result<CompanionLaunch> parse_companion_launch(std::map<std::string, std::string> environment) {
  std::vector<std::string> required{"ESAAS_CLUSTER", "ESAAS_INSTANCE", "ESAAS_HOST", "ESAAS_PORT", "ESAAS_ADDRESSES"};
  if (environment["ESAAS_URL"].starts_with("https:"))
    required.insert(required.end(), {"ESAAS_USER", companion::kPasswordVariable, companion::kCaVariable});
  for (const std::string& name : required) {
    if (environment[name].empty()) return fail(ErrorCode::kInvalidArgument, "the companion lacks " + name);
  }
  CompanionLaunch launch{.cluster = environment["ESAAS_CLUSTER"],
                         .node = environment["ESAAS_INSTANCE"],
                         .host = environment["ESAAS_HOST"],
                         .port = static_cast<std::uint32_t>(std::stoul(environment["ESAAS_PORT"])),
                         .mode = environment["ESAAS_PARAMETER_MODE"],
                         .addresses = {},
                         .authority = environment[companion::kCaVariable],
                         .consumes_kafka = !environment["ESAAS_KAFKA_TOPICS"].empty(),
                         .siblings = environment["ESAAS_SIBLING_ADDRESSES"]};
  for (const auto address : environment["ESAAS_ADDRESSES"] | std::views::split(','))
    launch.addresses.emplace_back(address.begin(), address.end());
  return launch;
}

}  // namespace esaas::simulation
