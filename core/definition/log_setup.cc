#include "core/definition/log_setup.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <array>
#include <utility>

#include "core/commands/checks.h"
#include "core/model/capabilities.h"
#include "core/model/companion_kind.h"
#include "core/model/wildcard.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"

namespace esaas::definition {
namespace {

namespace json = boost::json;

constexpr std::uint64_t kSetupRolloverS = 86'400;
constexpr std::uint64_t kSetupRolloverMib = 30 * 1024;

// A line that does not fit is indexed as it is. Times without a zone are not parsed: the shipper's own is closer.
constexpr std::string_view kNginxPipeline = R"json({"processors": [
  {"grok": {"field": "message", "patterns": [
    "^%{NOTSPACE:source.address} - %{DATA:user.name} \\[%{HTTPDATE:line_time}\\] \"(?:%{WORD:http.request.method} %{NOTSPACE:url.original} HTTP/%{NUMBER:http.version}|%{DATA})\" %{INT:http.response.status_code:int} (?:%{INT:http.response.body.bytes}|-)(?: \"%{DATA:http.request.referrer}\" \"%{DATA:user_agent.original}\")?",
    "^\\d{4}/\\d\\d/\\d\\d %{TIME} \\[%{LOGLEVEL:log.level}\\] %{INT:process.pid:int}#"]}},
  {"date": {"field": "line_time", "formats": ["dd/MMM/yyyy:HH:mm:ss Z"], "ignore_failure": true}},
  {"remove": {"field": "line_time", "ignore_failure": true}}],
 "on_failure": [{"append": {"field": "tags", "value": ["unparsed"]}}]})json";

constexpr std::string_view kJavaPipeline = R"json({"processors": [
  {"grok": {"field": "message", "pattern_definitions": {"WHEN": "\\[?(?:%{TIMESTAMP_ISO8601}|%{TIME})\\]?", "LOGGER": "[\\w.$]+"}, "patterns": [
    "^%{WHEN}\\s+\\[%{DATA:process.thread.name}\\]\\s+%{LOGLEVEL:log.level}\\s+%{LOGGER:log.logger}",
    "^%{WHEN}\\s+%{LOGLEVEL:log.level}\\s+%{INT:process.pid:int} --- (?:\\[[^\\]]*\\] )?\\[\\s*%{DATA:process.thread.name}\\]\\s+%{LOGGER:log.logger}",
    "^%{WHEN}\\s+%{LOGLEVEL:log.level}\\s+\\[%{DATA:process.thread.name}\\]\\s+%{LOGGER:log.logger}",
    "^%{WHEN}\\s*\\[?%{LOGLEVEL:log.level}"]}}],
 "on_failure": [{"append": {"field": "tags", "value": ["unparsed"]}}]})json";

constexpr std::string_view kSyslogPipeline = R"json({"processors": [
  {"grok": {"field": "message", "patterns": [
    "^<%{INT:log.syslog.priority:int}>1 %{NOTSPACE:line_time} %{NOTSPACE:host.hostname} %{NOTSPACE:process.name} (?:%{INT:process.pid:int}|%{NOTSPACE}) ",
    "^(?:<%{INT:log.syslog.priority:int}>)?(?:%{SYSLOGTIMESTAMP}|%{TIMESTAMP_ISO8601}) %{NOTSPACE:host.hostname} %{PROG:process.name}(?:\\[%{INT:process.pid:int}\\])?:"]}},
  {"date": {"field": "line_time", "formats": ["ISO8601"], "ignore_failure": true}},
  {"remove": {"field": "line_time", "ignore_failure": true}}],
 "on_failure": [{"append": {"field": "tags", "value": ["unparsed"]}}]})json";

/// Only an object: a number would not fit the mapping of the others.
constexpr std::string_view kJsonPipeline = R"json({"processors": [
  {"grok": {"field": "message", "patterns": ["^\\s*\\{"]}},
  {"json": {"field": "message", "target_field": "json"}}],
 "on_failure": [{"append": {"field": "tags", "value": ["unparsed"]}}]})json";

json::object setup_mappings(const LogSetup& setup, const std::string& version) {
  json::object properties{
      {"@timestamp", json::object{{"type", "date"}}},
      {"message", json::object{{"type", can::kTextAndKeyword.contains(version) ? "text" : "string"}}}};
  if (setup.format == "nginx") {
    properties["http"] =
        json::parse(R"({"properties":{"response":{"properties":{"body":{"properties":{"bytes":{"type":"long"}}}}}}})");
  }
  // A first value that looks like a date would have all others rejected.
  json::object mappings{{"date_detection", false}, {"properties", std::move(properties)}};
  return can::kMappingTypes.contains(version) ? json::object{{"events", std::move(mappings)}} : mappings;
}

