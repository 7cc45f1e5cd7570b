#pragma once
// A node's task and its Pod. The Pod is called after the place, so the API server itself allows only one at a time.

#include "reconcilers/kubernetes/platform/subject.h"
#include "reconcilers/kubernetes/platform/tenants.h"

namespace esaas::kubernetes {

/// What has become of the task, if the log does not say it yet.
void add_task_news(Round& round, const Subject& subject, Events& events);

/// Launches the task if that is due, and removes a Pod that is not its own. Returns the obstacle.
std::string tend_task(Round& round, const Subject& subject, const Ground& ground);

/// The effect of a TaskKillIntended.
void kill_task(Round& round, const std::string& task_id, bool is_repeated);

/// A task that nothing else is in the way of can start on the node's place, or that place can be released.
bool is_usable(const Cache& cache, const loop::Failures& failures, const Subject& subject);

/// What Kubernetes says of a pending Pod may show that it can never start.
void note_remark(Round& round, const Pod& pod, std::string_view remark);

}  // namespace esaas::kubernetes
