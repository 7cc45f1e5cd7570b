#include "store/os/worker.h"

#include <gtest/gtest.h>
#include <pthread.h>

#include <array>
#include <atomic>
#include <filesystem>
#include <fstream>
#include <latch>

namespace esaas::store {
namespace {

int threads_named(const std::string& name) {
  int count = 0;
  for (const auto& task : std::filesystem::directory_iterator("/proc/self/task")) {
    std::string its;
    std::ifstream(task.path() / "comm") >> its;
    if (its == name) ++count;
  }
  return count;
}

TEST(Worker, HasItsNameAndEndsItsRestWhenItIsDestroyed) {
  std::array<char, 16> name{};
  bool goes_on = true;
  {
    const std::jthread thread = start_thread("fifteen-bytes-x", [&](const std::stop_token& stop) {
      ::pthread_getname_np(::pthread_self(), name.data(), name.size());
      goes_on = rest(stop, std::chrono::hours{1});
    });
  }
  EXPECT_STREQ(name.data(), "fifteen-bytes-x");
  EXPECT_FALSE(goes_on);
}

TEST(WorkPool, StartsAThreadOnlyWhenWorkWouldWait) {
  WorkPool pool("on-demand", 3);
  EXPECT_EQ(threads_named("on-demand"), 0);
  std::latch begun(2);
  std::latch may_end(1);
  for (int i = 0; i < 2; ++i) {
    pool.post([&] {
      begun.count_down();
      may_end.wait();
    });
  }
  begun.wait();
  EXPECT_EQ(threads_named("on-demand"), 2);
  may_end.count_down();
  pool.finish();
}

TEST(WorkPool, FinishesWhatItsWorkPostsAndTakesNothingAfterwards) {
  WorkPool pool("test", 2);
  std::atomic<int> done = 0;
  for (int i = 0; i < 100; ++i) pool.post([&] { pool.post([&] { ++done; }); });
  pool.finish();
  EXPECT_EQ(done, 100);
  EXPECT_THROW(pool.queue([] {}).get(), std::future_error);
}

}  // namespace
}  // namespace esaas::store
