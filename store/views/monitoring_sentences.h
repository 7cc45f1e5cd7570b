#pragma once
// The sentences (sentence.h) of alerts, lost messages and autoscaling. Pure.

#include <string>

#include "core/events/event.pb.h"

namespace esaas::store {

std::string say(const event::AlertFired& e);
std::string say(const event::AlertResolved& e);
std::string say(const event::AlertSilenced& e);
std::string say(const event::SilenceEnded& e);
std::string say(const event::MessagesLost& e);
std::string say(const event::AutoscalingSet& e);
std::string say(const event::ScalingDecided& e);

}  // namespace esaas::store
