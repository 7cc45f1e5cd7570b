#pragma once
// What an intent for a platform names. Pure; what is returned is borrowed of the event.

#include <string>
#include <string_view>

#include "core/events/fwd.h"

namespace esaas::loop {

/// Null: its kind uses no offer.
const std::string* offer_id_of(const event::Event& intent);

/// Empty: it is no intent about a node's place or task.
std::string_view node_of_intent(const event::Event& intent);

}  // namespace esaas::loop
