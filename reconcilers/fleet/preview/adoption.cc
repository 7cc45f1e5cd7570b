#include "reconcilers/fleet/preview/adoption.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/parse.hpp>
#include <charconv>
#include <map>
#include <set>

#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/commands/outside.h"
#include "core/commands/validate_settings.h"
#include "core/model/capabilities.h"
#include "core/model/engine.h"
#include "core/state/transfers.h"
#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/rest/questions_parser.h"
#include "reconcilers/fleet/preview/adoption_contents.h"
#include "reconcilers/nodes/outside/members.h"
#include "reconcilers/plan/facts/master_count.h"

namespace esaas::reconcile {
namespace {

namespace json = boost::json;
using Texts = std::map<std::string, std::string>;

json::value parsed(std::string_view body) {
  boost::system::error_code unreadable;
  return json::parse(body, unreadable);
}

Texts texts_of(const json::object& settings) {
  Texts texts;
  for (const auto& [key, value] : settings) {
    std::string text = text_at(value);
    if (value.is_array()) {
      text.clear();
      for (const json::value& item : value.get_array()) text += (text.empty() ? "" : ",") + text_at(item);
    }
    texts.emplace(key, std::move(text));
  }
  return texts;
}

/// Where a node is and who it is, or what its start script and modules have added.
bool is_of_the_process(std::string_view key) {
  constexpr std::array<std::string_view, 19> kPrefixes{
      "bootstrap.",    "client.",   "cluster.election.", "cluster.initial_",
      "cluster.name",  "config",    "discovery.",        "es.",
      "foreground",    "http.host", "http.port",         "http.type",
      "logger.prefix", "name",      "network.",          "node.",
      "path.",         "pidfile",   "transport."};
  return std::ranges::any_of(kPrefixes, [&](std::string_view prefix) { return key.starts_with(prefix); });
}

/// "20mb" and the like; 0 for anything else.
std::uint64_t bytes_in(std::string_view text) {
  std::uint64_t number = 0;
  const char* unit = std::from_chars(text.data(), text.data() + text.size(), number).ptr;
  const std::size_t power =
      unit == text.data() + text.size() ? 0 : std::string_view("bkmg").find(static_cast<char>(*unit | 0x20));
  return power == std::string_view::npos || number > (1U << 30U) ? 0 : number << (10 * power);
}

struct Member {
  const NodeInfo* info;
  Texts settings;
  model::Resources size;
};

class Proposer {
 public:
  Proposer(const OutsideAnswers& answers, const model::RemoteCluster& remote, const es::Catalogue& catalogue,
           const model::ClusterSpec& declared)
      : answers_(answers), remote_(remote), catalogue_(catalogue), declared_(declared) {}

  Result<AdoptionProposal> propose() {
    ESAAS_TRY(result_.nodes, members_in(answers_));
    read_engine();
    read_members();
    for (const Member& member : members_) check_member(member);
    add_groups();
    add_plugins();
    if (result_.spec.security()) add_security();
    check_masters();
    check_contents(answers_, declared_, result_);
    check_placement();
    estimate();
    return std::move(result_);
  }

 private:
  [[nodiscard]] const std::string& version() const { return result_.spec.version(); }

  void read_engine() {
    const json::value root = parsed(answers_.root);
    const bool is_opensearch = string_at(root, {"tagline"}).contains("OpenSearch") ||
                               string_at(root, {"version", "distribution"}) == "opensearch";
    std::set<std::string> versions;
    for (const NodeInfo& node : result_.nodes)
      versions.insert(
          model::engine_name((is_opensearch ? "opensearch " : "") + node.version.substr(0, node.version.find('-'))));
    result_.spec.set_version(*versions.begin());
    result_.spec.set_security(remote_.url.starts_with("https"));
    result_.origin.set_url(remote_.url);
    result_.origin.set_cluster_name(to_valid_utf8(string_at(root, {"cluster_name"})));
    if (versions.size() > 1)
      obstacle("The nodes run several versions: {}. Finish the upgrade first.", some_of(versions));
    if (catalogue_.find(version()) == nullptr)
      obstacle("The catalogue has no {}. An administrator has to add it.", model::engine_title(version()));
    if (!command::is_plain_engine_name(result_.origin.cluster_name()))
      obstacle("The cluster.name may only have letters, digits, dots, dashes and underscores.");
    for (const auto* scope : {"persistent", "transient"}) {
      for (auto& [key, value] : texts_of(object_at(parsed(answers_.settings), {scope}))) settings_[key] = value;
    }
  }

