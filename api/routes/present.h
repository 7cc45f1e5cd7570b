#pragma once
// How the domain's objects look over HTTP: the protobuf JSON (core/base/proto_json.h) without what is nobody's
// business, and with what makes it readable. Pure.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "core/state/state.pb.h"
#include "store/views/audit_view.h"
#include "store/views/trace_view.h"

namespace esaas::api {

/// All of a cluster.
boost::json::object present(const state::Cluster& cluster);
/// One line of the list: what people look at first.
boost::json::object present_summary(const state::Cluster& cluster);
/// Name, tenant, phase, version, health and the numbers of nodes.
boost::json::object present_briefly(const state::Cluster& cluster);
std::string_view phase_name(const state::Cluster& cluster);
std::string_view health_name(const state::Cluster& cluster);
/// A node, with the cluster's name.
boost::json::object present(const state::Node& node, const state::Cluster& cluster);
boost::json::object present(const state::Operation& operation);
/// With the requester's name.
boost::json::object present(const state::Operation& operation, const state::Fleet& head);
/// A hold; `brief` while it has lasted no longer than the waits that are part of all that is done.
boost::json::object present(const state::Hold& hold, const state::Cluster& cluster, Time now);
boost::json::array present_holds(const state::Cluster& cluster, Time now);
/// Without the hash.
boost::json::object present(const state::Token& token);
/// With the sessions that last at `now`.
boost::json::object present(const state::Person& person, Time now);
/// An event, with its kind; hashes of tokens are left out.
boost::json::object present(const event::Event& event);
/// One line of the audit; what does not apply is left out.
boost::json::object present(const store::AuditEntry& entry);
/// The trace as a tree: each event holds those that it caused.
boost::json::object present(store::Trace trace);

/// The path begins with a member of a cluster that only the controller needs, and no answer shows.
bool is_bookkeeping(std::string_view path);

}  // namespace esaas::api
