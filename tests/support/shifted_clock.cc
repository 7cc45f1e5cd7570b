// A library to be preloaded: the wall clock of a program, and of what it starts, is so many microseconds ahead of the
// machine's as the eight bytes of the file SHIFTED_CLOCK say. They may change at any time. Clocks that nobody can set
// stay, unless the file has eight more bytes: so many microseconds the machine has slept.

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

namespace {

constexpr std::int64_t kSecondUs = 1'000'000;

const volatile std::int64_t* shift() {
  static const volatile std::int64_t* const shared = [] {
    static const std::int64_t none[2] = {};
    const char* name = std::getenv("SHIFTED_CLOCK");
    const int file = name == nullptr ? -1 : ::open(name, O_RDONLY | O_CLOEXEC);
    if (file < 0) return &none[0];
    // Beyond the end of a short file, its page reads as zero.
    void* mapped = ::mmap(nullptr, sizeof(none), PROT_READ, MAP_SHARED, file, 0);
    ::close(file);
    return mapped == MAP_FAILED ? &none[0] : static_cast<const std::int64_t*>(mapped);
  }();
  return shared;
}

}  // namespace

extern "C" {

int clock_gettime(clockid_t clock, timespec* time) {
  const int result = static_cast<int>(::syscall(SYS_clock_gettime, clock, time));
  const bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  if (result != 0 || (!is_wall && clock != CLOCK_BOOTTIME)) return result;
  const std::int64_t us = time->tv_nsec / 1'000 + shift()[is_wall ? 0 : 1];
  const std::int64_t seconds = us >= 0 ? us / kSecondUs : -((kSecondUs - 1 - us) / kSecondUs);
  time->tv_nsec = (us - seconds * kSecondUs) * 1'000 + time->tv_nsec % 1'000;
  time->tv_sec += seconds;
  return 0;
}

int gettimeofday(timeval* time, void* /*zone*/) {
  timespec now{};
  const int result = clock_gettime(CLOCK_REALTIME, &now);
  time->tv_sec = now.tv_sec;
  time->tv_usec = now.tv_nsec / 1'000;
  return result;
}

time_t time(time_t* out) {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  if (out != nullptr) *out = now.tv_sec;
  return now.tv_sec;
}
}
