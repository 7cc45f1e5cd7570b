#include "reconcilers/clusters/following/carrying.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "core/commands/contents.h"
#include "core/commands/repositories.h"
#include "core/model/content.h"
#include "core/state/removals.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/facts/other_copy.h"
#include "reconcilers/plan/requests/repository_writers.h"
#include "reconcilers/plan/requests/request_series.h"

namespace esaas::reconcile {
namespace {

constexpr std::string_view kCarryRepository = "policy_carry_repository";

const model::Repository* repository_named(const state::Cluster& cluster, const std::string& name) {
  const auto found = std::ranges::find(cluster.repositories(), name, &model::Repository::name);
  return found == cluster.repositories().end() ? nullptr : &*found;
}

/// Others need credentials or plugins, which the log does not have.
bool can_carry(const View& view, const model::Repository& repository) {
  return repository.type() == "fs" && !command::repositories_folder(view.cluster(), roots_of(view)).empty();
}

/// A location has one writer, and the source stays one, as the way back.
std::string location_for(const View& view, const model::Repository& repository) {
  if (repository.read_only()) return repository.location();
  model::RegisterRepository own;
  own.set_repository(repository.name());
  return command::wanted_location(view.cluster(), own, roots_of(view));
}

model::Policies with_policies_of(const model::Policies& source, model::Policies own) {
  const bool has_limits = own.has_replicas_min() || own.has_shards_per_node_max();
  if (!has_limits && (source.has_replicas_min() || source.has_shards_per_node_max())) own.set_correct(source.correct());
  if (!own.has_replicas_min() && source.has_replicas_min()) own.set_replicas_min(source.replicas_min());
  if (!own.has_shards_per_node_max() && source.has_shards_per_node_max())
    own.set_shards_per_node_max(source.shards_per_node_max());
  if (!own.has_snapshots() && source.has_snapshots()) *own.mutable_snapshots() = source.snapshots();
  if (!own.has_node_start_s() && source.has_node_start_s()) own.set_node_start_s(source.node_start_s());
  if (!own.has_node_stop_s() && source.has_node_stop_s()) own.set_node_stop_s(source.node_stop_s());
  return own;
}

void add_repositories(const View& view, std::vector<std::string>& sentences) {
  const std::string& name = view.cluster().name();
  for (const model::Repository& theirs : view.source()->repositories()) {
    const model::Repository* own = repository_named(view.cluster(), theirs.name());
    if (own == nullptr) {
      const auto* refused = find_request(view.cluster(), {}, kCarryRepository, {}, theirs.name());
      sentences.push_back(fmt::format("Repository {} is not registered in {}, so no snapshots go there{}",
                                      theirs.name(), name, refused == nullptr ? "." : ": " + refused->why()));
    } else if (own->location() != theirs.location()) {
      sentences.push_back(fmt::format("Earlier snapshots of repository {} stay in {}; {} writes its own to {}.",
                                      theirs.name(), theirs.location(), name, own->location()));
    }
  }
}

void add_groups(const View& view, std::vector<std::string>& sentences) {
  const state::Cluster& own = view.cluster();
  const auto has_like = [&](const auto& is_like) {
    return std::ranges::any_of(own.spec().node_groups(),
                               [&](const model::NodeGroup& group) { return group.count() > 0 && is_like(group); });
  };
  for (const model::NodeGroup& theirs : view.source()->spec().node_groups()) {
    if (theirs.count() == 0) continue;
    const std::string_view tier = state::tier_of(theirs);
    if (!tier.empty() && !has_like([&](const auto& group) { return state::tier_of(group) == tier; }))
      sentences.push_back(fmt::format("{} has no {} tier: those indices may be on any data node.", own.name(), tier));
    if (state::is_kibana(theirs) && !has_like(state::is_kibana))
      sentences.push_back(own.name() + " has no Kibana: install one after the switch.");
    if (theirs.has_companion()) {
      sentences.push_back(
          fmt::format("Companion {} stays with {}, works on {} from then on, and ends if {} is deleted.", theirs.name(),
                      view.source()->name(), own.name(), view.source()->name()));
    }
  }
  for (const model::Plugin& plugin : view.source()->spec().plugins()) {
    if (std::ranges::count(own.spec().plugins(), plugin.name(), &model::Plugin::name) == 0)
      sentences.push_back(fmt::format("Plugin {} is not installed in {}.", plugin.name(), own.name()));
  }
  if (!view.source()->monitoring().scalers().empty() && own.monitoring().scalers().empty())
    sentences.push_back("Autoscaling is not set for " + own.name() + ".");
}

/// Those of elasticsearch.yml, whichever group has them.
void add_node_settings(const View& view, std::vector<std::string>& sentences) {
  const auto settings_of = [](const state::Cluster& cluster) {
    std::set<std::pair<std::string, std::string>> all;
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      if (!state::is_in_use(cluster, group)) continue;
      for (const model::Setting& setting : group.settings()) all.emplace(setting.key(), setting.value());
    }
    return all;
  };
  std::vector<std::pair<std::string, std::string>> different;
  std::ranges::set_symmetric_difference(settings_of(*view.source()), settings_of(view.cluster()),
                                        std::back_inserter(different));
  std::set<std::string> keys;
  for (const auto& [key, value] : different) {
    if (keys.insert(key).second) sentences.push_back("The node setting " + key + " differs.");
  }
}

/// A standby is of no use when it goes down with its source.
void add_shared_machines(const View& view, std::vector<std::string>& sentences) {
  const std::set<std::string> theirs = agents_with_the_other_copy(view);
  const auto is_apart = [&](const state::Node& node) {
    return view.holds_data(node) && !(has_place(node) && theirs.contains(node.place().agent_id()));
  };
  if (view.cluster().following().failover() && !view.cluster().nodes().empty() &&
      std::ranges::none_of(view.cluster().nodes(), is_apart))
    sentences.push_back("Every data node of " + view.cluster().name() + " shares its agent with " +
                        view.source()->name() + ".");
}

/// They are about the data, so they go with it. A standby's own may be from an earlier switch, and delete too soon.
void carry_contents(const View& view, std::vector<event::Event>& events) {
  const model::ClusterSpec& own = view.cluster().spec();
  const model::ClusterSpec& theirs = view.source()->spec();
  if (theirs.lifecycle().SerializeAsString() != own.lifecycle().SerializeAsString())
    events.push_back(command::lifecycle_changed(view.cluster(), theirs.lifecycle().rules()));
  std::map<std::int64_t, event::IndicesSpared> spared;
  for (const state::SparedIndex& one : view.source()->lifecycle_memory().spared()) {
    if (from_us(one.until_at_us()) > view.now()) spared[one.until_at_us()].add_indices(one.name());
  }
  for (auto& [until_at_us, payload] : spared) {
    payload.set_until_at_us(until_at_us);
    *events.emplace_back().mutable_indices_spared() = std::move(payload);
  }
  // Indices that are kept here may name files of this cluster's own.
  const model::ContentItems content = model::with_files_of(
      theirs.content().items(), model::with_files_of(own.content().items(), theirs.content().items()));
  if (model::are_equal(content, own.content().items())) return;
  event::ContentChanged& payload = *events.emplace_back().mutable_content_changed();
  *payload.mutable_before() = own.content();
  *payload.mutable_after()->mutable_items() = content;
}

}  // namespace

