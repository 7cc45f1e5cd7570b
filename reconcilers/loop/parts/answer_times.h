#pragma once
// AnswerTimes: how long a cluster's last polls took.

#include <algorithm>
#include <array>
#include <chrono>

#include "core/base/time.h"

namespace esaas::loop {

class AnswerTimes {
 public:
  void add(Duration took) { last_ = {took, last_[0], last_[1]}; }

  /// The shortest, in whole seconds: one answer that was stuck on its way must not make old evidence look normal.
  [[nodiscard]] Duration usual() const { return std::chrono::floor<std::chrono::seconds>(std::ranges::min(last_)); }

 private:
  std::array<Duration, 3> last_{};
};

}  // namespace esaas::loop
