#include "api/serve/stuck_thread.h"

#include <cstdlib>
#include <mutex>
#include <sstream>

#include "api/serve/begin_anew.h"
#include "reconcilers/runtime/logging/log.h"

namespace esaas::api {
namespace {

constexpr int kThreadStuck = 70;  // EX_SOFTWARE
constexpr const char* kHungMark = "ESAAS_HUNG_CLUSTERS";

struct HungClusters {
  std::mutex mutex;
  std::set<std::string> names;
};

HungClusters& hung() {
  static HungClusters clusters;
  return clusters;
}

}  // namespace

void recall_hung_clusters() {
  std::istringstream names(take_mark(kHungMark).value_or(""));
  const std::lock_guard lock(hung().mutex);
  for (std::string name; names >> name;) hung().names.insert(name);
}

std::set<std::string> hung_clusters() {
  const std::lock_guard lock(hung().mutex);
  return hung().names;
}

void forget_hung_clusters() {
  const std::lock_guard lock(hung().mutex);
  hung().names.clear();
}

void end_when_stuck(const std::string& cluster, bool is_one_of_several) {
  log::error("controller_stuck", {{"cluster", cluster}});
  if (cluster.empty() && !is_one_of_several) return;
  std::string names = cluster;
  for (const std::string& name : hung_clusters()) names += " " + name;
  begin_anew(kHungMark, names);
  std::_Exit(kThreadStuck);
}

}  // namespace esaas::api
