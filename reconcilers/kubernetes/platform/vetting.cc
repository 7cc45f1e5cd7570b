#include "reconcilers/kubernetes/platform/vetting.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "core/base/json_reading.h"
#include "core/model/ids.h"
#include "core/state/fleet_state.h"
#include "reconcilers/kubernetes/manifests/place.h"
#include "reconcilers/kubernetes/manifests/pod.h"
#include "reconcilers/kubernetes/manifests/tenant.h"
#include "reconcilers/kubernetes/platform/tenants.h"
#include "reconcilers/plan/facts/votes.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

constexpr std::size_t kFindingsMax = 100;

/// Those that only some features need, so that their lack would show late. A role of an older chart has none of them.
struct Right {
  const char* verb;
  const char* group;
  const char* resource;
  const char* subresource = "";
};
constexpr std::array kRights{Right{"create", "", "pods", "eviction"}, Right{"patch", "", "pods"},
                             Right{"update", "", "secrets"}, Right{"create", "", "events"},
                             Right{"list", "storage.k8s.io", "storageclasses"}};

json::value body_of(const Reply& reply) {
  boost::system::error_code unreadable;
  return reply.is_ok() ? json::parse(reply.body, unreadable) : json::value();
}

Call dry_run_of(Kind kind, const json::object& manifest) {
  return {"POST", path_of(kind, string_at(manifest, {"metadata", "namespace"})) + "?dryRun=All", serialize(manifest)};
}

/// A quota counts the trial on top of the objects that exist. The tenant's own is judged by the controller.
auto judge_dry_run(std::string what, bool is_added) {
  return [what = std::move(what), is_added](const Reply& reply) {
    const std::string why = reply.why();
    // A webhook that cannot be called refuses everything.
    if (!reply.is_refusal() && !why.contains("failed calling webhook")) return std::string();
    if (why.contains(is_added ? "exceeded quota: esaas," : "exceeded quota") || why.contains("unknown for quota"))
      return std::string();
    return "Kubernetes would refuse " + what + ": " + why;
  };
}

state::Node sample_node(const Options& options, const state::Cluster& cluster, const model::NodeGroup& group) {
  state::Node node;
  node.set_name(model::node_name(group.name(), 0));
  node.set_group(group.name());
  *node.mutable_place() = model::unscheduled_place(options.name, group.resources());
  node.mutable_place()->set_volume_id(model::volume_id(cluster.name(), node.name(), 1, "trial"));
  node.mutable_task()->set_task_id(model::task_id(cluster.name(), node.name(), 1, "trial"));
  return node;
}

model::LaunchSpec sample_launch(const es::Catalogue& catalogue, const state::Cluster& cluster,
                                const model::NodeGroup& group) {
  model::LaunchSpec launch;
  if (state::is_companion(group)) return launch;
  if (const es::Artifact* artifact = catalogue.find(cluster.spec().version()))
    launch.mutable_container()->set_image(artifact->image);
  launch.set_may_restart(reconcile::keeps_voting_configuration(cluster.spec().version()));
  return launch;
}

/// Clusters of one shape get the same answers.
std::string shape_of(const Owner& owner) {
  std::string shape = owner.space() + " " + owner.cluster.spec().version();
  for (const model::NodeGroup& group : owner.cluster.spec().node_groups())
    shape += " " + group.disk_type() + group.resources().SerializeAsString();
  return shape;
}

}  // namespace

/// An empty name is the default class. Volumes that were made by hand need no class object.
Vetting::Question Vetting::question_about_classes(std::set<std::string> classes) const {
  const auto judge = [this, classes = std::move(classes)](const Reply& reply) {
    const json::value list = body_of(reply);
    if (!list.is_object() || !string_at(list, {"metadata", "continue"}).empty()) return std::string();
    std::set<std::string> missing = classes;
    for (const json::value& one : array_at(list, {"items"})) {
      missing.erase(text_at(one, {"metadata", "name"}));
      if (string_at(one, {"metadata", "annotations", "storageclass.kubernetes.io/is-default-class"}) == "true")
        missing.erase("");
    }
    for (const auto& [key, volume] : cache_.volumes.all()) {
      if (volume.claim_name.empty()) missing.erase(volume.storage_class);
    }
    if (missing.empty()) return std::string();
    if (missing.begin()->empty())
      return fmt::format("Platform {} has no default storage class: set kubernetes.storage_class.", options_.name);
    return fmt::format("Platform {} has no storage class {}.", options_.name, *missing.begin());
  };
  return {{.target = "/apis/storage.k8s.io/v1/storageclasses?limit=500"}, judge};
}

