// esaas sink ...

#include <iostream>
#include <map>
#include <memory>
#include <string_view>

#include "api/cli/commands.h"
#include "api/cli/compared_change.h"
#include "core/base/json_reading.h"
#include "core/base/saved_text.h"
#include "core/base/url.h"
#include "store/os/durable_file.h"
#include "store/os/secret_file.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct SinkOptions {
  std::string name, webhook, secret_file, format, brokers, topic, tenant, cluster;
  std::string protocol, ca_file, mechanism, user, password_file;
  std::uint64_t from_seq = 0;
  std::vector<std::string> kinds, removed;
  bool no_secret = false;
  bool is_bearer = false;
  ChangeOptions change;
};
using Options = std::shared_ptr<SinkOptions>;

std::string sink_path(const std::string& name) { return "/v1/sinks/" + percent_encode(name); }

Result<std::string> read_whole(const std::string& path, const char* option) {
  const std::string text = store::read_whole(path).value_or("");
  if (text.empty()) return fail(ErrorCode::kInvalidArgument, "cannot read " + path, option, "readable");
  return saved_text(text);
}

/// By the word of --remove, which is also the flag that sets it.
const std::map<std::string, std::string>& removable_members() {
  static const std::map<std::string, std::string> kMembers{
      {"tenant", "tenant"}, {"cluster", "cluster"},    {"kind", "kinds"},
      {"format", "format"}, {"bearer", "sends_token"}, {"ca-certificates", "ca_certificates"}};
  return kMembers;
}

/// What stays of a sink unless a flag names it, with the members of its destination on the same level.
json::object kept_of(const Session& session, const CLI::App& command, const SinkOptions& options,
                     const json::object& sink) {
  json::object kept = sink;
  for (const char* destination : {"webhook", "kafka"}) {
    for (const auto& member : object_at(sink, {destination})) kept[member.key()] = member.value();
  }
  if (!is_true(kept, {"sends_token"})) kept.erase("sends_token");
  for (const std::string& word : options.removed) {
    const std::string& member = removable_members().at(word);
    if (command.count("--" + word) > 0) {
      session.no_effect("--remove " + word, "because another option sets it");
    } else if (cell(kept, member) == "-") {
      session.no_effect("--remove " + word, "because the sink has none");
    }
    kept.erase(member);
  }
  if (options.no_secret) kept.erase("sends_token");
  if (options.protocol.empty()) return kept;
  // The server refuses what the new protocol has no use for.
  if (!options.protocol.ends_with("ssl")) kept.erase("ca_certificates");
  if (!options.protocol.starts_with("sasl_")) {
    for (const char* member : {"sasl_mechanism", "sasl_username"}) kept.erase(member);
  }
  return kept;
}

void set_named_or_kept(json::object& to, const char* member, const std::string& named, const json::object& kept) {
  const std::string value = named.empty() ? text_at(kept, {member}) : named;
  if (!value.empty()) to[member] = value;
}

Result<json::object> kafka_of(const SinkOptions& options, const json::object& kept) {
  json::object kafka;
  set_named_or_kept(kafka, "brokers", options.brokers, kept);
  set_named_or_kept(kafka, "topic", options.topic, kept);
  set_named_or_kept(kafka, "security_protocol", options.protocol, kept);
  set_named_or_kept(kafka, "ca_certificates", "", kept);
  if (!options.ca_file.empty()) {
    ESAAS_TRY(kafka["ca_certificates"], read_whole(options.ca_file, "ca-certificates"));
  }
  set_named_or_kept(kafka, "sasl_mechanism", options.mechanism, kept);
  set_named_or_kept(kafka, "sasl_username", options.user, kept);
  if (!options.password_file.empty()) {
    ESAAS_TRY(kafka["sasl_password"], store::read_secret(options.password_file, "sasl-password-file"));
  }
  return kafka;
}