bool carry_repositories(const View& view, Draft& draft) {
  RequestSeries series(view, draft, {}, kCarryRepository);
  bool is_done = true;
  for (const model::Repository& theirs : view.source()->repositories()) {
    if (repository_named(view.cluster(), theirs.name()) != nullptr || !can_carry(view, theirs)) continue;
    // An accepted request is forgotten, and only the next observation lists the repository.
    if (series.find(theirs.name()) == nullptr && !sees_all_answers(view)) {
      draft.check_soon();
      return false;
    }
    const RequestAnswered answer =
        series.ask({.purpose = std::string(kCarryRepository),
                    .subject = theirs.name(),
                    .method = "PUT",
                    .path = es::with_timeouts("/_snapshot/" + path_escaped(theirs.name())),
                    .body = es::repository_body(location_for(view, theirs), theirs.read_only())});
    is_done = is_done && answer.progress == RequestProgress::kRefused;
  }
  return is_done;
}

void carry_policies(const View& view, std::vector<event::Event>& events) {
  const model::ClusterSpec& own = view.cluster().spec();
  const model::ClusterSpec& theirs = view.source()->spec();
  carry_contents(view, events);
  if (!theirs.has_policies()) return;
  const model::Policies after = with_policies_of(theirs.policies(), own.policies());
  if (own.has_policies() && after.SerializeAsString() == own.policies().SerializeAsString()) return;
  event::PoliciesChanged& payload = *events.emplace_back().mutable_policies_changed();
  if (own.has_policies()) *payload.mutable_before() = own.policies();
  *payload.mutable_after() = after;
}

std::vector<std::string> differences_in_setup(const View& view) {
  std::vector<std::string> sentences;
  add_repositories(view, sentences);
  add_groups(view, sentences);
  add_node_settings(view, sentences);
  add_shared_machines(view, sentences);
  for (const model::Label& label : view.source()->labels()) {
    if (std::ranges::count(view.cluster().labels(), label.key(), &model::Label::key) == 0)
      sentences.push_back(fmt::format("Label {} is not set for {}.", label.key(), view.cluster().name()));
  }
  const model::Policies& theirs = view.source()->spec().policies();
  const model::Policies& own = view.cluster().spec().policies();
  if (const model::ClusterSpec& spec = view.cluster().spec();
      spec.has_lifecycle() &&
      spec.lifecycle().SerializeAsString() != view.source()->spec().lifecycle().SerializeAsString())
    sentences.push_back("The lifecycle rules of " + view.cluster().name() + " are replaced by the source's.");
  if (with_policies_of(theirs, own).SerializeAsString() != with_policies_of(own, theirs).SerializeAsString())
    sentences.push_back(view.cluster().name() + " keeps the policies of its own, which differ from the source's.");
  return sentences;
}

}  // namespace esaas::reconcile
