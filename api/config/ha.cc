#include "api/config/ha.h"

#include <re2/re2.h>

#include "api/config/companions.h"
#include "core/model/web_url.h"

namespace esaas::api::config {
namespace {

void read_own_url(TableReader& reader, std::string& url) {
  reader.text("url", url);
  if (url.ends_with('/')) url.pop_back();
  const auto parsed = model::parse_web_url(url);
  if (url.empty()) {
    reader.mistake("url", "is missing: set the address at which the other controllers reach this one's API");
  } else if (!parsed || parsed->target != "/" || parsed->host == "0.0.0.0" || parsed->host == "::") {
    reader.mistake("url", "must name this controller, such as https://esaas-1.example:9080");
  }
}

}  // namespace

std::optional<ha::HaConfig> read_ha(const toml::table* table, const std::filesystem::path& directory,
                                    std::vector<Mistake>& mistakes) {
  if (table == nullptr) return std::nullopt;
  ha::HaConfig ha;
  TableReader reader(table, "ha.", mistakes);
  reader.text("name", ha.name);
  if (!re2::RE2::FullMatch(ha.name, R"(\w[\w.-]{0,62})")) {
    reader.mistake("name", "must name this controller with 1 to 63 letters, digits, dots and dashes");
  }
  read_own_url(reader, ha.url);
  reader.path("key_file", ha.key_file.path, directory);
  if (const auto* node = table->get("key_file"))
    ha.key_file.line = static_cast<std::uint32_t>(node->source().begin.line);
  if (ha.key_file.path.empty()) {
    reader.mistake("key_file", "is missing: give all controllers the same file, made with `openssl rand -hex 32`");
  }
  reader.path("ca_file", ha.ca_file, directory);
  reader.text("topic", ha.topic);
  if (!re2::RE2::FullMatch(ha.topic, R"(\w[\w.-]{0,199})"))
    reader.mistake("topic", "must have 1 to 200 letters, digits, dots and dashes");
  ha.replication_factor = static_cast<std::uint32_t>(reader.number("replication_factor", ha.replication_factor, 1, 9));
  const auto milliseconds = [&](std::string_view key, std::chrono::milliseconds& value, std::uint64_t most) {
    value = std::chrono::milliseconds(reader.number(key, static_cast<std::uint64_t>(value.count()), 1'000, most));
  };
  milliseconds("lease_ms", ha.lease, 30'000);
  milliseconds("session_timeout_ms", ha.session_timeout, 300'000);
  const toml::table* brokers = reader.table("kafka");
  if (brokers == nullptr) reader.mistake("kafka", "is missing: add the table [ha.kafka] with the brokers");
  if (brokers != nullptr) {
    TableReader kafka(brokers, "ha.kafka.", mistakes);
    read_kafka_access(kafka, directory, ha.kafka);
    kafka.done();
  }
  reader.done();
  return ha;
}

}  // namespace esaas::api::config