  void read_members() {
    const json::value nodes = parsed(answers_.nodes);
    const json::value sizes = parsed(answers_.sizes);
    std::set<std::string> others;
    std::map<std::string_view, std::ptrdiff_t> taken;  // nodes with the same name may have different roles
    for (const auto& [id, node] : object_at(nodes, {"nodes"})) {
      const std::string_view name = string_at(node, {"name"});
      const NodeInfo& info = std::ranges::lower_bound(result_.nodes, name, {}, &NodeInfo::name)[taken[name]++];
      if (!info.is_master && !info.holds_data) {
        others.insert(info.name);
        continue;
      }
      const auto within = [](std::int64_t value, std::int64_t least, std::int64_t most) {
        return static_cast<std::uint32_t>(std::clamp(value, least, most));
      };
      const std::int64_t bytes =
          std::max<std::int64_t>(number_at(sizes, {"nodes", id, "indices", "store", "size_in_bytes"}), 0);
      result_.bytes += static_cast<std::uint64_t>(bytes);
      Member& member = members_.emplace_back(&info, texts_of(object_at(node, {"settings"})));
      const std::int64_t cpus =
          number_at(node, {"os", "allocated_processors"}, number_at(node, {"os", "available_processors"}));
      member.size.set_cpus_milli(1000 * within(cpus, 1, 256));
      // Twice the heap, and twice the data. Some collectors report a little less than -Xmx.
      const std::int64_t heap_steps = (number_at(node, {"jvm", "mem", "heap_max_in_bytes"}) - 1) / (64 << 20) + 1;
      member.size.set_mem_mib(128 * within(heap_steps, 2, 4096));
      member.size.set_disk_mib(1024 * within(bytes / (512 << 20) + 1, 1, 1 << 20));
    }
    std::ranges::sort(members_, {}, [](const Member& one) { return one.info->name; });
    if (!others.empty())
      note("Nodes without shards or a vote are not taken over: {}. Move their clients to the cluster's address.",
           some_of(others));
  }

  void check_member(const Member& member) {
    const NodeInfo& info = *member.info;
    if (const std::string why = why_member_is_unfit(info); !why.empty()) obstacle("{}", why);
    // 2.x then picks another name at each start.
    if (!member.settings.contains("node.name") && version().starts_with("2."))
      obstacle("Node {} has no node.name of its own: set one, and restart it.", to_valid_utf8(info.name));
    if (std::ranges::equal_range(result_.nodes, info.name, {}, &NodeInfo::name).size() > 1)
      obstacle("Several nodes are called {}: give each a node.name of its own.", to_valid_utf8(info.name));
    if (std::ranges::contains(answers_.silent_nodes, info.name)) {
      obstacle(
          "Node {} does not answer at {}:{}. Open the network to it, and check that its certificate names that "
          "address.",
          to_valid_utf8(info.name), to_valid_utf8(info.address), info.http_port);
    }
  }

  /// No old node may have a name that a new one will get.
  [[nodiscard]] std::string free_name(const std::string& stem) const {
    for (int number = 1;; ++number) {
      const std::string name = number == 1 ? stem : stem + std::to_string(number);
      const auto begins_so = [&](const NodeInfo& node) { return node.name.starts_with(name + "-"); };
      if (std::ranges::none_of(result_.nodes, begins_so) &&
          std::ranges::count(result_.spec.node_groups(), name, &model::NodeGroup::name) == 0)
        return name;
    }
  }

