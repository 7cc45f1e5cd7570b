// The options that make the sanitized build quick must not make it blind.

#include <gtest/gtest.h>

#include <array>
#include <limits>
#include <memory>

#ifdef ESAAS_POINTER_CHECKS_TRAP
#include <sanitizer/lsan_interface.h>

namespace esaas::test {
namespace {

int value_at(const int* address) { return *address; }

TEST(SanitizersDeathTest, FindFreedMemory) {
  auto owner = std::make_unique<int>(1);
  const int* freed = owner.get();
  owner.reset();
  EXPECT_DEATH(value_at(freed), "heap-use-after-free");
}

TEST(SanitizersDeathTest, FindAVariableAfterItsScope) {
  const int* ended = nullptr;
  {
    int local = 1;
    ended = &local;
  }
  EXPECT_DEATH(value_at(ended), "stack-use-after-scope");
}

TEST(SanitizersDeathTest, FindAMisalignedPointerAndShowTheStack) {
  alignas(int) const std::array<char, 2 * sizeof(int)> bytes{};
  EXPECT_DEATH(value_at(reinterpret_cast<const int*>(&bytes[1])), "AddressSanitizer: ILL.*#0 ");
}

TEST(SanitizersDeathTest, FindALeak) {
  const auto leak = [] {
    // A register may still point to the last few.
    for (int i = 0; i < 100; ++i) value_at(std::make_unique<int>(i).release());
    __lsan_do_leak_check();
  };
  EXPECT_DEATH(leak(), "detected memory leaks");
}

TEST(SanitizersDeathTest, FindAnOverflow) {
  volatile int largest = std::numeric_limits<int>::max();
  EXPECT_DEATH(largest = largest + 1, "signed integer overflow");
}

}  // namespace
}  // namespace esaas::test
#endif
