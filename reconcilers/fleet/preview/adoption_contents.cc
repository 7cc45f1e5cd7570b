#include "reconcilers/fleet/preview/adoption_contents.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/json/parse.hpp>
#include <ranges>

#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/model/capabilities.h"
#include "core/model/content.h"

namespace esaas::reconcile {
namespace {

namespace json = boost::json;
using Names = std::set<std::string>;

json::value parsed(std::string_view body) {
  boost::system::error_code unreadable;
  return json::parse(body, unreadable);
}

/// What the settings of indices and templates expect of a node.
struct Needs {
  Names files;
  Names pinned;  ///< to a name, an id or an address
  Names zoned;

  /// Settings are nested or flat, depending on the API.
  void read(const json::value& value, const std::string& key, const std::string& owner) {
    for (const auto& [name, member] : object_at(value)) read(member, key + "." + std::string(name), owner);
    if (!value.is_string() || value.get_string().empty()) return;
    if (key.contains(".analysis.") && (key.ends_with("_path") || key.ends_with(".user_dictionary")))
      files.insert(text_at(value));
    if (!key.contains("routing.allocation.require.") && !key.contains("routing.allocation.include.")) return;
    const std::string_view attribute = std::string_view(key).substr(key.rfind('.') + 1);
    constexpr std::array<std::string_view, 6> kIdentities{"_name", "_id", "_ip", "_host", "_host_ip", "_publish_ip"};
    if (std::ranges::contains(kIdentities, attribute)) pinned.insert(owner);
    if (attribute == "zone") zoned.insert(owner);
  }
};

Needs needs_of(const OutsideAnswers& answers) {
  Needs needs;
  for (const std::string* body : {&answers.indices, &answers.templates}) {
    const json::value all = parsed(*body);
    for (const auto& [name, one] : object_at(all)) needs.read(one, "", name);
  }
  for (const std::string* body : {&answers.index_templates, &answers.component_templates}) {
    const json::value all = parsed(*body);
    for (const auto& list : object_at(all)) {
      for (const json::value& one : array_at(list.value())) needs.read(one, "", text_at(one, {"name"}));
    }
  }
  needs.read(parsed(answers.settings), "", "_cluster/settings");
  return needs;
}

void add(std::vector<std::string>& sentences, fmt::format_string<std::string> text, const Names& names) {
  if (!names.empty()) sentences.push_back(fmt::format(text, some_of(names)));
}

void check_files(const Names& paths, const model::ClusterSpec& declared, AdoptionProposal& proposal) {
  const model::ContentItems files = model::files_in(declared.content().items());
  Names missing;
  Names elsewhere;
  for (const std::string& path : paths) {
    const auto name = model::file_at(path);
    if (!name) {
      elsewhere.insert(path);
    } else if (std::ranges::count(files, *name, &model::ContentItem::name) == 0) {
      missing.insert(path);
    }
  }
  add(proposal.obstacles,
      "Indices or templates read these files, which new nodes lack: {}. Declare them with esaas cluster content before "
      "the move.",
      missing);
  add(proposal.obstacles,
      "New nodes cannot have these files: {}. Copy each to analysis/ on the old nodes, and change the settings that "
      "name it.",
      elsewhere);
}

void check_repositories(const OutsideAnswers& answers, AdoptionProposal& proposal) {
  const json::value repositories = parsed(answers.repositories);
  for (const auto& [name, repository] : object_at(repositories)) {
    proposal.repositories.push_back(to_valid_utf8(name));
    if (string_at(repository, {"type"}) == "fs") {
      add(proposal.obstacles,
          "Repository {} is a folder that new nodes cannot use. Unregister it, and register one through ESaaS after "
          "the move.",
          {name});
    } else {
      add(proposal.notes, "Repository {} may need credentials: give them with esaas cluster keystore before the move.",
          {name});
    }
  }
}

/// The API lists every role but those of roles.yml.
Names roles_in_files(const OutsideAnswers& answers) {
  const json::value known = parsed(answers.roles);
  Names roles;
  if (object_at(known).empty()) return roles;
  for (const std::string* body : {&answers.users, &answers.role_mappings}) {
    const json::value holders = parsed(*body);
    for (const auto& holder : object_at(holders)) {
      for (const json::value& role : array_at(holder.value(), {"roles"})) {
        if (!object_at(known).contains(string_at(role))) roles.insert(text_at(role));
      }
    }
  }
  return roles;
}

Names closed_indices(const OutsideAnswers& answers) {
  const json::value closed = parsed(answers.closed_indices);
  Names names;
  for (const auto& index : object_at(closed)) names.emplace(index.key());
  return names;
}

Names voting_exclusions(const OutsideAnswers& answers) {
  const json::value state = parsed(answers.voting_exclusions);
  Names names;
  for (const json::value& one : array_at(state, {"metadata", "cluster_coordination", "voting_config_exclusions"}))
    names.insert(text_at(one, {"node_name"}));
  return names;
}

}  // namespace

std::string some_of(const std::set<std::string>& names) {
  constexpr std::size_t kNamedMax = 8;
  const std::string text = fmt::format("{}", fmt::join(names | std::views::take(kNamedMax), ", "));
  return abridged(to_valid_utf8(text), 600) + (names.size() > kNamedMax ? ", ..." : "");
}

void check_contents(const OutsideAnswers& answers, const model::ClusterSpec& declared, AdoptionProposal& proposal) {
  const Needs needs = needs_of(answers);
  check_files(needs.files, declared, proposal);
  check_repositories(answers, proposal);
  add(proposal.obstacles, "Allocation filters tie these to particular nodes: {}. Remove the filters.", needs.pinned);
  add(proposal.obstacles,
      "Allocation filters tie these to a zone: {}. Remove the filters, unless the new machines have those zones.",
      needs.zoned);
  if (!can::kMoveClosedIndices.contains(proposal.spec.version()))
    add(proposal.obstacles, "This version does not move closed indices. Open or delete {}.", closed_indices(answers));
  add(proposal.obstacles,
      "Users have these roles, which the security index lacks: {}. New nodes have no roles.yml, so create them through "
      "the API.",
      roles_in_files(answers));
  add(proposal.notes, "A move clears the voting exclusions of these nodes: {}.", voting_exclusions(answers));
}

}  // namespace esaas::reconcile
