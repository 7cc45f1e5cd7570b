#pragma once
// The name of Event without its definition, for headers. event.pb.h changes with every new event or field, so only
// the sources that build or read an event include it.

#include "core/events/values.pb.h"

namespace esaas::event {

class Event;

}  // namespace esaas::event
