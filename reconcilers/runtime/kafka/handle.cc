#include "reconcilers/runtime/kafka/handle.h"

#include <fmt/format.h>

#include <array>
#include <tuple>

#include "reconcilers/runtime/kafka/error_text.h"
#include "reconcilers/runtime/kafka/files.h"

namespace esaas::kafka {

void destroy_handle(rd_kafka_t* handle) { rd_kafka_destroy_flags(handle, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE); }

std::unexpected<Error> unavailable(std::string_view what, rd_kafka_resp_err_t code) {
  return fail(ErrorCode::kUnavailable, fmt::format("{}: {}", what, rd_kafka_err2str(code)));
}

Result<Properties> properties_of(const model::KafkaCluster& kafka, const std::string& client) {
  Properties properties{{"bootstrap.servers", fmt::format("{}", fmt::join(kafka.brokers, ","))},
                        {"client.id", client},
                        {"allow.auto.create.topics", "false"},
                        {"reconnect.backoff.max.ms", "2000"},
                        {"security.protocol", kafka.security_protocol}};
  if (kafka.uses_tls()) properties["ssl.endpoint.identification.algorithm"] = "https";
  if (!kafka.ca_file.empty()) {
    ESAAS_TRY(properties["ssl.ca.pem"], read_authorities(kafka));
  }
  if (!kafka.certificate_file.empty()) {
    // Only from a file does librdkafka 2.0.2 take the chain too.
    properties["ssl.certificate.location"] = kafka.certificate_file;
    ESAAS_TRY(properties["ssl.key.pem"], read_certificate(kafka));
  }
  if (kafka.uses_sasl()) {
    properties["sasl.mechanism"] = kafka.sasl_mechanism;
    properties["sasl.username"] = kafka.sasl_username;
    ESAAS_TRY(properties["sasl.password"], read_password(kafka));
  }
  return properties;
}

Result<Properties> impatient_properties_of(const model::KafkaCluster& kafka, const std::string& client) {
  ESAAS_TRY(Properties properties, properties_of(kafka, client));
  properties["reconnect.backoff.max.ms"] = "500";
  properties["socket.nagle.disable"] = "true";
  properties["socket.timeout.ms"] = "3000";
  properties["socket.connection.setup.timeout.ms"] = "3000";
  properties["topic.metadata.refresh.interval.ms"] = "2000";
  properties["metadata.max.age.ms"] = "900000";  // or it would be three of those intervals
  return properties;
}

Result<Handle> open_handle(rd_kafka_type_t type, const Properties& properties, std::string& last_error,
                           const std::function<void(rd_kafka_conf_t*)>& prepare) {
  Owned<rd_kafka_conf_t, rd_kafka_conf_destroy> conf(rd_kafka_conf_new());
  std::array<char, 512> why{};
  for (const auto& [name, value] : properties) {
    if (rd_kafka_conf_set(conf.get(), name.c_str(), value.c_str(), why.data(), why.size()) != RD_KAFKA_CONF_OK) {
      return fail(ErrorCode::kUnavailable, why.data());
    }
  }
  rd_kafka_conf_set_log_cb(conf.get(), nullptr);
  rd_kafka_conf_set_opaque(conf.get(), &last_error);
  rd_kafka_conf_set_error_cb(conf.get(), [](rd_kafka_t*, int code, const char* text, void* opaque) {
    if (code != RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN)
      *static_cast<std::string*>(opaque) = explain_error(text, rd_kafka_version());
  });
  if (prepare != nullptr) prepare(conf.get());
  Handle handle(rd_kafka_new(type, conf.get(), why.data(), why.size()));
  if (handle == nullptr) return fail(ErrorCode::kUnavailable, why.data());
  std::ignore = conf.release();  // the handle owns it now
  return handle;
}

}  // namespace esaas::kafka
