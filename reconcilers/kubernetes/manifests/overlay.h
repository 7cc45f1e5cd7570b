#pragma once
// The administrator's additions to our manifests. An overlay has the parts pod, container, claim, service and
// namespace, and below `tenants` the same for single tenants. Objects are merged, lists are appended, and null removes
// a member. Pure.

#include <boost/json/object.hpp>

#include "core/base/result.h"
#include "reconcilers/kubernetes/manifests/manifest.h"

namespace esaas::kubernetes {

/// Refuses unknown parts, and members that the controller relies on.
Result<void> check_overlay(const boost::json::value& overlay);

/// One part: the platform's, with the tenant's on top of it.
boost::json::object overlay_part(const Options& options, std::string_view tenant, std::string_view part);

/// Precondition: it is a Pod, a claim, a Service or a namespace.
boost::json::object with_overlay(const Owner& owner, Kind kind, boost::json::object manifest);

/// A merge patch that gives an existing object the overlay's labels and annotations. Empty: it has them.
boost::json::object overlay_patch(const Owner& owner, Kind kind, const std::string& present_digest);

}  // namespace esaas::kubernetes