/// The route replaces all but secrets and the position. The order of members is fixed, since a repeated command must
/// send the same bytes for its idempotency key.
Result<json::object> body_of(const SinkOptions& options, const json::object& kept) {
  json::object body;
  if (!options.webhook.empty() || (options.brokers.empty() && kept.contains("webhook"))) {
    json::object& webhook = body["webhook"].emplace_object();
    set_named_or_kept(webhook, "url", options.webhook, kept);
    if (options.no_secret) webhook["secret"] = "";
    if (!options.secret_file.empty()) {
      ESAAS_TRY(webhook["secret"], store::read_secret(options.secret_file, "secret-file"));
    }
    set_named_or_kept(webhook, "format", options.format, kept);
    if (options.is_bearer || kept.contains("sends_token")) webhook["secret_use"] = "bearer";
  } else {
    ESAAS_TRY(body["kafka"], kafka_of(options, kept));
  }
  set_named_or_kept(body, "tenant", options.tenant, kept);
  set_named_or_kept(body, "cluster", options.cluster, kept);
  json::array kinds(options.kinds.begin(), options.kinds.end());
  if (kinds.empty()) kinds = array_at(kept, {"kinds"});
  if (!kinds.empty()) body["kinds"] = std::move(kinds);
  if (options.from_seq != 0) body["from_seq"] = options.from_seq;
  return body;
}

int print_change(const Session& session, const SinkOptions& options, const Result<json::object>& answer,
                 const std::string& done) {
  if (!answer) return print_error(answer.error());
  const std::string told = options.change.dry_run ? "it would be accepted; nothing is changed" : done;
  session.print_outcome(*answer, told);
  for (const json::value& warning : array_at(*answer, {"warnings"})) {
    if (warning.is_string()) std::cerr << "esaas: warning: " << std::string_view(warning.get_string()) << "\n";
  }
  return kSuccess;
}

int set(const Session& session, const CLI::App& command, const SinkOptions& options) {
  ChangeOptions change = options.change;
  const auto now = read_for_change(session, sink_path(options.name), change);
  if (!now && now.error().code != ErrorCode::kNotFound) return print_error(now.error());
  const auto body = body_of(options, kept_of(session, command, options, now.value_or(json::object())));
  if (!body) return print_error(body.error());
  return print_change(session, options, send_and_compare(session, change, "PUT", sink_path(options.name), *body),
                      "sink " + options.name + " is configured");
}

void add_security(CLI::App& command, CLI::Option& brokers, SinkOptions& options) {
  command
      .add_option("--security-protocol", options.protocol,
                  "plaintext (for a new sink), ssl, sasl_plaintext or sasl_ssl")
      ->needs(&brokers);
  command
      .add_option("--ca-certificates", options.ca_file,
                  "CA certificates of the brokers (PEM); without any: the server's system certificates")
      ->needs(&brokers);
  command.add_option("--sasl-mechanism", options.mechanism, "PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512")->needs(&brokers);
  command.add_option("--sasl-username", options.user, "SASL user name")->needs(&brokers);
  command
      .add_option("--sasl-password-file", options.password_file,
                  "File with the password as its first line; default: keep the current password")
      ->needs(&brokers);
}

