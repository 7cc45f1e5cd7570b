#pragma once
// When the controller cannot reach a secured cluster for a reason that it knows itself. Pure.

#include <optional>
#include <string_view>

#include "reconcilers/plan/draft.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// When the first certificate of a running node expires; nothing without one.
std::optional<Time> first_expiry(const View& view);
bool has_expired_certificate(const View& view);
/// One expires within two weeks, or a sixth of its lifetime if that is less: its renewal waits for no calendar.
bool has_expiring_certificate(const View& view);

/// A node runs without security, so the engine's API for users may not be there.
bool has_plain_node(const View& view);

/// Nodes were given certificates of an authority that the secret store no longer has.
bool has_lost_keys(const View& view);
/// Nothing unless the keys are lost.
std::optional<Refusal> refuse_lost_keys(const View& view);
/// The active operation starts all nodes anew, so they can trust a new authority.
bool may_replace_keys(const View& view);

}  // namespace esaas::reconcile