  void add_groups() {
    std::map<std::tuple<bool, bool, std::string, Texts>, std::vector<const Member*>> kinds;
    for (const Member& one : members_)
      kinds[{one.info->is_master, one.info->holds_data, one.info->tier, attribute_settings(*one.info, version())}]
          .push_back(&one);
    std::set<std::string> dropped;
    for (const auto& [kind, members] : kinds) {
      const auto& [is_master, holds_data, tier, attributes] = kind;
      const std::string name = free_name(!holds_data ? "master" : tier.empty() ? "data" : tier);
      model::NodeGroup& group = *result_.spec.add_node_groups();
      group.set_name(name);
      group.set_count(static_cast<std::uint32_t>(members.size()));
      if (is_master) group.add_roles(model::NODE_ROLE_MASTER);
      if (holds_data) {
        group.add_roles(tier == "hot"    ? model::NODE_ROLE_HOT
                        : tier == "warm" ? model::NODE_ROLE_WARM
                        : tier == "cold" ? model::NODE_ROLE_COLD
                                         : model::NODE_ROLE_DATA);
      }
      for (const Member* member : members) {
        model::Resources& size = *group.mutable_resources();
        size.set_cpus_milli(std::max(size.cpus_milli(), member->size.cpus_milli()));
        size.set_mem_mib(std::max(size.mem_mib(), member->size.mem_mib()));
        size.set_disk_mib(std::max(size.disk_mib(), member->size.disk_mib()));
      }
      add_settings(group, members, attributes, dropped);
    }
    if (!dropped.empty())
      note("New nodes do not get these settings, which ESaaS manages or which differ within a group: {}.",
           some_of(dropped));
  }

  static void add_settings(model::NodeGroup& group, const std::vector<const Member*>& members, Texts settings,
                           std::set<std::string>& dropped) {
    for (const auto& setting : members.front()->settings) {
      if (is_of_the_process(setting.first)) continue;
      const auto has_it = [&](const Member* one) {
        return std::ranges::find(one->settings, setting) != one->settings.end();
      };
      std::ranges::all_of(members, has_it) ? void(settings.insert(setting)) : void(dropped.insert(setting.first));
    }
    for (const auto& [key, value] : settings) {
      command::Settings one;
      one.Add()->set_key(key);
      one[0].set_value(value);
      command::validate_node_settings(one, "", false) ? void(*group.add_settings() = one[0])
                                                      : void(dropped.insert(key));
    }
  }

  void add_plugins() {
    std::set<std::string> names;
    for (const Member& member : members_) names.insert(member.info->plugins.begin(), member.info->plugins.end());
    const es::Artifact* artifact = catalogue_.find(version());
    std::set<std::string> missing;
    for (const std::string& name : names) {
      if (name == es::kSecurityPlugin || artifact == nullptr) continue;
      if (std::ranges::count(declared_.plugins(), name, &model::Plugin::name) > 0) continue;
      artifact->plugins.contains(name) ? result_.spec.add_plugins()->set_name(name) : void(missing.insert(name));
    }
    if (!missing.empty()) {
      obstacle(
          "The catalogue lacks these plugins: {}. Unless its archive has them, add them with esaas cluster plugin "
          "set before the move.",
          some_of(missing));
    }
  }

  void add_security() {
    if (!can::kSecurityPlugin.contains(version())) return add_x_pack();
    change("Add CN={} to plugins.security.nodes_dn on each old node, and restart them in turn.", es::kNodeName);
    if (remote_.nodes_dn.empty())
      obstacle(
          "New nodes would refuse the old ones: an administrator has to copy their nodes_dn into the [[remote]] "
          "table.");
    for (std::size_t at = 0; at < remote_.nodes_dn.size(); ++at)
      add_default(fmt::format("plugins.security.nodes_dn.{}", at + 1), remote_.nodes_dn[at]);
    add_default("plugins.security.restapi.roles_enabled", "all_access,security_rest_api_access");
  }

  void add_x_pack() {
    change("The transport of each old node must trust the authority in ca_file.");
    change(
        "Move users, role mappings and bootstrap.password from the nodes' files to the security API: new nodes lack "
        "those files.");
    // Built-in users such as elastic. Other clusters of ESaaS have none.
    add_default("xpack.security.authc.reserved_realm.enabled", "true");
  }

