#include "reconcilers/runtime/indexer/settings.h"

#include <charconv>
#include <fstream>
#include <sstream>

#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/url.h"
#include "reconcilers/runtime/http/fetch.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;

std::vector<std::string> texts_at(const json::value& settings, std::string_view name) {
  std::vector<std::string> texts;
  for (const json::value& one : array_at(settings, {name})) texts.push_back(text_at(one));
  return texts;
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
                    .password_file = text("kafka_password_file")},
          .topics = texts_at(settings, "topics"),
          .group = text("group"),
          .client = text("instance")};
}

}  // namespace

Result<Settings> read_settings(const std::string& file) {
  std::ostringstream text;
  if (!(text << std::ifstream(file).rdbuf())) return fail(ErrorCode::kInvalidArgument, file + " cannot be read.");
  ESAAS_TRY(const json::value read, parse_json(text.str()));
  const std::string_view dated = string_at(read, {"dated"});
  Settings settings{.subscription = subscription_of(read),
                    .cluster = {},
                    .destination = {.index = text_at(read, {"index"}),
                                    .dated = dated == "daily"     ? Dated::kDaily
                                             : dated == "monthly" ? Dated::kMonthly
                                                                  : Dated::kNo,
                                    .pipeline = text_at(read, {"pipeline"}),
                                    .needs_type = is_true(read, {"needs_type"})}};
  ESAAS_TRY(settings.cluster, cluster_of(read));
  const std::string rate = text_at(read, {"rate"});
  std::from_chars(rate.data(), rate.data() + rate.size(), settings.rate);
  if (settings.cluster.endpoints.empty() || settings.subscription.topics.empty() || settings.destination.index.empty())
    return fail(ErrorCode::kInvalidArgument, file + " must name nodes, topics and an index.");
  return settings;
}

}  // namespace esaas::indexer