void add_set(CLI::App& sink, Session& session, Action& action) {
  const auto options = std::make_shared<SinkOptions>();
  auto* command = sink.add_subcommand("set", "Create or change a sink; what is not named stays");
  command->add_option("name", options->name, "Lower-case letters, digits and dashes")->required();
  auto* webhook = command->add_option("--webhook", options->webhook, "POST them to this URL");
  auto* secret = command->add_option("--secret-file", options->secret_file,
                                     "Sign each body with the first line of this file (HMAC-SHA-256)");
  command->add_flag("--bearer", options->is_bearer, "Send that secret as the token of the header Authorization instead")
      ->needs(webhook);
  auto* none = command->add_flag("--no-secret", options->no_secret, "Stop signing; default: keep the current secret");
  command
      ->add_option(
          "--format", options->format,
          "Body format: cloudevents-batch (an array) or cloudevents (one event each); without one: the esaas envelope")
      ->needs(webhook);
  auto* brokers = command->add_option("--kafka", options->brokers, "Comma-separated HOST:PORT of the brokers");
  auto* topic = command->add_option("--topic", options->topic, "The topic that they are sent to");
  secret->needs(webhook);
  none->needs(webhook)->excludes(secret);
  brokers->needs(topic)->excludes(webhook);
  topic->needs(brokers);
  add_security(*command, *brokers, *options);
  command->add_option("--tenant", options->tenant, "Only events of this tenant");
  command->add_option("--cluster", options->cluster, "Only events of this cluster");
  command
      ->add_option("--kind", options->kinds,
                   "Only events of this kind, such as agent_ready; repeatable. Replaces the present kinds")
      ->allow_extra_args(false);
  command->add_option("--remove", options->removed, "Take this flag's value away; repeatable")
      ->check(CLI::IsMember(removable_members()))
      ->allow_extra_args(false);
  command->add_option("--from,--from-seq", options->from_seq,
                      "First event number, 1 for all; default: a new sink starts with the next event, an existing one "
                      "keeps its position");
  add_logged_change_options(*command, options->change);
  command->callback([command, options, &session, &action] {
    action = [command, options, &session] { return set(session, *command, *options); };
  });
}

}  // namespace

void add_sink_commands(CLI::App& app, Session& session, Action& action) {
  auto* sink = app.add_subcommand("sink", "Forward events to webhooks and Kafka");
  sink->require_subcommand(1);
  add_set(*sink, session, action);
  sink->add_subcommand("list", "List sinks and their progress")->callback([&session, &action] {
    action = [&session] {
      return session.print_list("/v1/sinks", 0,
                                {{"NAME", "name"},
                                 {"WEBHOOK", "webhook.url"},
                                 {"TOPIC", "kafka.topic"},
                                 {"TENANT", "tenant"},
                                 {"CLUSTER", "cluster"},
                                 {"THROUGH SEQ", "through_seq"},
                                 {"LAG", "lag_events"},
                                 {"STALLED SINCE", "stalled.since"}});
    };
  });

  const auto shown = std::make_shared<SinkOptions>();
  auto* show = sink->add_subcommand("show", "Show one sink and its last error");
  show->add_option("name", shown->name)->required();
  show->callback([shown, &session, &action] {
    action = [shown, &session] {
      return session.print_object(sink_path(shown->name), {{"name", "name"},
                                                           {"webhook", "webhook.url"},
                                                           {"format", "webhook.format"},
                                                           {"signed", "webhook.signed"},
                                                           {"sends token", "webhook.sends_token"},
                                                           {"brokers", "kafka.brokers"},
                                                           {"topic", "kafka.topic"},
                                                           {"security protocol", "kafka.security_protocol"},
                                                           {"sasl mechanism", "kafka.sasl_mechanism"},
                                                           {"sasl username", "kafka.sasl_username"},
                                                           {"has password", "kafka.has_password"},
                                                           {"tenant", "tenant"},
                                                           {"cluster", "cluster"},
                                                           {"kinds", "kinds"},
                                                           {"from seq", "from_seq"},
                                                           {"through seq", "through_seq"},
                                                           {"lag", "lag_events"},
                                                           {"events set aside", "set_aside"},
                                                           {"failures", "failures"},
                                                           {"last error", "last_error"},
                                                           {"stalled since", "stalled.since"},
                                                           {"stalled by", "stalled.why"}});
    };
  });

  const auto removed = std::make_shared<SinkOptions>();
  auto* remove = sink->add_subcommand("remove", "Remove a sink and its position");
  remove->add_option("name", removed->name)->required();
  add_logged_change_options(*remove, removed->change);
  remove->callback([removed, &session, &action] {
    action = [removed, &session] {
      return print_change(session, *removed,
                          send_change(session, removed->change, "DELETE", sink_path(removed->name), {}),
                          "sink " + removed->name + " is removed");
    };
  });
}

}  // namespace esaas::api::cli
