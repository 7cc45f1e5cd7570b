#include "reconcilers/plan/requests/repository_writers.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/repositories.h"
#include "core/events/event.pb.h"
#include "core/model/health.h"

namespace esaas::reconcile {
command::RepositoryRoots roots_of(const View& view) {
  return {
      .by_version = view.settings().catalogue.repository_roots(),
      .own_folder = view.input().fleet == nullptr ? "" : command::own_repositories_folder(view.input().fleet->head)};
}

std::optional<event::Event> repositories_found(const state::Cluster& cluster, const Observation& observation) {
  if (!model::is_known(observation.health)) return std::nullopt;
  const auto is_known = [](const model::Repository& known, const model::Repository& seen) {
    return known.name() == seen.name() && known.type() == seen.type() && known.location() == seen.location() &&
           known.read_only() == seen.read_only() && known.client() == seen.client();
  };
  if (std::ranges::equal(cluster.repositories(), observation.repository_infos, is_known)) return std::nullopt;
  event::Event event;
  for (const model::Repository& one : observation.repository_infos) {
    *event.mutable_repositories_found()->add_repositories() = one;
  }
  event.mutable_repositories_found();  // there are none any more
  return event;
}

std::optional<Refusal> has_other_writer(const View& view, const std::string& repository) {
  const auto& known = view.cluster().repositories();
  const auto found = std::ranges::find(known, repository, &model::Repository::name);
  if (view.input().fleet == nullptr || found == known.end()) return std::nullopt;
  const state::Cluster* writer =
      command::other_writer(command::clusters_of(*view.input().fleet), view.cluster(), *found, roots_of(view));
  if (writer == nullptr) return std::nullopt;
  return Refusal{fmt::format("Repository {} is read-only for this cluster: {} writes to {}.", repository,
                             command::name_of_writer(*writer, view.cluster()), found->location()),
                 {}};
}

Registration registration_of(const View& view, const state::Operation& operation) {
  const model::RegisterRepository& wanted = operation.request().register_repository();
  const command::RepositoryRoots roots = roots_of(view);
  Registration registration{command::wanted_location(view.cluster(), wanted, roots), wanted.read_only(), {}};
  const state::Cluster* writer = view.input().fleet == nullptr
                                     ? nullptr
                                     : command::other_writer(*view.input().fleet, view.cluster(), operation, roots);
  if (writer != nullptr) {
    registration.read_only = true;
    registration.why_read_only =
        fmt::format("{} writes to {}", command::name_of_writer(*writer, view.cluster()), registration.location);
  } else {
    registration.why_read_only = wanted.read_only() ? "as requested" : "another cluster wrote there until now";
  }
  return registration;
}

}  // namespace esaas::reconcile
