#pragma once
// A confined task runs in user, mount, pid and IPC namespaces of its own. It can write its sandbox, its volume and its
// tenant's snapshot folder, and read the system's programs, what its agent fetched for it, and `Isolation::readable`.
// No other file or process exists for it. It shares the agent's network, where a firewall can tell
// its connections by its group. Pure.

#include <cstdint>
#include <string>

#include "core/state/isolation.h"
#include "reconcilers/plan/view.h"

namespace esaas::event {
class TaskLaunchIntended;
}

namespace esaas::reconcile {

bool confines(const View& view);

/// Mesos's own containerizer did not find the tenant's snapshot folder, which it cannot create for the task's user.
bool lacked_host_folder(const state::Task& task);

/// The command for /bin/sh in the sandbox that runs `command` confined. `snapshots` may be empty, and the group 0.
std::string confined_command(const std::string& command, const state::Isolation& isolation,
                             const std::string& snapshots, std::uint32_t network_group);

/// Confines a rendered launch if the installation does, and says so in its inputs. Its containerizer is chosen already.
/// A Pod needs nothing more.
void confine(const View& view, bool is_engine, event::TaskLaunchIntended& launch);

}  // namespace esaas::reconcile
