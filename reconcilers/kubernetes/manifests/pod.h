#pragma once
// The Pods of a place. All meet the restricted Pod Security Standard. Each launch is a Pod of its own. Pure.

#include "reconcilers/kubernetes/manifests/manifest.h"
#include "reconcilers/kubernetes/objects/objects.h"

namespace esaas::kubernetes {

struct PodSubject {
  const Owner& owner;
  const state::Node& node;
  const Meta& space;
  const boost::json::object& affinity;  ///< see affinity_of
};

/// It only sleeps: the scheduler finds the node a machine by it, binds its volume, and keeps its room until the launch.
boost::json::object placeholder_manifest(const PodSubject& subject);
/// The same for what a place grows by.
boost::json::object growth_manifest(const PodSubject& subject, const model::Resources& addition);

/// `snapshot_folder`: where the tenant's shared volume is mounted; empty: it is not.
boost::json::object task_manifest(const PodSubject& subject, const model::LaunchSpec& launch,
                                  const std::string& snapshot_folder, const std::string& snapshot_claim);

/// All that the task is started with, its keys too. It is deleted with `holder`, if that is not null.
boost::json::object secret_manifest(const Owner& owner, const state::Node& node, const model::LaunchSpec& launch,
                                    Kind holder_kind, const Meta* holder);

/// The grace period with which the controller stops the node's Pod. Empty: the Pod's own.
std::optional<Duration> grace_for_stop(const state::Cluster& cluster, const state::Node& node);

/// Of what decides where a Pod with this purpose may run.
std::string digest_of(const Owner& owner, const state::Node& node, const boost::json::object& affinity,
                      std::string_view purpose);

}  // namespace esaas::kubernetes
