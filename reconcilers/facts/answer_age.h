#pragma once
// Whether the cluster's newest answer is recent enough to stop a node on. An old or a slow answer says nothing of a
// machine that was lost meanwhile. Some clusters are always slow, so a bound on the age grows while a stop is overdue.

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// An idle cluster is asked seldom, so its last answer may lack an index that was created just before the request.
bool is_from_before_request(const View& view);

/// Before the proxies are told that a data node leaves. Needs an answer.
bool is_recent_after_settings(const View& view, const state::Node& node);

/// After the wait for the node's requests, which the proxies or the clock end and not an answer. Needs an answer.
bool is_recent_after_proxies(const View& view, const state::Node& node);

/// Of a node that leaves with replicas: the answer may have been asked for in time and come late. `waited` is how long
/// a newer one has been waited for. Needs an answer.
bool is_recent_for_replicas(const View& view, const state::Node& node, Duration waited);

/// For a kill that was lost and has been due again since `due`. True without an answer: the stop rules judge silence.
bool is_recent_for_repeat(const View& view, const state::Node& node, Time due);

}  // namespace esaas::reconcile
