#include "core/commands/campaign_targets.h"

#include <re2/re2.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "core/base/text.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/model/engine.h"
#include "core/state/contents.h"

namespace esaas::command {
namespace {

using google::protobuf::FieldDescriptor;

constexpr int kNamesMax = 10'000;
constexpr std::uint32_t kWaveSizeMax = 1'000;

/// "<7.17": the numbers that are not given do not count.
struct VersionMatch {
  std::string relation;
  std::vector<std::uint32_t> numbers;

  static std::optional<VersionMatch> parse(const std::string& text) {
    static const RE2 kPattern(R"(\s*(<=|>=|<|>|=|)\s*(\d{1,6}(?:\.\d{1,6}){0,2})(?:\.[x*])?\s*)");
    VersionMatch match;
    std::string digits;
    if (!RE2::FullMatch(text, kPattern, &match.relation, &digits)) return std::nullopt;
    for (const std::string_view part : split(digits, '.'))
      match.numbers.push_back(static_cast<std::uint32_t>(std::stoul(std::string(part))));
    return match;
  }

  [[nodiscard]] bool fits(const std::string& engine) const {
    const auto parsed = model::parse_engine(engine);
    if (!parsed) return false;
    const auto& [first, second, third] = parsed->version;
    std::vector<std::uint32_t> own{first, second, third};
    own.resize(numbers.size());
    if (own == numbers) return relation != "<" && relation != ">";
    return relation.starts_with(own < numbers ? '<' : '>');
  }
};

bool has_all(const auto& labels, const google::protobuf::RepeatedPtrField<model::Label>& wanted) {
  return std::ranges::all_of(wanted, [&](const model::Label& one) {
    const auto found = std::ranges::find(labels, one.key(), &model::Label::key);
    return found != labels.end() && (one.value().empty() || found->value() == one.value());
  });
}

std::set<std::string_view> set_of(const google::protobuf::RepeatedPtrField<std::string>& names) {
  return {names.begin(), names.end()};
}

Result<void> settle_selector(model::Selector& selector) {
  if (selector.tenants_size() > kNamesMax) return refuse("selector.tenants", "has too many entries", "length");
  if (selector.clusters_size() > kNamesMax) return refuse("selector.clusters", "has too many entries", "length");
  if (selector.labels_size() > static_cast<int>(kLabelsMax))
    return refuse("selector.labels", "has too many entries", "length");
  selector.set_engine(lower_case(selector.engine()));
  if (!selector.engine().empty() && selector.engine() != "elasticsearch" && selector.engine() != "opensearch")
    return refuse("selector.engine", "must be elasticsearch or opensearch", "known_engine");
  if (!selector.version().empty() && !VersionMatch::parse(selector.version()))
    return refuse("selector.version", "must be a version such as 7.17, alone or after <, <=, > or >=", "version");
  return {};
}

Result<void> settle_waves(model::Waves& waves) {
  if (waves.growth() == 0) waves.set_growth(2);
  if (waves.size_max() == 0) waves.set_size_max(100);
  if (waves.per_tenant_max() == 0) waves.set_per_tenant_max(5);
  if (waves.per_agent_max() == 0) waves.set_per_agent_max(2);
  if (!waves.has_watch_s()) waves.set_watch_s(300);
  if (waves.latency_percent_max() == 0) waves.set_latency_percent_max(200);
  if (!waves.has_rejections_per_minute_max()) waves.set_rejections_per_minute_max(1);
  ESAAS_CHECK(in_range(waves.growth(), 1, 100, "waves.growth"));
  ESAAS_CHECK(in_range(waves.size_max(), 1, kWaveSizeMax, "waves.size_max"));
  ESAAS_CHECK(in_range(waves.watch_s(), 0, 7ULL * 24 * 3600, "waves.watch_s"));
  ESAAS_CHECK(in_range(waves.latency_percent_max(), 101, 1'000'000, "waves.latency_percent_max"));
  if (std::cmp_greater(waves.canaries_size(), waves.size_max()))
    return refuse("waves.canaries", "has more entries than size_max", "length");
  return {};
}

Result<void> check_agent_work(const model::CampaignPlan& plan) {
  if (plan.selector().ByteSizeLong() > 0)
    return refuse("selector", "is for clusters, and not for agents", "one_subject");
  const model::AgentWork& work = plan.agents();
  if (work.agents_size() > kNamesMax) return refuse("agents.agents", "has too many entries", "length");
  if (work.attributes_size() > static_cast<int>(kLabelsMax))
    return refuse("agents.attributes", "has too many entries", "length");
  return work.has_reboot_s() ? in_range(work.reboot_s(), kRebootSMin, kRebootSMax, "agents.reboot_s") : Result<void>{};
}

/// Puts the named ones in front, and keeps the order otherwise.
template <typename Item>
Result<void> canaries_first(std::vector<Item>& items, const model::Waves& waves, const auto& is_named) {
  auto next = items.begin();
  for (const std::string_view name : set_of(waves.canaries())) {
    const auto found = std::find_if(next, items.end(), [&](const Item& item) { return is_named(item, name); });
    if (found == items.end())
      return refuse("waves.canaries", std::string(name) + " is not among those selected", "canary_is_selected");
    std::rotate(next++, found, found + 1);
  }
  return {};
}

std::pair<google::protobuf::Message*, const FieldDescriptor*> confirm_of(model::Request& request) {
  if (request.has_scale() && !request.scale().remove()) return {};
  const FieldDescriptor* kind = model::Request::descriptor()->FindFieldByNumber(request.kind_case());
  const FieldDescriptor* field = kind == nullptr ? nullptr : kind->message_type()->FindFieldByName("confirm");
  return {field == nullptr ? nullptr : model::Request::GetReflection()->MutableMessage(&request, kind), field};
}

}  // namespace

Result<model::CampaignPlan> settle_plan(model::CampaignPlan plan) {
  if (plan.work_case() == model::CampaignPlan::WORK_NOT_SET)
    return refuse("request", "is required, unless the campaign is for agents", "required");
  if (plan.request().has_create()) return refuse("request", "a campaign changes clusters that exist", "cluster_exists");
  if (plan.has_agents()) ESAAS_CHECK(check_agent_work(plan));
  ESAAS_CHECK(settle_selector(*plan.mutable_selector()));
  ESAAS_CHECK(settle_waves(*plan.mutable_waves()));
  return plan;
}

Result<std::vector<const state::Cluster*>> select_clusters(const model::CampaignPlan& plan,
                                                           std::span<const state::Cluster* const> visible) {
  const model::Selector& selector = plan.selector();
  const auto tenants = set_of(selector.tenants());
  const auto names = set_of(selector.clusters());
  for (const std::string_view name : names) {
    if (!std::ranges::binary_search(visible, name, std::less<>{}, &state::Cluster::name))
      return refuse("selector.clusters", "there is no cluster " + std::string(name), "known_cluster");
  }
  const auto version = VersionMatch::parse(selector.version());
  const auto matches = [&](const state::Cluster* cluster) {
    if (state::is_drill_twin(*cluster) || cluster->phase() == state::CLUSTER_PHASE_DELETING) return false;
    return cluster->has_deleted() == plan.request().has_undelete() && has_all(cluster->labels(), selector.labels()) &&
           (tenants.empty() || tenants.contains(cluster->tenant())) &&
           (names.empty() || names.contains(cluster->name())) &&
           (selector.engine().empty() || model::engine_product(cluster->spec().version()) == selector.engine()) &&
           (!version || version->fits(cluster->spec().version()));
  };
  std::vector<const state::Cluster*> chosen;
  std::ranges::copy_if(visible, std::back_inserter(chosen), matches);
  if (chosen.empty()) return refuse("selector", "no cluster matches", "selects_something");
  std::ranges::stable_sort(chosen, {}, &state::Cluster::nodes_size);
  std::map<std::string_view, std::size_t> seen;  // by tenant
  std::vector<std::pair<std::size_t, const state::Cluster*>> turns;
  turns.reserve(chosen.size());
  for (const state::Cluster* cluster : chosen) turns.emplace_back(seen[cluster->tenant()]++, cluster);
  std::ranges::stable_sort(turns, {}, [](const auto& turn) { return turn.first; });
  std::ranges::transform(turns, chosen.begin(), [](const auto& turn) { return turn.second; });
  ESAAS_CHECK(canaries_first(chosen, plan.waves(),
                             [](const state::Cluster* one, std::string_view name) { return one->name() == name; }));
  return chosen;
}

Result<std::vector<model::Target>> select_agents(const model::CampaignPlan& plan, std::span<const ListedAgent> listed) {
  const model::AgentWork& work = plan.agents();
  const auto names = set_of(work.agents());
  auto unknown = names;
  std::vector<model::Target> targets;
  for (const ListedAgent& agent : listed) {
    unknown.erase(agent.id);
    unknown.erase(agent.hostname);
    if (!names.empty() && !names.contains(agent.id) && !names.contains(agent.hostname)) continue;
    if (!has_all(agent.attributes, work.attributes())) continue;
    const auto group = std::ranges::find(agent.attributes, work.by(), &model::Label::key);
    if (!work.by().empty() && group == agent.attributes.end())
      return refuse("agents.by", "agent " + agent.hostname + " has no attribute " + work.by(), "known_attribute");
    model::Target& target = targets.emplace_back();
    target.set_name(agent.id);
    target.set_hostname(agent.hostname);
    target.set_group(work.by().empty() ? agent.id : group->value());
  }
  if (!unknown.empty())
    return refuse("agents.agents", "no platform lists an agent " + std::string(*unknown.begin()), "known_agent");
  if (targets.empty()) return refuse("agents", "no agent matches", "selects_something");
  std::ranges::sort(targets, {}, [&](const model::Target& one) {
    return std::tie(work.by().empty() ? one.hostname() : one.group(), one.hostname(), one.name());
  });
  ESAAS_CHECK(canaries_first(targets, plan.waves(), [](const model::Target& one, std::string_view name) {
    return one.name() == name || one.hostname() == name;
  }));
  // The rest of the canary's rack comes next.
  const auto canaries = std::ssize(set_of(plan.waves().canaries()));
  std::stable_partition(targets.begin() + canaries, targets.end(),
                        [group = targets.front().group()](const model::Target& one) { return one.group() == group; });
  return targets;
}

void confirm(model::Request& request, const std::string& text) {
  if (const auto [message, field] = confirm_of(request); message != nullptr)
    message->GetReflection()->SetString(message, field, text);
}

model::Request request_for(const model::CampaignPlan& plan, const std::string& cluster) {
  model::Request request = plan.request();
  const auto [message, field] = confirm_of(request);
  if (message != nullptr && !message->GetReflection()->GetString(*message, field).empty()) confirm(request, cluster);
  return request;
}

}  // namespace esaas::command
