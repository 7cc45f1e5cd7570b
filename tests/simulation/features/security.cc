#include "tests/simulation/features/security.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/state/node_facts.h"
#include "core/state/security.h"
#include "reconcilers/plan/settings.h"
#include "tests/simulation/lacks.h"

namespace esaas::simulation {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

constexpr std::string_view kSecurityPath = "/_security/";
constexpr std::array kRoles{std::pair{model::USER_ROLE_READER, "esaas_reader"},
                            std::pair{model::USER_ROLE_WRITER, "esaas_writer"},
                            std::pair{model::USER_ROLE_ADMIN, "esaas_admin"}};

}  // namespace

Security::Security(const Installation& installation, test::Prng prng) : Feature(installation, prng) {
  installation.around.certificate_lifetime = prng_.between(minutes{3}, minutes{9});
  installation.elasticsearch.add_routes(
      [this](const ElectedCluster& cluster, const HttpRequest& request) { return answer(cluster, request); });
}

void Security::shape(Appetite& appetite) const {
  appetite.clusters_max = 2;
  appetite.pause_max = seconds{60};
  appetite.says_where = false;
  appetite.has_security = true;
}

void Security::begin() {
  repeat(seconds{5}, seconds{60}, [this] { act(); });
  repeat(minutes{3}, minutes{15}, [this] {
    const Duration lifetime = *installation_.around.certificate_lifetime;
    const Duration away = prng_.between(lifetime / 3, lifetime);
    happen("controller_away for " + to_text(away));
    installation_.process.crash("away", away);
  });
}

/// With short certificates the log would never be quiet.
void Security::end() {
  installation_.around.certificate_lifetime = reconcile::Settings().certificate_lifetime;
  installation_.process.crash("another lifetime of certificates", seconds{1});
}

void Security::act() {
  const state::Cluster* cluster = some_cluster();
  if (cluster == nullptr || cluster->spec().version() != kSecuredVersion) return;
  model::Request request;
  const std::string user = "app-" + std::to_string(prng_.below(3));
  if (!cluster->spec().security() || prng_.chance(1, 10)) {
    request.mutable_security()->set_enabled(!cluster->spec().security());
    request.mutable_security()->set_confirm(cluster->name());
  } else if (prng_.chance(1, 3)) {
    request.mutable_restart()->set_authority(state::next_authority_step(*cluster));
  } else if (state::find_user(*cluster, user) != nullptr && prng_.chance(1, 2)) {
    request.mutable_remove_user()->set_name(user);
  } else {
    request.mutable_set_user()->set_name(user);
    request.mutable_set_user()->set_role(kRoles[prng_.below(kRoles.size())].first);
    request.mutable_set_user()->set_secret_id(state::user_secrets_prefix(*cluster) + user);
    request.mutable_set_user()->set_secret_version(++passwords_made_);
  }
  installation_.workload.ask(cluster->name(), std::move(request));
}

std::optional<HttpAnswer> Security::answer(const ElectedCluster& cluster, const HttpRequest& request) {
  if (!request.target.starts_with(kSecurityPath)) return std::nullopt;
  const auto master = installation_.elasticsearch.processes().find(cluster.members().at(cluster.master()).start_id);
  if (!cluster.can_publish() || master == installation_.elasticsearch.processes().end()) return HttpAnswer{503, "{}"};
  if (master->second.launch.authority.empty()) return HttpAnswer{400, R"({"error":"no handler found"})"};
  Subjects& subjects = subjects_[cluster.metadata().uuid];
  const std::string subject(request.target.substr(kSecurityPath.size()));
  if (request.method == "DELETE")
    return subjects.erase(subject) == 0 ? HttpAnswer{404, R"({"found":false})"} : HttpAnswer{200, R"({"found":true})"};
  subjects[subject] = request.body;
  return HttpAnswer{200, R"({"created":true})"};
}

bool Security::is_settled() const {
  const std::int64_t tomorrow_us = to_us(clock_.now() + std::chrono::days{1});
  return std::ranges::all_of(fleet().clusters, [&](const auto& entry) {
    return std::ranges::none_of(entry.second.nodes(), [&](const state::Node& node) {
      const model::LaunchInputs& inputs = node.task().inputs();
      return state::may_run(node) && inputs.has_renew_at_us() && inputs.renew_at_us() < tomorrow_us;
    });
  });
}

void Security::check_at_rest() {
  for (const auto& [id, process] : installation_.elasticsearch.processes()) {
    const state::Cluster* cluster = fleet().find_cluster(process.launch.cluster);
    if (cluster == nullptr) continue;
    if (process.launch.expires_at <= clock_.now()) journal_.violate("task " + id + " keeps an expired certificate");
    const std::string wanted = cluster->spec().security() ? state::keys_of(*cluster) : "";
    // A step that was cancelled leaves nodes one behind.
    if (runs_at_rest(*cluster) && !trust_each_other(process.launch.authority, wanted))
      journal_.violate(fmt::format("task {} trusts \"{}\", and not \"{}\"", id, process.launch.authority, wanted));
  }
  for (const auto& [name, cluster] : fleet().clusters) {
    const ElectedCluster* led = installation_.elasticsearch.led_cluster(name);
    if (led != nullptr && cluster.spec().security() && runs_at_rest(cluster))
      check_users(cluster, subjects_[led->metadata().uuid]);
  }
}

/// The engine has the users that the log lists, with their roles, and those of the companions that run. It has no
/// others.
void Security::check_users(const state::Cluster& cluster, Subjects subjects) {
  ++counts_["secured_at_rest"];
  const std::string engine = "the engine of " + cluster.name();
  for (const model::ClusterUser& user : cluster.users().items()) {
    const std::string_view role = std::ranges::find(kRoles, user.role(), [](auto one) { return one.first; })->second;
    const auto found = subjects.extract("user/" + user.name());
    if (!found || !found.mapped().contains(role))
      journal_.violate(fmt::format("{} lacks user {} with the role {}", engine, user.name(), role));
  }
  std::set<std::string> granted;
  for (const state::Node& node : cluster.nodes()) {
    const std::string& user = node.task().inputs().upstream().user();
    if (!user.empty()) granted.insert({"user/" + user, "role/" + user});
  }
  for (const std::string& subject : granted) {
    if (subjects.erase(subject) == 0) journal_.violate(fmt::format("{} lacks {} of a companion", engine, subject));
  }
  for (const auto& [subject, body] : subjects)
    journal_.violate(fmt::format("{} has {}, which the log does not list", engine, subject));
}

}  // namespace esaas::simulation
