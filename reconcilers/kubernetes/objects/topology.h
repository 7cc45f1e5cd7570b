#pragma once
// Which machines meet a node affinity, and what follows from that for a volume. Pure.

#include <boost/json/array.hpp>

#include "reconcilers/kubernetes/objects/store.h"

namespace esaas::kubernetes {

/// `requirements` are the matchExpressions of a term. Gt and Lt are never met.
bool meets_all(const boost::json::array& requirements, const Labels& labels);

/// The volume is a part of the machine that its node is on, and ends with it.
bool is_part_of(const Volume& volume, std::string_view machine);

/// Other machines than that one can attach it. Drivers have topology keys of their own, so unless it names only zones
/// and regions, that takes a second machine with its labels.
bool can_follow(const Volume& volume, std::string_view machine, const Store<Machine>& machines);

bool can_attach(const Volume& volume, const Machine& machine);

}  // namespace esaas::kubernetes
