#include "reconcilers/runtime/indexer/settings.h"

#include <charconv>
#include <fstream>
#include <sstream>

#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/url.h"
#include "core/model/capabilities.h"
#include "reconcilers/runtime/http/fetch.h"
#include "reconcilers/runtime/indexer/message_text.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;

/// On its way from Kafka into a request, with room for all else.
constexpr std::size_t kCopiesOfAMessage = 12;

std::vector<std::string> texts_at(const json::value& settings, std::string_view name) {
  std::vector<std::string> texts;
  for (const json::value& one : array_at(settings, {name})) texts.push_back(text_at(one));
  return texts;
}

std::uint32_t count_at(const json::value& settings, std::string_view name, std::uint32_t count) {
  const std::string text = text_at(settings, {name});
  std::from_chars(text.data(), text.data() + text.size(), count);
  return count;
}

Result<es::Target> cluster_of(const json::value& settings) {
  es::Target target{.cluster = text_at(settings, {"cluster"}), .endpoints = {}};
  for (const std::string& address : texts_at(settings, "nodes")) {
    const auto node = parse_host_port(address);
    if (!node) return fail(ErrorCode::kInvalidArgument, "The node " + address + " " + node.error().detail + ".");
    target.endpoints.push_back({node->host, node->port});
  }
  if (const std::string file = text_at(settings, {"ca_file"}); !file.empty()) {
    ESAAS_TRY(target.tls, http_client::trusting(file));
    target.authorization = basic_authorization(string_at(settings, {"user"}), string_at(settings, {"password"}));
  }
  return target;
}

kafka::Subscription subscription_of(const json::value& settings) {
  const auto text = [&](std::string_view name) { return text_at(settings, {name}); };
  return {.kafka = {.brokers = texts_at(settings, "brokers"),
                    .security_protocol = text("kafka_protocol"),
                    .ca_file = text("kafka_ca_file"),
                    .sasl_mechanism = text("kafka_mechanism"),
                    .sasl_username = text("kafka_user"),
                    .password_file = text("kafka_password_file"),
                    .certificate_file = text("kafka_certificate_file")},
          .topics = texts_at(settings, "topics"),
          .group = text("group"),
          .client = text("instance"),
          .value_bytes_max = (std::size_t{count_at(settings, "mem_mib", 256)} << 20) / kCopiesOfAMessage,
          .is_paused = text("paused") == "yes"};
}

/// A rewind is TIME@ID, and a retry is an id.
Result<std::vector<ReplayOrder>> orders_of(std::string_view rewind, std::string_view retry) {
  std::vector<ReplayOrder> orders;
  if (const std::size_t at = rewind.find('@'); at != std::string_view::npos) {
    ESAAS_TRY(const Time since, parse_rfc3339(rewind.substr(0, at)));
    orders.push_back({"w" + std::string(rewind.substr(at + 1)), since});
  }
  if (!retry.empty()) orders.push_back({"t" + std::string(retry)});
  return orders;
}

}  // namespace

Destination destination_of(const json::value& settings) {
  const auto text = [&](std::string_view name) { return text_at(settings, {name}); };
  return {.index = text("index"),
          .dated = text("dated") == "daily"     ? Dated::kDaily
                   : text("dated") == "monthly" ? Dated::kMonthly
                                                : Dated::kNo,
          .pipeline = text("pipeline"),
          .needs_type = is_true(settings, {"needs_type"}),
          .has_strings = !text("version").empty() && !can::kTextAndKeyword.contains(text("version")),
          .fields = text("fields") == "ecs"     ? Fields::kEcs
                    : text("fields") == "timed" ? Fields::kTimed
                                                : Fields::kRaw,
          .charset = text("charset") == "utf-8" ? "" : text("charset"),
          .must_be_alias = text("alias") == "yes"};
}

Result<Settings> read_settings(const std::string& file) {
  std::ostringstream text;
  if (!(text << std::ifstream(file).rdbuf())) return fail(ErrorCode::kInvalidArgument, file + " cannot be read.");
  ESAAS_TRY(const json::value read, parse_json(text.str()));
  Settings settings{.subscription = subscription_of(read),
                    .cluster = {},
                    .destination = destination_of(read),
                    .rate = count_at(read, "rate", 0)};
  ESAAS_TRY(settings.cluster, cluster_of(read));
  settings.cluster.body_bytes_max = 2 * settings.subscription.value_bytes_max;
  ESAAS_TRY(settings.replays, orders_of(string_at(read, {"rewind"}), string_at(read, {"retry"})));
  if (const std::string& charset = settings.destination.charset; !charset.empty() && !decoded("a", charset))
    return fail(ErrorCode::kInvalidArgument, "The character set " + charset + " is not known.");
  if (settings.cluster.endpoints.empty() || settings.subscription.topics.empty() || settings.destination.index.empty())
    return fail(ErrorCode::kInvalidArgument, file + " must name nodes, topics and an index.");
  return settings;
}

}  // namespace esaas::indexer
