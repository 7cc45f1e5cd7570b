#include "api/marathon/proposal.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>

#include "api/marathon/mapping.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/model/engine.h"
#include "core/state/fleet_state.h"

namespace esaas::marathon {
namespace {

constexpr std::size_t kClusterNameMax = 40;
constexpr std::size_t kTenantNameMax = 30;

/// The apps of one cluster.
struct Family {
  std::string group;
  std::string name;  ///< empty while no app gives one
  std::vector<const Program*> nodes = {};
  std::vector<const Program*> companions = {};
};

bool is_below(const std::string& id, const std::string& group) { return (id + "/").starts_with(group + "/"); }

/// The app's group, without subgroups that only sort a cluster's apps by role.
std::string home_of(const App& app) {
  const std::string group = parent_of(app.id);
  const bool is_role = mentions(leaf_of(group), "^(es-)?(masters?|data(nodes?)?|nodes|clients?|hot|warm|cold)$");
  return is_role && !parent_of(group).empty() ? parent_of(group) : group;
}

/// "logs" of "/logs-es-master".
std::string prefix_of(const App& app) {
  std::string prefix;
  RE2::PartialMatch(leaf_of(app.id), "^(.+?)-(?:es|elasticsearch)(?:-|$)", &prefix);
  return prefix;
}

void add_nodes(std::vector<Family>& families, const Program& program) {
  const std::string group = home_of(program.app);
  const std::string name = program.setting("cluster.name");
  auto family = std::ranges::find_if(families, [&](const Family& one) {
    if (one.group != group) return false;
    return name.empty() || one.name.empty() ? prefix_of(one.nodes.front()->app) == prefix_of(program.app)
                                            : one.name == name;
  });
  if (family == families.end()) family = families.insert(family, {group, name});
  if (!name.empty()) family->name = name;
  family->nodes.push_back(&program);
}

/// To the nearest cluster in the tree of groups. Only proxies can serve several. False: there is none, or no telling.
bool add_companion(std::vector<Family>& families, const Program& program) {
  const std::string group = parent_of(program.app.id);
  const auto nearness = [&](const Family& one) -> std::size_t {
    const bool is_inside = group == one.group || (!one.group.empty() && is_below(group, one.group));
    if (!is_inside && !is_below(one.group, group)) return 0;
    return (is_inside ? 2 * one.group.size() + 3 : 1) + (is_named(program.app, one.name) ? 1U : 0U);
  };
  std::size_t best = 1;
  for (const Family& family : families) best = std::max(best, nearness(family));
  const auto equals = std::ranges::count(families, best, nearness);
  if (equals > 1 && program.kind != Kind::kProxy) return false;
  for (Family& family : families) {
    if (nearness(family) == best) family.companions.push_back(&program);
  }
  return equals > 0;
}

void settle_names(std::vector<Family>& families) {
  std::multiset<std::string> names;
  for (Family& family : families) {
    for (const std::string& name :
         {family.name, prefix_of(family.nodes.front()->app), leaf_of(family.group), std::string("elasticsearch")}) {
      family.name = dns_label(name, kClusterNameMax);
      if (!family.name.empty()) break;
    }
    names.insert(family.name);
  }
  std::set<std::string> taken;
  for (Family& family : families) {
    if (names.count(family.name) > 1 && !family.group.empty()) family.name = dns_label(family.group, kClusterNameMax);
    const std::string stem = dns_label(family.name, kClusterNameMax - 5);
    for (int n = 2; !taken.insert(family.name).second; ++n) family.name = fmt::format("{}-{}", stem, n);
  }
}

void settle_version(const Family& family, const Choices& choices, Proposal& proposal) {
  std::set<std::string> versions;
  for (const Program* node : family.nodes) {
    if (!node->version.empty()) versions.insert(node->version);
  }
  if (!versions.empty()) proposal.old_version = *std::ranges::max_element(versions, model::is_older);
  proposal.create.mutable_spec()->set_version(choices.version.empty() ? proposal.old_version
                                                                      : model::engine_name(choices.version));
  if (!choices.version.empty() || versions.size() == 1) return;
  proposal.blockers.push_back(versions.empty() ? "No image or archive names a full version: give --version."
                                               : "The apps run " + command::joined(versions) + ": give --version.");
}

void make_masters_odd(Proposal& proposal) {
  model::ClusterSpec& spec = *proposal.create.mutable_spec();
  const auto shape = command::validate_shape(spec, "groups");
  if (shape || shape.error().rule != "odd_number_of_masters") return;
  model::NodeGroup& masters = *std::ranges::find_if(*spec.mutable_node_groups(), state::is_master_eligible);
  masters.set_count(masters.count() + 1);
  proposal.findings.push_back({"the cluster", false, "an even number of dedicated masters",
                               fmt::format("group {} gets {} nodes", masters.name(), masters.count())});
}

Proposal propose_cluster(const Family& family, const Choices& choices) {
  Proposal proposal;
  proposal.origin = family.nodes.front()->app.id;
  model::CreateCluster& create = proposal.create;
  create.set_name(choices.name.empty() ? family.name : choices.name);
  const std::string above = parent_of(family.group);
  create.set_tenant(choices.tenant.empty() ? dns_label(above.substr(0, above.find('/', 1)), kTenantNameMax)
                                           : choices.tenant);
  if (create.tenant().empty())
    proposal.blockers.emplace_back("No group above the cluster names a tenant: give --tenant.");
  model::Label& origin = *create.add_labels();
  origin.set_key(kOriginLabel);
  origin.set_value(proposal.origin);
  settle_version(family, choices, proposal);
  const bool has_masters =
      std::ranges::any_of(family.nodes, [](const Program* node) { return is_named(node->app, "master(node)?s?"); });
  for (const Program* node : family.nodes) map_nodes({*node, proposal}, has_masters, choices);
  make_masters_odd(proposal);
  for (const Program* companion : family.companions) map_companion({*companion, proposal});
  // Kibana is reached through the proxies.
  std::ranges::stable_partition(proposal.companions, [](const auto& one) { return one.group == command::kProxyGroup; });
  std::ranges::stable_sort(proposal.findings, {},
                           [](const Finding& one) { return std::tuple(one.app, one.what != "app", !one.maps); });
  if (const auto valid = command::validate(create); !valid && proposal.blockers.empty())
    proposal.blockers.push_back(valid.error().detail);
  return proposal;
}

Result<void> choose(std::vector<Family>& families, const Choices& choices) {
  std::vector<std::string> names;
  std::ranges::transform(families, std::back_inserter(names), &Family::name);
  const std::string found = "the export's clusters are: " + (names.empty() ? "none" : command::joined(names));
  if (!choices.only.empty()) {
    std::erase_if(families, [&](const Family& one) { return one.name != choices.only; });
    if (families.empty()) return command::refuse("only", found, "known_cluster");
  }
  if (!choices.name.empty() && families.size() > 1)
    return command::refuse("name", "needs --only; " + found, "one_cluster");
  if (!choices.name.empty()) ESAAS_CHECK(command::validate_name(choices.name, "name", kClusterNameMax));
  if (!choices.tenant.empty()) ESAAS_CHECK(command::validate_name(choices.tenant, "tenant", kTenantNameMax));
  if (!choices.version.empty() && !model::parse_engine(choices.version))
    return command::refuse("version", "must be such as 2.3.3 or opensearch-2.19.4", "version");
  return {};
}

}  // namespace

Result<Import> propose(const Export& exported, const Choices& choices) {
  Import result;
  const std::vector<Program> programs(exported.apps.begin(), exported.apps.end());
  std::vector<Family> families;
  for (const Program& program : programs) {
    if (program.kind == Kind::kElasticsearch && program.app.instances > 0) add_nodes(families, program);
  }
  settle_names(families);
  for (const Program& program : programs) {
    const auto leave_out = [&](const char* why) { result.left_out.push_back({program.app.id, false, "app", why}); };
    if (program.kind == Kind::kUnknown) {
      leave_out("is not recognised as Elasticsearch, Kibana, HAProxy, es2graphite or Logstash");
    } else if (program.kind == Kind::kScheduler) {
      leave_out(
          "is the scheduler of a Mesos framework, whose nodes Marathon does not know: use `esaas cluster create`");
    } else if (program.app.instances <= 0) {
      leave_out("is suspended; set its \"instances\" in the file to import it");
    } else if (program.kind != Kind::kElasticsearch && !add_companion(families, program)) {
      leave_out("belongs to no single cluster; give it an id in that cluster's group");
    }
  }
  for (const std::string& pod : exported.pods) result.left_out.push_back({pod, false, "pod", "pods are not imported"});
  ESAAS_CHECK(choose(families, choices));
  for (const Family& family : families) result.clusters.push_back(propose_cluster(family, choices));
  return result;
}

}  // namespace esaas::marathon
