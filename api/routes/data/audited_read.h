#pragma once
// The entry that the audit gets before documents are read (law 2).

#include "api/routes/call.h"

namespace esaas::api {

boost::asio::awaitable<Result<void>> audit_read(const Call& call, const state::Cluster& cluster,
                                                command::NoteDocumentsRead read);

}  // namespace esaas::api
