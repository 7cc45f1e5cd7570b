#include "reconcilers/companions/values.h"

#include <algorithm>

#include "core/model/address.h"
#include "core/model/capabilities.h"

namespace esaas::companion {
namespace {

template <typename Items>
Value list_of(const Items& items, const std::string& prefix = {}) {
  Value list{.is_list = true};
  for (const std::string& item : items) list.items.push_back(prefix + item);
  return list;
}

void add_upstream(const model::Upstream& upstream, Values& values) {
  const bool is_secure = !upstream.keys().empty();
  const Value urls = list_of(upstream.addresses(), is_secure ? "https://" : "http://");
  values["addresses"] = list_of(upstream.addresses());
  values["urls"] = urls;
  values["url"] = Value::text(urls.items.empty() ? "" : urls.items.front());
  values["engine"] = Value::text(std::string(model::engine_product(upstream.version())));
  values["version"] = Value::text(std::string(model::engine_number(upstream.version())));
  values["mapping_types"] = Value::flag(can::kMappingTypes.contains(upstream.version()));
  values["data_streams"] = Value::flag(can::kDataStreams.contains(upstream.version()));
  values["upstream"] = Value::text(upstream.cluster());
  values["secure"] = Value::flag(is_secure);
  values["ca"] = secret_if(is_secure, kCaVariable);
  values["ca_file"] = Value::text(is_secure ? "ca.crt" : "");
  values["user"] = Value::text(upstream.user());
  values["password"] = secret_if(!upstream.user().empty(), kPasswordVariable);
}

void add_kafka(const model::KafkaInput& input, const model::KafkaCluster& kafka, Values& values) {
  values["kafka.brokers"] = list_of(kafka.brokers);
  values["kafka.topics"] = list_of(input.topics());
  values["kafka.group"] = Value::text(input.group());
  values["kafka.protocol"] = Value::text(kafka.security_protocol);
  values["kafka.tls"] = Value::flag(kafka.uses_tls());
  values["kafka.ca"] = secret_if(!kafka.ca_file.empty(), kKafkaCaVariable);
  values["kafka.ca_file"] = Value::text(kafka.ca_file.empty() ? "" : "kafka-ca.crt");
  values["kafka.certificate"] = secret_if(!kafka.certificate_file.empty(), kKafkaCertificateVariable);
  values["kafka.certificate_file"] = Value::text(kafka.certificate_file.empty() ? "" : "kafka-client.pem");
  values["kafka.mechanism"] = Value::text(kafka.uses_sasl() ? kafka.sasl_mechanism : "");
  values["kafka.user"] = Value::text(kafka.sasl_username);
  values["kafka.password"] = secret_if(kafka.uses_sasl(), kKafkaPasswordVariable);
}

}  // namespace

Value secret_if(bool applies, const char* variable) {
  return applies ? Value{.items = {variable}, .is_secret = true} : Value{};
}

std::string parameter_value(const model::CompanionKind& kind, const model::Companion& companion,
                            std::string_view name) {
  const auto given = std::ranges::find(companion.parameters(), name, &model::Label::key);
  if (given != companion.parameters().end()) return given->value();
  const auto known = std::ranges::find(kind.parameters, name, &model::CompanionParameter::name);
  return known == kind.parameters.end() ? "" : known->former_value.value_or(known->default_value.value_or(""));
}

Values values_of(const model::CompanionKind& kind, const Instance& instance) {
  Values values;
  values["program"] = Value::text(kind.source.program);
  values["tenant"] = Value::text(instance.tenant);
  values["cluster"] = Value::text(instance.cluster);
  values["instance"] = Value::text(instance.node);
  values["host"] = Value::text(model::bound_address_of(instance.place));
  values["port"] = Value::text(std::to_string(instance.place.http_port()));
  values["second_port"] = Value::text(std::to_string(instance.place.transport_port()));
  values["mem_mib"] = Value::text(std::to_string(instance.place.resources().mem_mib()));
  for (const model::CompanionParameter& parameter : kind.parameters) {
    values["parameter." + parameter.name] = Value::text(parameter_value(kind, instance.companion, parameter.name));
  }
  values["folder"] = Value::text(instance.folder);
  values["sibling.addresses"] = list_of(instance.upstream.siblings());
  add_upstream(instance.upstream, values);
  add_kafka(instance.companion.kafka(), instance.kafka, values);
  return values;
}

}  // namespace esaas::companion
