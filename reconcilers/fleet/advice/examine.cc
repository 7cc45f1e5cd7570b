#include "reconcilers/fleet/advice/examine.h"

#include "core/base/proto_json.h"
#include "core/commands/kinds.h"
#include "reconcilers/fleet/advice/exam.h"

namespace esaas::advice {
namespace {

struct Area {
  std::string_view name;
  std::vector<Check> checks;
};

const std::vector<Area>& areas() {
  static const std::vector<Area> kAreas{{"availability", availability_checks()},
                                        {"disk", disk_checks()},
                                        {"heap", heap_checks()},
                                        {"shards", shard_checks()},
                                        {"replicas", replica_checks()},
                                        {"nodes", node_checks()},
                                        {"queries", query_checks()},
                                        {"mappings", mapping_checks()},
                                        {"filters", filter_checks()},
                                        {"upgrade", upgrade_checks()},
                                        {"cost", cost_checks()}};
  return kAreas;
}

}  // namespace

std::string_view to_string(Severity severity) {
  if (severity == kCritical) return "critical";
  return severity == kWarning ? "warning" : "info";
}

Report examine(const Input& input) {
  Exam exam(input);
  for (const Area& area : areas()) {
    for (const Check& check : area.checks) exam.run(check);
  }
  std::ranges::sort(exam.report.findings, {},
                    [](const Finding& one) { return std::tie(one.severity, one.check, one.subject); });
  return std::move(exam.report);
}

boost::json::object to_json(const Finding& finding) {
  boost::json::array figures;
  for (const model::Figure& figure : finding.figures) figures.emplace_back(esaas::to_json(figure));
  boost::json::object object{
      {"check", finding.check},  {"subject", finding.subject}, {"severity", to_string(finding.severity)},
      {"title", finding.title},  {"cause", finding.cause},     {"figures", std::move(figures)},
      {"remedy", finding.remedy}};
  if (finding.repair) object["repair"] = esaas::to_json(*finding.repair);
  const auto kind = finding.repair ? command::find_kind(*finding.repair) : std::nullopt;
  object["can_undo"] = kind && kind->no_inverse.empty();
  return object;
}

boost::json::array checks_json() {
  boost::json::array items;
  for (const Area& area : areas()) {
    for (const Check& check : area.checks) {
      items.emplace_back(boost::json::object{{"name", check.name}, {"area", area.name}, {"title", check.title}});
    }
  }
  return items;
}

}  // namespace esaas::advice
