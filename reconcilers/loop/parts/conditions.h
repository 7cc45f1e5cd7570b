#pragma once
// Conditions: what holds now for every part of the controller. A plain value on the controller's thread.

#include <string>

#include "core/base/time.h"

namespace esaas::loop {

struct Conditions {
  bool writable = true;        ///< the disk has room; else commands are refused, and nothing is signed
  std::string stopped_reason;  ///< the platform has ended this installation, or another has its place: nothing may act
  std::string incarnation = {};  ///< of this life and this installation: part of each id that the platform is given
  Time started_at = {};
};

}  // namespace esaas::loop
