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

/// What the node binds. On a scheduled platform its address is a Service's, which leads to whichever it has.
inline std::string bound_address_of(const Place& place) { return is_scheduled(place) ? "0.0.0.0" : address_of(place); }

}  // namespace esaas::model
