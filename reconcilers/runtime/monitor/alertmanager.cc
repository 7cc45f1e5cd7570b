#include "reconcilers/runtime/monitor/alertmanager.h"

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include <fmt/ranges.h>
#include <re2/re2.h>
#include <map>
#include <set>

#include "core/base/hash.h"
#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/base/url.h"

namespace esaas::monitor {
namespace {

namespace json = boost::json;

constexpr int kAlertLabelsMax = 16;

/// The text is shown in terminals, on one line.
std::string one_line(std::string_view text, std::size_t bytes_max = 255) {
  std::string line = to_valid_utf8(text.substr(0, bytes_max));
  std::ranges::replace_if(line, [](unsigned char c) { return c < ' ' || c == 0x7f; }, ' ');
  return line;
}

/// Go writes up to nine digits of a second.
Result<Time> parse_go_time(std::string text) {
  if (const std::size_t dot = text.find('.'); dot != std::string::npos) {
    const std::size_t end = std::min(text.find_first_not_of("0123456789", dot + 1), text.size());
    if (end > dot + 7) text.erase(dot + 7, end - dot - 7);
  }
  return parse_rfc3339(text);
}

json::object matcher(std::string_view name, std::string_view value) {
  return {{"name", name}, {"value", value}, {"isRegex", false}, {"isEqual", true}};
}

/// Keeps a silence of the controller from muting other systems' alerts of that name. Rules that sum have no job.
json::object own_jobs(const state::Monitoring& monitoring, const std::string& alert) {
  std::set<std::string> jobs{"", "esaas", "esaas-clusters"};
  for (const model::Alert& firing : monitoring.alerts()) {
    const auto job = std::ranges::find(firing.labels(), "job", &model::Label::key);
    if (firing.name() == alert && job != firing.labels().end()) jobs.insert(re2::RE2::QuoteMeta(job->value()));
  }
  json::object object = matcher("job", fmt::format("{}", fmt::join(jobs, "|")));
  object["isRegex"] = true;
  return object;
}

}  // namespace

Result<NotifiedAlert> read_notified_alert(const json::value& alert) {
  const std::string status(string_at(alert, {"status"}));
  const auto started = parse_go_time(text_at(alert, {"startsAt"}));
  const json::object* given = json_at(alert, {"labels"}).if_object();
  if (status != "firing" && status != "resolved")
    return fail(ErrorCode::kInvalidArgument, "status must be firing or resolved");
  if (!started || to_us(*started) < 0) return fail(ErrorCode::kInvalidArgument, "startsAt must be an RFC 3339 time");
  if (given == nullptr || string_at(alert, {"labels", "alertname"}).empty())
    return fail(ErrorCode::kInvalidArgument, "the label alertname is missing");
  std::map<std::string, std::string> labels;
  for (const auto& [key, value] : *given) labels[one_line(key)] = one_line(string_at(value));
  std::string fingerprint = one_line(string_at(alert, {"fingerprint"}), 64);
  if (fingerprint.empty()) {  // before Alertmanager 0.19
    for (const auto& [key, value] : labels) fingerprint += fmt::format("{}\n{}\n", key, value);
    fingerprint = to_hex(to_bytes(blake2b_256(fingerprint)).substr(0, 8));
  }
  const auto take = [&](const char* key) {
    auto label = labels.extract(key);
    return label ? std::move(label.mapped()) : std::string();
  };
  NotifiedAlert notified{.report = {.cluster = take("cluster"), .alert = {}, .fires = status == "firing"},
                         .tenant = take("tenant")};
  model::Alert& told = notified.report.alert;
  told.set_fingerprint(std::move(fingerprint));
  told.set_name(take("alertname"));
  told.set_severity(take("severity"));
  told.set_started_at_us(to_us(*started));
  const std::string summary(string_at(alert, {"annotations", "summary"}));
  told.set_summary(one_line(summary.empty() ? string_at(alert, {"annotations", "description"}) : summary, 500));
  for (const auto& [key, value] : labels) {
    if (told.labels_size() == kAlertLabelsMax) break;
    model::Label& label = *told.add_labels();
    label.set_key(key);
    label.set_value(value);
  }
  return notified;
}

std::vector<http_client::Request> silence_requests(const loop::Picture& fleet, const json::value& listed, Time now) {
  const std::string owner = "esaas " + fleet.head->installation();
  std::map<std::string, json::object> wanted;  // by comment, which names the event
  const auto want = [&](const state::Monitoring& monitoring, const std::string& cluster, const std::string& tenant) {
    for (const model::Silence& silence : monitoring.silences()) {
      if (from_us(silence.expires_at_us()) <= now) continue;
      const std::string comment = fmt::format("{} ({}, event {})", silence.reason(), silence.by(), silence.seq());
      // The tenant keeps a cluster's name from muting another system that has the label `cluster`.
      json::array matchers{matcher("alertname", silence.alert())};
      if (!cluster.empty()) matchers.insert(matchers.end(), {matcher("cluster", cluster), matcher("tenant", tenant)});
      if (cluster.empty()) matchers.push_back(own_jobs(monitoring, silence.alert()));
      wanted[comment] = {{"matchers", std::move(matchers)},
                         {"startsAt", to_rfc3339(now)},
                         {"endsAt", to_rfc3339(from_us(silence.expires_at_us()))},
                         {"createdBy", owner},
                         {"comment", comment}};
    }
  };
  want(fleet.head->monitoring(), "", "");
  for (const auto& cluster : fleet.clusters) want(cluster->monitoring(), cluster->name(), cluster->tenant());
  std::vector<http_client::Request> ended;
  for (const json::value& silence : array_at(listed)) {
    if (string_at(silence, {"createdBy"}) != owner || string_at(silence, {"status", "state"}) == "expired") continue;
    if (wanted.erase(text_at(silence, {"comment"})) > 0) continue;
    ended.push_back({.method = "DELETE", .target = "/api/v2/silence/" + percent_encode(string_at(silence, {"id"}))});
  }
  // New ones first, so that a prolonged silence has no gap.
  std::vector<http_client::Request> requests;
  for (const auto& [comment, body] : wanted)
    requests.push_back({"POST", "/api/v2/silences", {{"Content-Type", "application/json"}}, json::serialize(body)});
  requests.insert(requests.end(), ended.begin(), ended.end());
  return requests;
}

}  // namespace esaas::monitor
