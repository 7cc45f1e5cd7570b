#pragma once
// Where a node is reached. Pure.

#include <string>

#include "core/model/model.pb.h"
#include "core/model/platforms.h"

namespace esaas::model {

/// What others connect to: places of older logs have only their agent's host name.
inline const std::string& address_of(const Place& place) {
  return place.address().empty() ? place.hostname() : place.address();
}

/// What the node binds. An isolated task does not have the address that is routed to it.
inline std::string bound_address_of(const Place& place) {
  return platform_kind(place).isolates_tasks ? "0.0.0.0" : address_of(place);
}

}  // namespace esaas::model
