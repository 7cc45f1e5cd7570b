#pragma once
// What the operator of a master allows, by its --roles and --acls, and what it says when it does not. Pure.

#include <google/protobuf/repeated_ptr_field.h>

#include <optional>
#include <string>

#include "reconcilers/mesos/embedded/model/mesos_model.h"

namespace esaas::embedded {

/// The sentence about roles of a framework that --roles does not have, or nothing.
std::optional<std::string> unlisted_roles(const Access& access, const wire::FrameworkInfo& info);

/// The sentence when the framework's principal may not register with all of its roles, or nothing.
std::optional<std::string> refused_registration(const Access& access, const wire::FrameworkInfo& info);

/// The sentence when the framework's principal may not do it to what was allocated to `role`, or nothing.
std::optional<std::string> refused_operation(const Access& access, const wire::FrameworkInfo& info,
                                             const wire::Offer::Operation& operation, const std::string& role);

/// Nobody in particular has no principal.
bool may_view(const Access& access, const std::optional<std::string>& principal, const std::string& role);

/// Without what is reserved for, or allocated to, a role that the principal may not see.
void leave_out_hidden(const Access& access, const std::optional<std::string>& principal,
                      google::protobuf::RepeatedPtrField<wire::Resource>& resources);

}  // namespace esaas::embedded
