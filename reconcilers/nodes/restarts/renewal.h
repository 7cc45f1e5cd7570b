#pragma once
// Certificates are renewed by a rolling restart: each launch gets a new one. Proxies get theirs with each list of
// servers, which that restart changes. It waits for a maintenance window, unless they are about to expire.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// For a certificate that is issued now.
Time renewal_due(const View& view);

void reconcile_renewal(const View& view, Draft& draft);

}  // namespace esaas::reconcile
