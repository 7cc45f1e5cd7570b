#pragma once
// Restore drills: this restores the newest snapshot of each cluster whose schedule asks for that into a twin, counts
// what came back, and deletes the twin. It remembers nothing, so another controller goes on where it stopped. A thread
// of its own, because it waits for the controller's answers.

#include <functional>
#include <stop_token>
#include <thread>

#include "reconcilers/loop/front.h"
#include "store/log/event_log.h"

namespace esaas::jobs {

/// One look at every cluster. Blocks until each question is answered, or `stop` is requested.
void keep_drills(loop::Front& front, const store::EventLog& log, Time now, const std::stop_token& stop);

/// Begins at once. `front` and `log` outlive the thread, on which `now` is called.
std::jthread start_drills(loop::Front& front, const store::EventLog& log, std::function<Time()> now);

}  // namespace esaas::jobs
