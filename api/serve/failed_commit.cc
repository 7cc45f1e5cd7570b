#include "api/serve/failed_commit.h"

#include <cstdlib>

#include "api/serve/begin_anew.h"
#include "reconcilers/runtime/logging/log.h"
#include "store/log/free_space.h"

namespace esaas::api {
namespace {

constexpr int kCommitFailed = 70;  // EX_SOFTWARE
constexpr const char* kMark = "ESAAS_FOUND_DISK_FULL";

}  // namespace

void end_after_failed_commit(const Error& error) {
  if (store::is_disk_full(error)) {
    log::error("beginning_anew", {{"why", error.detail}});
    begin_anew(kMark, "1");
  }
  log::error("ending", {{"why", error.detail}});
  std::_Exit(kCommitFailed);
}

bool takes_over_from_full_disk() { return take_mark(kMark).has_value(); }

}  // namespace esaas::api
