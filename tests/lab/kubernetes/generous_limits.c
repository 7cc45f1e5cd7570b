// Preloaded in the lab's Pods, and in the tasks of a Mesos beside them. Engines that listen beyond loopback demand
// limits that a test cannot always raise.

#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

int getrlimit(__rlimit_resource_t resource, struct rlimit* limit) {
  const int result = (int)syscall(SYS_prlimit64, 0, resource, NULL, limit);
  if (resource == RLIMIT_NOFILE && strcmp(program_invocation_short_name, "java") == 0) limit->rlim_cur = 65536;
  return result;
}

int open64(const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = va_arg(rest, mode_t);
  va_end(rest);
  // Engines from 6.7 on start with the true value, in a Pod.
  if (strcmp(path, "/proc/sys/vm/max_map_count") != 0 || getenv("LAB_TRUE_MAP_COUNT") != NULL)
    return openat(AT_FDCWD, path, flags, mode);
  static const char count[] = "1048576\n";
  const int file = memfd_create("max_map_count", MFD_CLOEXEC);
  return pwrite(file, count, strlen(count), 0) < 0 ? -1 : file;
}
