#pragma once
// Node files: a cluster's declared files and its keystore, which its nodes get when they start and fetch while they run
// (decision 0054). Pure.

#include <optional>
#include <string>
#include <string_view>

#include "core/state/state.pb.h"

namespace esaas::event {
class Event;
class KeystoreChanged;
}  // namespace esaas::event

namespace esaas::state {

// The name of the policy run in which the nodes reload them, and of its holds. Its subject is the `files_seq`.
/// Rule: Nodes have not fetched changed files or keystore values. If that lasts, read their logs, or restart them.
inline constexpr std::string_view kPolicyNodeFiles = "policy_node_files";
/// Purposes of requests.
inline constexpr std::string_view kOfferNodeFiles = "policy_node_files_offer";
inline constexpr std::string_view kReloadNodeFiles = "policy_node_files_reload";
inline constexpr std::string_view kTidyNodeFiles = "policy_node_files_tidy";
/// The engine's user and role by which nodes fetch them.
inline constexpr char kFilesUser[] = "esaas-companion-files";

bool has_node_files(const model::ClusterSpec& spec);
bool has_same_keys(const model::Keystore& one, const model::Keystore& other);
/// Whether a node that was started so can get the cluster's present files without a restart.
bool can_fetch_files(const model::ClusterSpec& spec, const model::LaunchInputs& inputs);
/// Nothing: the nodes have not reloaded the present ones yet. Empty: they have. Otherwise why that failed.
std::optional<std::string> outcome_of_reload(const Cluster& cluster);
std::string keystore_id(const Cluster& cluster);

void apply(Cluster& cluster, const event::KeystoreChanged& payload, const event::Event& event);

}  // namespace esaas::state
