#pragma once
// How a master names what somebody may not touch. Pure.

#include <string>

#include "reconcilers/mesos/wire/types.pb.h"

namespace esaas::embedded {

/// {"value":"es","resource":{"name":"cpus","type":"SCALAR","scalar":{"value":2.0},...}}: `value` is the role or the
/// principal that decides.
std::string object_text(const std::string& value, const esaas::mesos::wire::Resource& resource);

}  // namespace esaas::embedded
