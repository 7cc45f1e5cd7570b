#pragma once
// A node of a secured OpenSearch is a member before it has loaded its users, and answers them with 503 until then. It
// counts as joined all the same, since it votes and takes shards. Pure.

#include <optional>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// The fresh observation shows such a node.
bool awaits_logins(const View& view);

/// It is another one than `node`, which may be the last that serves users.
std::optional<Refusal> refuse_before_logins(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
