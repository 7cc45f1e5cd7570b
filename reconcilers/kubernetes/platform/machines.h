#pragma once
// What the machines have free.

#include <functional>
#include <map>
#include <memory>

#include "reconcilers/kubernetes/platform/round.h"
#include "reconcilers/plan/offers/stock.h"

namespace esaas::kubernetes {

/// By machine: what Pods that are not ours have requested.
using OthersUse = std::map<std::string, reconcile::Quantities, std::less<>>;

/// Those Pods are not watched: they are listed when a person asks for a preview.
void list_others_use(Link& link, const std::string& installation, std::function<void(Result<OthersUse>, Time)> answer);

std::shared_ptr<const reconcile::Stock> stock_of(const Options& options, const Cache& cache, const OthersUse& others,
                                                 Time asked_at);

}  // namespace esaas::kubernetes
