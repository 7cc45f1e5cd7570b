#include "reconcilers/embedded/runner/cgroup.h"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <fstream>
#include <iterator>
#include <sstream>

namespace esaas::embedded {
namespace {

namespace fs = std::filesystem;

/// A group of this age that is empty belongs to a supervisor that was killed.
constexpr std::chrono::minutes kGroupAbandonedAfter{1};

/// The kernel's files tell no size.
std::string kernel_text(const fs::path& file) {
  std::ifstream stream(file);
  return {std::istreambuf_iterator<char>(stream), {}};
}

bool tell_kernel(const fs::path& file, const std::string& value) {
  std::ofstream stream(file);
  return (stream << value).flush().good();
}

bool enter_group(const fs::path& group) { return tell_kernel(group / "cgroup.procs", std::to_string(::getpid())); }

bool lists_word(std::string text, std::string_view word) {
  std::ranges::replace_if(text, [](char c) { return c == ',' || c == '\n'; }, ' ');
  return (" " + text + " ").contains(" " + std::string(word) + " ");
}

/// The group itself or the nearest above it. In v2 only a group without processes passes controllers on.
CgroupHome home_near(const fs::path& hierarchy, const fs::path& path, std::string_view controller, bool is_v2) {
  for (fs::path part = path.relative_path();; part = part.parent_path()) {
    const fs::path group = hierarchy / part;
    const bool passes_on = !is_v2 || lists_word(kernel_text(group / "cgroup.subtree_control"), controller);
    if (passes_on && ::access((group / "cgroup.procs").c_str(), W_OK) == 0)
      return {group, is_v2 ? hierarchy / path.relative_path() : group, is_v2};
    if (part.empty()) return {};
  }
}

void remove_abandoned_groups(const fs::path& parent) {
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(parent, error)) {
    const bool is_old = entry.last_write_time(error) + kGroupAbandonedAfter < fs::file_time_type::clock::now();
    if (is_old && entry.path().filename().string().starts_with("esaas-task-")) ::rmdir(entry.path().c_str());
  }
}

}  // namespace

Bounds bounds_of(const TaskSpec& spec) {
  double cpus = 0;
  double mib = 0;
  for (const auto& resource : spec.info().resources()) {
    if (resource.name() == "cpus") cpus += resource.scalar().value();
    if (resource.name() == "mem") mib += resource.scalar().value();
  }
  constexpr double kMesosMinimumMib = 32;
  return {static_cast<std::uint64_t>(std::llround(cpus * 1000)),
          mib > 0 ? static_cast<std::uint64_t>(std::max(mib, kMesosMinimumMib)) : 0};
}

std::uint64_t cpu_quota_us(const Bounds& bounds) {
  constexpr std::uint64_t kKernelMinimumUs = 1000;
  return bounds.cpus_milli == 0 ? 0 : std::max(bounds.cpus_milli * 100, kKernelMinimumUs);
}

CgroupHome find_cgroup_home(std::string_view controller, std::string_view membership, const fs::path& root) {
  std::istringstream lines{std::string(membership)};
  fs::path unified;
  // "ID:CONTROLLERS:PATH"; v2 names no controllers.
  for (std::string id, controllers, path;
       std::getline(lines, id, ':') && std::getline(lines, controllers, ':') && std::getline(lines, path);) {
    if (lists_word(controllers, controller)) return home_near(root / controller, path, controller, false);
    if (controllers.empty()) unified = path;
  }
  return unified.empty() ? CgroupHome{} : home_near(root, unified, controller, true);
}

CgroupHome find_cgroup_home(std::string_view controller) {
  return find_cgroup_home(controller, kernel_text("/proc/self/cgroup"), "/sys/fs/cgroup");
}

Cgroup::Cgroup(const CgroupHome& cpu, const CgroupHome& memory, const std::string& name, const Bounds& bounds) {
  // In v2 a process is in one group, which has to serve both.
  const bool is_shared = cpu.is_v2 && memory.is_v2;
  if (const fs::path group = make(cpu, name); !group.empty() && bounds.cpus_milli > 0) {
    const std::string quota = std::to_string(cpu_quota_us(bounds));
    limits_cpu_ = tell_kernel(group / (cpu.is_v2 ? "cpu.max" : "cpu.cfs_quota_us"), quota) && enter_group(group);
  }
  const fs::path group = make(is_shared ? cpu : memory, name);
  if (group.empty() || bounds.mem_mib == 0) return;
  const std::string bytes = std::to_string(bounds.mem_mib << 20U);
  if (!tell_kernel(group / (memory.is_v2 ? "memory.max" : "memory.limit_in_bytes"), bytes)) return;
  // These exist only where swap is accounted for.
  tell_kernel(group / (memory.is_v2 ? "memory.swap.max" : "memory.memsw.limit_in_bytes"), memory.is_v2 ? "0" : bytes);
  if (enter_group(group)) oom_counter_ = group / (memory.is_v2 ? "memory.events" : "memory.oom_control");
}

Cgroup::~Cgroup() {
  for (const fs::path& group : made_) ::rmdir(group.c_str());
}

fs::path Cgroup::make(const CgroupHome& home, const std::string& name) {
  if (home.parent.empty()) return {};
  remove_abandoned_groups(home.parent);
  fs::path group = home.parent / ("esaas-task-" + name);
  std::error_code error;
  fs::create_directory(group, error);
  if (error) return {};
  made_.push_back(group);
  left_.push_back(home.own);
  return group;
}

void Cgroup::leave() const {
  for (const fs::path& group : left_) enter_group(group);
}

bool Cgroup::ran_out_of_memory() const {
  std::istringstream counters(kernel_text(oom_counter_));
  std::string name;
  for (std::uint64_t count = 0; counters >> name >> count;) {
    if (name == "oom_kill") return count > 0;
  }
  return false;
}

}  // namespace esaas::embedded
