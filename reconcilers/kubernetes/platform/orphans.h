#pragma once
// Our objects that are no node's: kept volumes, and what is left of places that were given up. Their fate follows the
// same rules as on Mesos (volumes/orphans.h). What this log did not make is only shown.

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

/// Adds their ledger lines to the round. The events are complete but for their place in the log.
Events tend_orphans(Round& round);

}  // namespace esaas::kubernetes
