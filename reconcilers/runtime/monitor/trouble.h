#pragma once
// Trouble: writes a lasting failure to the program's log once, and again only after it had ended. Thread-compatible.

#include <string_view>
#include <utility>

#include "core/base/result.h"
#include "reconcilers/runtime/logging/log.h"

namespace esaas::monitor {

class Trouble {
 public:
  explicit Trouble(std::string_view name) : name_(name) {}

  template <typename T>
  void note(const Result<T>& outcome) {
    if (!std::exchange(lasts_, !outcome) && lasts_) log::warning(name_, {{"why", outcome.error().detail}});
  }

 private:
  std::string_view name_;
  bool lasts_ = false;
};

}  // namespace esaas::monitor
