#include "reconcilers/fleet/advice/exam.h"

#include "core/model/figure.h"
#include "reconcilers/fleet/advice/repairs.h"

namespace esaas::advice {
namespace {

constexpr std::size_t kNamesShown = 5;

const Inspection& recent_inspection(const Input& input) {
  static const Inspection kNone{};
  return input.inspection != nullptr && input.now - input.inspection->at <= kInspectionLifetime ? *input.inspection
                                                                                                : kNone;
}

template <typename Facts>
const Facts* find_named(const std::vector<Facts>& sorted, const std::string& name) {
  const auto found = std::ranges::lower_bound(sorted, name, {}, &Facts::name);
  return found != sorted.end() && found->name == name ? &*found : nullptr;
}

/// Open and the owner's. Those of data streams begin with a dot like the engine's own.
bool is_ordinary(const IndexFacts& index) {
  return !index.traits.contains("closed") && (!index.name.starts_with('.') || index.name.starts_with(".ds-"));
}

}  // namespace

std::string_view lookup(const Texts& texts, std::string_view key) {
  const auto found = texts.find(key);
  return found == texts.end() ? std::string_view() : found->second;
}

bool expands_replicas(const IndexFacts& index) { return lookup(index.settings, "auto_expand_replicas").contains('-'); }

double Group::sum(double NodeFacts::* member) const {
  double total = 0;
  for (const NodeFacts* node : nodes) total += node->*member;
  return total;
}

Exam::Exam(const Input& given)
    : input(given),
      cluster(given.cluster),
      seen(recent_inspection(given)),
      policies(cluster.spec().has_policies() || given.tenant == nullptr ? cluster.spec().policies()
                                                                        : given.tenant->policies()),
      available_(seen.parts | kAllNodes) {
  for (const model::NodeGroup& spec : cluster.spec().node_groups()) {
    if (state::is_companion(spec) || spec.count() == 0) continue;
    Group group{spec};
    for (const state::Node& node : cluster.nodes()) {
      if (node.group() != spec.name() || node.removing()) continue;
      if (const NodeFacts* facts = find_named(seen.nodes, node.name())) group.nodes.push_back(facts);
    }
    if (state::holds_data(spec)) {
      data_nodes += spec.count();
      if (group.nodes.size() != spec.count()) available_ &= ~kAllNodes;
    }
    groups.push_back(std::move(group));
  }
  if (!seen.nodes.empty()) uptime_ms_ = std::ranges::min_element(seen.nodes, {}, &NodeFacts::uptime_ms)->uptime_ms;
  if (cluster.active_operation().empty()) available_ |= kSettled;
  if (input.previous != nullptr && seen.at - input.previous->at >= kRateSpanMin) available_ |= kRates;
}

void Exam::run(const Check& check) {
  std::uint32_t available = available_;
  if ((check.needs & available & kRates) != 0) available &= input.previous->parts | kRates | kSettled | kAllNodes;
  const bool runs =
      cluster.phase() == state::CLUSTER_PHASE_RUNNING && cluster.following().stage() != model::COPY_STAGE_RELEASED;
  const std::size_t before = report.findings.size();
  check_ = &check;
  lacks_data_ = !runs || (check.needs & ~available) != 0;
  if (!lacks_data_) check.run(*this);
  if (lacks_data_ && report.findings.size() == before) report.not_judged.emplace_back(check.name);
}

Finding& Exam::add(const Rule& rule, std::string subject, std::string_view name, double amount, Repair repair,
                   std::string_view example) {
  Finding finding{.check = std::string(check_->name),
                  .subject = std::move(subject),
                  .severity = amount >= rule.critical_from ? kCritical : rule.severity,
                  .title = std::string(check_->title),
                  .cause = fmt::format(fmt::runtime(rule.cause), name, rule.show(amount), example),
                  .remedy = std::string(rule.remedy)};
  if (!rule.figure.empty()) {
    finding.figures = {model::figure(std::string(rule.figure), rule.show(amount)),
                       model::figure("threshold", rule.show(rule.from))};
  }
  if (repair && is_acceptable(cluster, *repair)) {
    if (const auto change = cost_change(input, *repair)) {
      finding.figures.push_back(
          model::figure("monthly_cost_change", fmt::format("{:+.2f} {}", *change, input.currency)));
    }
    finding.repair = std::move(repair);
  }
  return report.findings.emplace_back(std::move(finding));
}

void Exam::judge_indices(const Rule& rule, const std::function<double(const IndexFacts&)>& measure,
                         const std::function<Repair(const Indices&)>& repair) {
  std::multimap<double, const IndexFacts*, std::greater<>> hits;
  for (const IndexFacts& index : seen.indices) {
    if (!rule.includes_all && !is_ordinary(index)) continue;
    if (const double amount = measure(index); amount >= rule.from) hits.emplace(amount, &index);
  }
  if (hits.empty()) return;
  Indices indices;
  std::string names;
  for (const auto& [amount, index] : hits) {
    if (indices.size() < kNamesShown) names.append(names.empty() ? "" : ", ").append(index->name);
    indices.push_back(index);
  }
  const IndexFacts& worst = *indices.front();
  Finding& finding = add(rule, "indices", worst.name, hits.begin()->first, repair ? repair(indices) : Repair(),
                         lookup(worst.traits, rule.trait));
  if (hits.size() > 1) finding.cause += fmt::format(" {} indices are affected.", hits.size());
  finding.figures.push_back(model::figure("indices", hits.size()));
  finding.figures.push_back(model::figure("worst", names));
}

void Exam::judge_nodes(const Rule& rule, const std::function<double(const NodeFacts&, const Group&)>& measure,
                       const std::function<Repair(const Group&)>& repair) {
  for (const Group& group : groups) {
    std::multimap<double, std::string_view, std::greater<>> hits;
    for (const NodeFacts* node : group.nodes) {
      if (const double amount = measure(*node, group); amount >= rule.from) hits.emplace(amount, node->name);
    }
    if (hits.empty()) continue;
    const auto& [amount, name] = *hits.begin();
    Finding& finding = add(rule, "group " + group.spec.name(), name, amount, repair ? repair(group) : Repair());
    if (hits.size() > 1) finding.cause += fmt::format(" {} nodes are affected.", hits.size());
    finding.figures.push_back(model::figure("nodes", hits.size()));
  }
}

void Exam::judge_group(const Rule& rule, const Group& group, double amount, Repair repair) {
  if (amount >= rule.from) add(rule, "group " + group.spec.name(), group.spec.name(), amount, std::move(repair));
}

void Exam::judge_cluster(const Rule& rule, double amount, Repair repair, std::string_view name) {
  if (amount >= rule.from) add(rule, "cluster", name, amount, std::move(repair));
}

double Exam::grown(const IndexFacts& index, double IndexFacts::* counter) const {
  const IndexFacts* before = find_named(input.previous->indices, index.name);
  if (before == nullptr || before->created_ms != index.created_ms) return kUnknown;
  return when(index.*counter >= before->*counter, index.*counter - before->*counter);
}

double Exam::grown(const NodeFacts& node, double NodeFacts::* counter) const {
  if (node.uptime_ms < span_ms()) return node.*counter;
  const NodeFacts* before = find_named(input.previous->nodes, node.name);
  return before == nullptr ? kUnknown : when(node.*counter >= before->*counter, node.*counter - before->*counter);
}

double Exam::age_ms(const IndexFacts& index) const {
  return when(index.created_ms > 0, milliseconds_of(seen.at.time_since_epoch()) - index.created_ms);
}

bool Exam::is_unused(const IndexFacts& index, double IndexFacts::* counter) const {
  return !cluster.has_following() && uptime_ms_ >= 7 * kDayMs && age_ms(index) >= 7 * kDayMs && index.*counter == 0 &&
         grown(index, counter) == 0;
}

double Exam::quantile(const Group* group, Signal signal, double share, Duration span, Duration ago) {
  std::vector<std::pair<double, double>> weighted;
  double covered = 0;
  for (auto sample = input.samples.rbegin(); sample != input.samples.rend(); ++sample) {
    if (sample->at <= input.now - ago - span || (sample->is_changing && group != nullptr)) break;
    if (sample->at > input.now - ago || sample->is_changing) continue;
    const signals::GroupSample* part = group == nullptr ? nullptr : sample->group(group->spec.name());
    if (group != nullptr && part == nullptr) continue;
    if (const auto value = (part == nullptr ? sample->total : part->values)[signal]) {
      covered += weighted.emplace_back(*value, milliseconds_of(sample->span)).second;
    }
  }
  if (covered < 0.8 * milliseconds_of(span)) {
    cannot_judge();
    return kUnknown;
  }
  if (share >= 1) return std::ranges::max_element(weighted, {}, &std::pair<double, double>::first)->first;
  std::ranges::sort(weighted);
  double below = 0;
  for (const auto& [value, weight] : weighted) {
    below += weight;
    if (below >= share * covered) return value;
  }
  return kUnknown;
}

std::string_view Exam::setting(std::string_view key) const {
  return lookup(seen.transient.contains(key) ? seen.transient : seen.persistent, key);
}

}  // namespace esaas::advice