void add_setup_template(const LogSetup& setup, const std::string& version, json::object& content) {
  // Above the engine's own templates for logs.
  constexpr int kPriority = 500;
  const std::string pattern = setup.name + "-00*";
  json::object shape{{"settings", json::object{{"number_of_shards", 1}, {"auto_expand_replicas", "0-1"}}},
                     {"mappings", setup_mappings(setup, version)}};
  if (can::kComposableTemplates.contains(version)) {
    content["index_template/" + setup.name] = json::object{{"index_patterns", json::array(1, json::value(pattern))},
                                                           {"priority", kPriority},
                                                           {"template", std::move(shape)}};
    return;
  }
  if (can::kTemplatePatterns.contains(version)) {
    shape["index_patterns"] = json::array(1, json::value(pattern));
  } else {
    shape["template"] = pattern;
  }
  shape["order"] = kPriority;
  content["template/" + setup.name] = std::move(shape);
}

json::array order_with(const std::string& name, const model::Lifecycle& lifecycle) {
  json::array order;
  bool is_placed = false;
  for (const model::LifecycleRule& rule : lifecycle.rules()) {
    const bool overrules = rule.indices() == "_all" || model::matches_wildcard(rule.indices(), name) ||
                           model::matches_wildcard(rule.indices(), name + "-000001");
    if (overrules && !std::exchange(is_placed, true)) order.emplace_back(name);
    if (rule.indices() != name) order.emplace_back(rule.indices());
  }
  if (!is_placed) order.emplace_back(name);
  return order;
}

}  // namespace

Result<json::value> ready_pipeline(const std::string& format, const std::string& version) {
  constexpr auto kPipelines = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"nginx", kNginxPipeline}, {"java", kJavaPipeline}, {"syslog", kSyslogPipeline}, {"json", kJsonPipeline}});
  if (format.empty()) return json::value();
  const auto* found = std::ranges::find_if(kPipelines, [&](const auto& one) { return one.first == format; });
  if (found == kPipelines.end())
    return command::refuse("format", "must be nginx, java, syslog or json", "known_format");
  if (!can::kPipelines.contains(version))
    return command::refuse("format", "needs an engine with pipelines: Elasticsearch 5 or later, or OpenSearch",
                           "engine_has_content");
  return json::parse(found->second);
}

Result<json::object> patch_for(const LogSetup& setup, const model::ClusterSpec& spec) {
  ESAAS_TRY(const json::value pipeline, ready_pipeline(setup.format, spec.version()));
  json::object content{{"alias/" + setup.name, json::object{{"rollover", true}}}};
  const auto declares = [&](model::ContentKind kind) {
    return std::ranges::any_of(spec.content().items(), [&](const model::ContentItem& item) {
      return item.kind() == kind && item.name() == setup.name;
    });
  };
  // For an indexer that exists, what is not named stays.
  if (!declares(model::CONTENT_KIND_ALIAS) || !pipeline.is_null()) add_setup_template(setup, spec.version(), content);
  json::object rule;
  if (std::ranges::count(spec.lifecycle().rules(), setup.name, &model::LifecycleRule::indices) == 0)
    rule = {{"rollover_after_s", kSetupRolloverS}, {"rollover_mib", kSetupRolloverMib}};
  if (setup.delete_after_s != 0) rule["delete_after_s"] = setup.delete_after_s;
  json::object parameters{{"index", setup.name}, {"alias", "yes"}};
  const model::NodeGroup* group = state::find_group(spec, setup.name);
  if (group == nullptr || group->count() == 0) parameters["fields"] = "ecs";
  if (!pipeline.is_null()) {
    content["pipeline/" + setup.name] = pipeline;
    parameters["pipeline"] = setup.name;
  } else if (group != nullptr && state::parameter_of(group->companion(), "pipeline") == setup.name &&
             !declares(model::CONTENT_KIND_PIPELINE)) {
    parameters["pipeline"] = nullptr;  // the engine has refused that of an earlier set-up
  }
  if (!setup.charset.empty()) parameters["charset"] = setup.charset;
  const json::object kafka{{"name", setup.kafka}, {"topics", json::array(setup.topics.begin(), setup.topics.end())}};
  const json::object indexer{{"kind", model::kIndexerKind}, {"kafka", kafka}, {"parameters", std::move(parameters)}};
  return json::object{{"content", std::move(content)},
                      {"lifecycle", json::object{{setup.name, std::move(rule)}}},
                      {"lifecycle_order", order_with(setup.name, spec.lifecycle())},
                      {"companions", json::object{{setup.name, indexer}}}};
}

}  // namespace esaas::definition
