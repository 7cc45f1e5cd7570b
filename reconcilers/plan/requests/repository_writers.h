#pragma once
// Which snapshot repositories a cluster writes to, as Elasticsearch lists them, and to which it must not because
// another cluster does (core/commands/repositories.h). Pure.

#include <optional>
#include <string>
#include <string_view>

#include "core/commands/decide.h"
#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

// The rule by which scheduled snapshots are held while another cluster writes to their repository.
/// Rule: Another cluster writes to the repository. Register a location of this cluster's own.
inline constexpr std::string_view kPolicyRepositoryHasOneWriter = "policy_repository_has_one_writer";

/// RepositoriesFound, when Elasticsearch lists others than the state knows.
std::optional<event::Event> repositories_found(const state::Cluster& cluster, const Observation& observation);

/// Why nothing may be written to the repository: the sentence names the cluster that writes there. Nothing: it may.
std::optional<Refusal> has_other_writer(const View& view, const std::string& repository);

/// How a RegisterRepository is carried out.
struct Registration {
  std::string location;
  bool read_only = false;
  std::string why_read_only;  ///< if it is, or was when Elasticsearch was asked
};
Registration registration_of(const View& view, const state::Operation& operation);

command::RepositoryRoots roots_of(const View& view);

}  // namespace esaas::reconcile
