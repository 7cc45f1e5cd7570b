#include "reconcilers/runtime/host/companion_secrets.h"

#include <boost/algorithm/string/replace.hpp>

#include "core/base/redaction.h"
#include "reconcilers/companions/values.h"
#include "reconcilers/runtime/kafka/files.h"

namespace esaas::loop {

Result<void> add_secrets(ClusterKeys& keys, const reconcile::Settings& settings, const model::LaunchInputs& inputs,
                         model::LaunchSpec& launch) {
  const auto add = [&](const char* name, const Result<std::string>& secret) -> Result<void> {
    if (!secret) return std::unexpected(secret.error());
    if (secret->empty()) return {};
    model::EnvironmentVariable& variable = *launch.add_environment();
    variable.set_name(name);
    variable.set_value(*secret);
    return {};
  };
  const model::Upstream& upstream = inputs.upstream();
  if (!upstream.keys().empty()) ESAAS_CHECK(add(companion::kCaVariable, keys.authority_of(upstream.keys())));
  if (!upstream.user().empty()) {
    ESAAS_CHECK(add(companion::kPasswordVariable, keys.companion_password(upstream.keys(), upstream.user())));
  }
  if (!upstream.served_as().empty()) ESAAS_CHECK(add(companion::kServerPemVariable, keys.server_pem(upstream)));
  const auto* consumed = model::find_kafka(settings.companions.get(), inputs.definition().companion().kafka().name());
  if (consumed == nullptr) return {};
  ESAAS_CHECK(add(companion::kKafkaCaVariable, kafka::read_authorities(*consumed)));
  ESAAS_CHECK(add(companion::kKafkaCertificateVariable, kafka::read_certificate(*consumed)));
  return add(companion::kKafkaPasswordVariable, kafka::read_password(*consumed));
}

void mask_passwords(ClusterKeys& keys, const reconcile::Settings& settings, const model::LaunchInputs& inputs,
                    TaskLog& log) {
  const auto mask = [&](const Result<std::string>& password) {
    if (!password || password->empty()) return;
    for (std::string* text : {&log.out, &log.err}) boost::replace_all(*text, *password, kRedacted);
  };
  const model::Upstream& upstream = inputs.upstream();
  if (!upstream.user().empty()) mask(keys.companion_password(upstream.keys(), upstream.user()));
  const auto* consumed = model::find_kafka(settings.companions.get(), inputs.definition().companion().kafka().name());
  if (consumed != nullptr) mask(kafka::read_password(*consumed));
}

}  // namespace esaas::loop
