#pragma once
// The audit as an auditor takes it away: CSV, a line for each entry, with names, the moments of one time zone, and what
// was changed from what to what. Read from the log page by page while it is sent.

#include <memory>

#include "api/http/response.h"
#include "api/routes/call.h"
#include "core/base/time_zone.h"
#include "store/views/audit_view.h"

namespace esaas::api {

/// All entries of the query from its cursor on, whatever its limit.
std::unique_ptr<http::BodyStream> make_audit_stream(const Call& call, store::AuditQuery query, TimeZone zone);

}  // namespace esaas::api
