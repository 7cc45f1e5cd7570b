#pragma once
// A place that grows while its task runs. A second placeholder keeps the processors and memory that it lacks on its
// machine, and then its claim is expanded. If either is refused or takes too long, the node is replaced instead.

#include "reconcilers/kubernetes/platform/subject.h"
#include "reconcilers/kubernetes/platform/tenants.h"

namespace esaas::kubernetes {

/// Adds the outcome of the growth's step, or goes on with it. Returns the obstacle.
std::string tend_growth(Round& round, const Subject& subject, const Ground& ground, Events& events);

}  // namespace esaas::kubernetes