Vetting::Questions Vetting::questions_about(const state::Cluster& cluster, Refusals& known) const {
  const Owner owner{options_, cache_.installation, cluster};
  const Namespace* space = cache_.namespaces.find({}, owner.space());
  if (space != nullptr && space->meta.installation != cache_.installation) {
    known.push_back(why_foreign(*space));
    return {};
  }
  Questions questions;
  if (space == nullptr)
    questions.push_back(
        {dry_run_of(Kind::kNamespace, namespace_manifest(owner)), judge_dry_run("its namespace", true)});
  std::set<std::string> classes;
  if (!options_.snapshot_storage_class.empty()) classes.insert(options_.snapshot_storage_class);
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (group.count() == 0) continue;
    const state::Node node = sample_node(options_, cluster, group);
    const json::object claim = claim_manifest(owner, node);
    if (has_volume(cluster, node)) classes.insert(text_at(claim, {"spec", "storageClassName"}));
    if (space == nullptr || space->meta.is_deleted) continue;
    const bool grows =
        std::cmp_less(std::ranges::count(cluster.nodes(), group.name(), &state::Node::group), group.count());
    const auto add = [&](Kind kind, const json::object& manifest, std::string_view what) {
      questions.push_back(
          {dry_run_of(kind, manifest), judge_dry_run(fmt::format("the {} of group {}", what, group.name()), grows)});
    };
    const model::LaunchSpec launch = sample_launch(context_.options.settings.catalogue, cluster, group);
    add(Kind::kPod, task_manifest({owner, node, space->meta, {}}, launch, {}, {}), "Pods");
    add(Kind::kService, service_manifest(owner, node, {}), "Services");
    if (has_volume(cluster, node)) add(Kind::kClaim, claim, "claims");
  }
  questions.push_back(question_about_classes(std::move(classes)));
  return questions;
}

void Vetting::ask(Questions questions, Refusals refusals, std::function<void(Refusals)> answer) {
  if (questions.empty()) return answer(std::move(refusals));
  Call call = std::move(questions.back().call);
  link_.send(std::move(call), [this, questions = std::move(questions), refusals = std::move(refusals),
                               answer = std::move(answer)](const Reply& reply, Time) mutable {
    if (std::string refusal = questions.back().judge(reply);
        !refusal.empty() && !std::ranges::contains(refusals, refusal))
      refusals.push_back(std::move(refusal));
    questions.pop_back();
    if (reply.status == 0) questions.clear();  // each would wait as long
    ask(std::move(questions), std::move(refusals), std::move(answer));
  });
}

void Vetting::vet(const state::Cluster& cluster, std::function<void(Refusals)> answer) {
  Refusals known;
  Questions questions = questions_about(cluster, known);
  ask(std::move(questions), std::move(known), std::move(answer));
}

void Vetting::survey(std::function<void()> done) {
  awaiting_survey_.push_back(std::move(done));
  if (awaiting_survey_.size() > 1) return;
  std::set<std::string> classes{options_.storage_class};
  if (!options_.snapshot_storage_class.empty()) classes.insert(options_.snapshot_storage_class);
  Questions questions{question_about_classes(std::move(classes))};
  for (const Right& right : kRights) {
    const json::object attributes{
        {"verb", right.verb}, {"group", right.group}, {"resource", right.resource}, {"subresource", right.subresource}};
    const json::object review{{"spec", json::object{{"resourceAttributes", attributes}}}};
    const auto judge = [&name = options_.name](const Reply& reply) {
      return json_at(body_of(reply), {"status", "allowed"}) != false
                 ? std::string()
                 : fmt::format(
                       "The controller's account on platform {} lacks rights that this version needs: run helm "
                       "upgrade.",
                       name);
    };
    questions.push_back({{"POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", serialize(review)}, judge});
  }
  ask(std::move(questions), {}, [this](Refusals found) { survey_after({}, std::move(found)); });
}

void Vetting::survey_after(const std::string& name, Refusals found) {
  const auto& clusters = context_.journal.state().clusters;
  for (auto next = clusters.upper_bound(name); next != clusters.end() && found.size() < kFindingsMax; ++next) {
    const state::Cluster& cluster = next->second;
    if (model::platform_of(cluster.spec()) != options_.name || cluster.has_deleted()) continue;
    if (!surveyed_.insert(shape_of({options_, cache_.installation, cluster})).second) continue;
    Refusals known;
    Questions questions = questions_about(cluster, known);
    for (const std::string& one : known) found.push_back("Cluster " + cluster.name() + ": " + one);
    if (questions.empty()) continue;
    return ask(std::move(questions), {},
               [this, name = cluster.name(), found = std::move(found)](const Refusals& own) mutable {
                 for (const std::string& one : own) {
                   if (!std::ranges::contains(found, one)) found.push_back(fmt::format("Cluster {}: {}", name, one));
                 }
                 survey_after(name, std::move(found));
               });
  }
  findings_ = std::make_shared<const Refusals>(std::move(found));
  surveyed_.clear();
  for (const auto& done : std::exchange(awaiting_survey_, {})) done();
}

}  // namespace esaas::kubernetes
