#pragma once
// The agents' own operator API (POST /AGENT/api/v1), as far as it is used: READ_FILE of what tasks wrote. Reads files,
// keeps nothing; any thread.

#include <filesystem>

#include "core/base/result.h"
#include "reconcilers/mesos/wire/agent.pb.h"

namespace esaas::embedded {

/// Answers as a real agent does whose tasks run in `work_dir` (runner/work_folders.h). A file is named by the virtual
/// path of an executor's latest run; an executor has its one task's id. kInvalidArgument: 400; kNotFound: 404;
/// kUnavailable: no such call here (501).
Result<mesos::wire::agent::Response> ask_agent(const std::filesystem::path& work_dir,
                                               const mesos::wire::agent::Call& call);

}  // namespace esaas::embedded
