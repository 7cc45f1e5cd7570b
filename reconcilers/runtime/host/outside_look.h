#pragma once
// Reads a cluster outside ESaaS for a proposal to adopt it. It sends only GET requests. The client's thread.

#include <functional>

#include "reconcilers/fleet/preview/adoption.h"
#include "reconcilers/runtime/clients/elasticsearch.h"

namespace esaas::loop {

/// `answer` is called once. The client outlives the requests.
void look_outside(es::Client& client, const model::RemoteCluster& remote, Duration timeout,
                  std::function<void(Result<reconcile::OutsideAnswers>)> answer);

}  // namespace esaas::loop
