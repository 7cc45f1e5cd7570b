#include "core/base/assert.h"

#include <cstdio>
#include <cstdlib>
#include <stdexcept>
#include <string>
#include <utility>

namespace esaas {

namespace {

thread_local bool assertions_throw = false;

}  // namespace

AssertionsThrow::AssertionsThrow() : before_(std::exchange(assertions_throw, true)) {}
AssertionsThrow::~AssertionsThrow() { assertions_throw = before_; }

void assertion_failed(std::string_view condition, std::string_view detail, const char* file, int line) {
  if (assertions_throw)
    throw std::logic_error("assertion failed: " + std::string(condition) + ": " + std::string(detail));
  std::fprintf(stderr, "assertion failed: %.*s: %.*s (%s:%d)\n", static_cast<int>(condition.size()), condition.data(),
               static_cast<int>(detail.size()), detail.data(), file, line);
  std::abort();
}

}  // namespace esaas
