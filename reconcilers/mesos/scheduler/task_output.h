#pragma once
// Apache Mesos lets a task's stdout and stderr grow until the disk is full, so each task trims its own.

#include <string_view>

namespace esaas::mesos {

/// Goes before a task's command. While the task lives, a file that takes over 128 MiB keeps its last 64 MiB. Where the
/// file system has no holes it is emptied, which works because the agent opens it for appending.
///
/// The loop is outside the task's confinement. It opens the files first and never uses their names again, or the task
/// could put a link to another tenant's file there. It is detached, so that a `wait` in the command does not wait for
/// it.
inline constexpr std::string_view kTrimOutput = R"sh(( (while sleep 30 && kill -0 $$; do
  for file in /proc/self/fd/8 /proc/self/fd/9; do
    set -- $(stat -L -c '%b %s' $file)
    if [ "$1" -gt 262144 ]; then fallocate -p -l $(($2 - 67108864)) $file || truncate -s 0 $file; fi
  done
done) & ) >/dev/null 2>&1 8>>"$MESOS_SANDBOX/stdout" 9>>"$MESOS_SANDBOX/stderr"
)sh";

}  // namespace esaas::mesos
