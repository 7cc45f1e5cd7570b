#pragma once
// A node's place: a Service, a claim, and a machine. It is confirmed when the scheduler has placed a placeholder Pod
// and the volume is retained, which is what a reservation is on Mesos.

#include "reconcilers/kubernetes/platform/subject.h"
#include "reconcilers/kubernetes/platform/tenants.h"

namespace esaas::kubernetes {

/// What has become of the place, if the log does not say it yet.
void add_place_news(Round& round, const Subject& subject, Events& events);

/// Creates what the place lacks, or destroys one that is released. Returns the obstacle.
std::string tend_place(Round& round, const Subject& subject, const Ground& ground);

reconcile::LedgerLine ledger_line_of(Round& round, const Subject& subject);

/// Whether `pod`, which is `node`'s, waits for a machine on terms that have changed. A Pod's affinity and size are
/// fixed, so it has to be created again.
bool is_outdated(const Round& round, const Subject& subject, const state::Node& node, const Pod& pod);

}  // namespace esaas::kubernetes
