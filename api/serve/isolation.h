#pragma once
// The isolation that is in force: the table [isolation], and what follows from the rest of the configuration.

#include "api/config/config.h"

namespace esaas::api {

/// The catalogue's programs are readable; the controller's folders and the roots of the snapshots are hidden. On the
/// embedded Mesos of a machine that cannot confine, only `confine = true` makes tasks fail for that; to find out, the
/// first call runs bubblewrap once.
state::Isolation isolation_of(const config::Config& config);

}  // namespace esaas::api
