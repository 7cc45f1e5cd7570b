#pragma once
// What the target really has after a pass, beside the source: mappings, settings, aliases, indices that are left out,
// cluster settings, and the meaning of each field (probes.h).

#include <map>
#include <string>

#include "reconcilers/engines/copy/translation.h"
#include "reconcilers/runtime/copy/copier.h"
#include "reconcilers/runtime/copy/inventory.h"

namespace esaas::copy {

/// What the probes found, by the digest of an index's mappings and analysis on both sides.
using Probed = std::map<std::string, Notes>;

struct Stock {
  const Side& side;
  const Inventory& inventory;
};

Result<Parity> find_parity(const Stock& source, const Stock& target, const Pairs& pairs, Probed& probed);

}  // namespace esaas::copy
