#include "reconcilers/runtime/monitor/chart.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/url.h"
#include "reconcilers/runtime/monitor/charted.h"

namespace esaas::monitor {
namespace {

namespace json = boost::json;
using std::chrono::seconds;

constexpr int kStepsMax = 240;

std::string term(std::string_view metric, const state::Cluster& cluster, seconds window) {
  // Names are DNS labels, and need no escaping.
  std::string series =
      fmt::format(R"(esaas_cluster_{}{{cluster="{}",tenant="{}"}})", metric, cluster.name(), cluster.tenant());
  if (metric.ends_with("_total")) series = fmt::format("rate({}[{}s])", series, window.count());
  // Two jobs may scrape the same cluster.
  return fmt::format("{}(max by (group, pool) ({}))", metric == "load1" ? "max" : "sum", series);
}

}  // namespace

Chart::Chart(Time from, Time to, Duration step_min)
    : step_(std::chrono::ceil<seconds>(std::max<Duration>({(to - from) / kStepsMax, step_min, seconds{1}}))),
      steps_(static_cast<std::size_t>(std::max<std::int64_t>((to - from) / step_, 1))) {
  first_ = std::chrono::floor<seconds>(to) - step_ * (std::ssize(steps_) - 1);
}

void Chart::add_samples(std::span<const signals::Sample> samples) {
  for (std::size_t step = 0; step < steps_.size(); ++step) {
    // The samples whose intervals overlap the step.
    const Time end = time_of(step);
    const auto first = std::ranges::upper_bound(samples, end - step_, {}, &signals::Sample::at);
    const auto last =
        std::find_if(first, samples.end(), [&](const signals::Sample& one) { return one.at - one.span >= end; });
    if (first != last) steps_[step] = signals::merge({first, last}).total;
  }
}

std::string Chart::prometheus_form(const state::Cluster& cluster, Duration interval) const {
  // A rate needs two scrapes, which are a minute apart by default.
  const seconds window = std::max({step_, std::chrono::ceil<seconds>(4 * interval), seconds{120}});
  std::string query;
  for (const Charted& one : kCharted) {
    const std::string divisor = one.per.empty() ? "" : " / " + term(one.per, cluster, window);
    query += fmt::format(R"({}label_replace({}{}, "signal", "{}", "", ""))", query.empty() ? "" : " or ",
                         term(one.metric, cluster, window), divisor, one.name);
  }
  return fmt::format("query={}&start={}&end={}&step={}", percent_encode(query), to_rfc3339(first_),
                     to_rfc3339(time_of(steps_.size() - 1)), step_.count());
}

Result<void> Chart::add_prometheus(std::string_view body, const state::Cluster& cluster) {
  const auto answer = parse_json(body);
  if (!answer || string_at(*answer, {"data", "resultType"}) != "matrix")
    return fail(ErrorCode::kDataLoss, "the answer of Prometheus is not a matrix");
  const double first_s = std::chrono::duration<double>(first_.time_since_epoch()).count();
  bool has_values = false;
  for (const json::value& series : array_at(*answer, {"data", "result"})) {
    const auto* charted = std::ranges::find(kCharted, string_at(series, {"metric", "signal"}), &Charted::name);
    if (charted == kCharted.end()) continue;
    for (const json::value& point : array_at(series, {"values"})) {
      if (!item_at(point, 0).is_number()) continue;
      const double position =
          std::round((item_at(point, 0).to_number<double>() - first_s) / static_cast<double>(step_.count()));
      if (position < 0 || position >= static_cast<double>(steps_.size())) continue;
      const auto step = static_cast<std::size_t>(position);
      if (time_of(step) < from_us(cluster.created_at_us())) continue;
      const std::string text(string_at(item_at(point, 1)));
      double value = NAN;
      std::from_chars(text.data(), text.data() + text.size(), value);
      steps_[step].set(charted->signal, value);
      has_values = true;
    }
  }
  if (has_values) return {};
  return fail(ErrorCode::kNotFound, "Prometheus has no series of this cluster in this range");
}

json::object Chart::to_json() const {
  json::array series;
  for (const Charted& one : kCharted) {
    json::array values;
    for (const signals::Values& step : steps_) {
      json::value& value = values.emplace_back(nullptr);
      if (const auto known = step[one.signal]) value = *known;
    }
    series.push_back(json::object{{"name", one.name}, {"unit", one.unit}, {"values", std::move(values)}});
  }
  return {{"from", to_rfc3339(first_)}, {"step_s", step_.count()}, {"series", std::move(series)}};
}

}  // namespace esaas::monitor
