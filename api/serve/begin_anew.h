#pragma once
// The same program takes the place of this process, with the same arguments: nothing in memory goes on.

#include <optional>
#include <string>

namespace esaas::api {

/// Leaves a mark for the successor. Returns only when that is impossible. Any thread.
void begin_anew(const std::string& mark, const std::string& value);

/// What the predecessor left. Answers once: call it before other threads run.
std::optional<std::string> take_mark(const char* mark);

}  // namespace esaas::api