  /// To each group whose old nodes have no value of their own.
  void add_default(const std::string& key, const std::string& value) {
    for (model::NodeGroup& group : *result_.spec.mutable_node_groups()) {
      if (std::ranges::count(group.settings(), key, &model::Setting::key) > 0) continue;
      group.add_settings()->set_key(key);
      group.mutable_settings()->rbegin()->set_value(value);
    }
  }

  void check_masters() {
    const auto masters = static_cast<std::uint32_t>(std::ranges::count(result_.nodes, true, &NodeInfo::is_master));
    change("If an old node restarts after masters have moved, its seed hosts must name a master that runs.");
    if (can::kKeepVotes.contains(version())) return change("Remove cluster.initial_master_nodes from the old nodes.");
    change("Disable each old master once it is stopped: two that start again could elect one of their own.");
    note(
        "A move stores discovery.zen.minimum_master_nodes in the cluster. It overrides a node's own value once that "
        "has joined.");
    if (masters == 1)
      note("With one master, the old and the new one could split until the old one is stopped. Stop it promptly.");
  }

  void check_placement() {
    const auto is_loopback = [](const Member& one) { return one.info->address.starts_with("127."); };
    if (std::ranges::any_of(members_, is_loopback))
      note("Nodes publish a loopback address, which only tasks on their own machine reach.");
    if (std::ranges::any_of(members_, [](const Member& one) { return one.info->attributes.contains("zone"); }))
      note(
          "New nodes get the attribute zone from their machines. Where those have none, the move turns zone awareness "
          "off.");
    const auto enable = settings_.find("cluster.routing.allocation.enable");
    if (enable != settings_.end() && enable->second != "all")
      obstacle("No shard would move, because cluster.routing.allocation.enable is not all.");
  }

  void estimate() {
    const auto limit = settings_.find("indices.recovery.max_bytes_per_sec");
    const std::uint64_t rate = limit == settings_.end() ? 0 : bytes_in(limit->second);
    constexpr std::uint64_t kSecondsForEachNode = 120;
    result_.seconds =
        kSecondsForEachNode * members_.size() + result_.bytes / (rate == 0 ? state::kDefaultBytesPerSecond : rate);
  }

  /// Many nodes may have the same one.
  template <typename... Values>
  void obstacle(fmt::format_string<Values...> text, Values&&... values) {
    std::string sentence = fmt::format(text, std::forward<Values>(values)...);
    if (!std::ranges::contains(result_.obstacles, sentence)) result_.obstacles.push_back(std::move(sentence));
  }
  template <typename... Values>
  void change(fmt::format_string<Values...> text, Values&&... values) {
    result_.owner_changes.push_back(fmt::format(text, std::forward<Values>(values)...));
  }
  template <typename... Values>
  void note(fmt::format_string<Values...> text, Values&&... values) {
    result_.notes.push_back(fmt::format(text, std::forward<Values>(values)...));
  }

  const OutsideAnswers& answers_;
  const model::RemoteCluster& remote_;
  const es::Catalogue& catalogue_;
  const model::ClusterSpec& declared_;
  AdoptionProposal result_;
  std::vector<Member> members_;  // with shards or a vote; they point into result_.nodes
  Texts settings_;               // of the cluster
};

}  // namespace

Result<std::vector<NodeInfo>> members_in(const OutsideAnswers& answers) {
  auto members = es::parse_node_infos(answers.nodes, text_at(parsed(answers.root), {"cluster_name"}));
  if (members && !members->empty()) return members;
  return fail(ErrorCode::kUnavailable, "the URL does not answer like Elasticsearch or OpenSearch");
}

Result<AdoptionProposal> propose_adoption(const OutsideAnswers& answers, const model::RemoteCluster& remote,
                                          const es::Catalogue& catalogue, const model::ClusterSpec& declared) {
  return Proposer(answers, remote, catalogue, declared).propose();
}

}  // namespace esaas::reconcile
