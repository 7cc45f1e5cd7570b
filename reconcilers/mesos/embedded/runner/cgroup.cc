#include "reconcilers/mesos/embedded/runner/cgroup.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <fstream>
#include <iterator>
#include <sstream>
#include <thread>

#include "reconcilers/mesos/embedded/runner/core_choice.h"

namespace esaas::embedded {
namespace {

namespace fs = std::filesystem;

/// A group of this age that is empty belongs to a supervisor that was killed.
constexpr std::chrono::minutes kGroupAbandonedAfter{1};
constexpr const char* kTaskGroupPrefix = "esaas-task-";
constexpr std::uint64_t kUsPerMilli = 100;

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

bool is_of_a_task(const fs::path& group) { return group.filename().string().starts_with(kTaskGroupPrefix); }

bool may_enter(const fs::path& group) { return ::access((group / "cgroup.procs").c_str(), W_OK) == 0; }

/// The group itself or the nearest above it, so that their limits still apply.
CgroupHome home_in_v1(const fs::path& hierarchy, const fs::path& path) {
  for (fs::path part = path.relative_path();; part = part.parent_path()) {
    if (may_enter(hierarchy / part)) return {hierarchy / part, hierarchy / part, false};
    if (part.empty()) return {};
  }
}

/// Only a group without processes passes a controller on, and systemd takes back those that it does not use itself.
/// It cannot while a group below passes them on too, so tasks get such a group, as high up as this process may.
CgroupHome home_in_v2(const fs::path& hierarchy, const fs::path& path, std::string_view controller) {
  const auto pass_on = [&](const fs::path& group) {
    return tell_kernel(group / "cgroup.subtree_control", "+" + std::string(controller));
  };
  fs::path group = hierarchy;
  for (const fs::path& step : path) {
    group /= step.relative_path();
    if (!may_enter(group) || !lists_word(kernel_text(group / "cgroup.controllers"), controller)) continue;
    if (!pass_on(group)) return {};
    const fs::path home = group / "esaas-tasks";
    std::error_code error;
    fs::create_directory(home, error);
    if (!pass_on(home)) return {};
    return {home, hierarchy / path.relative_path(), true};
  }
  return {};
}

const char* quota_file(const CgroupHome& home) { return home.is_v2 ? "cpu.max" : "cpu.cfs_quota_us"; }

/// Of the cores that this process may use, by the tasks of all installations on this machine.
CoreLoads loads_of_cores(const CgroupHomes& homes) {
  CoreLoads loads;
  cpu_set_t allowed{};
  ::sched_getaffinity(0, sizeof allowed, &allowed);
  for (unsigned core = 0; core < CPU_SETSIZE; ++core) {
    if (CPU_ISSET(core, &allowed)) loads[core] = 0;
  }
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(homes.cpuset.parent, error)) {
    if (!is_of_a_task(entry.path())) continue;
    std::int64_t quota_us = 0;
    std::ifstream(homes.cpu.parent / entry.path().filename() / quota_file(homes.cpu)) >> quota_us;
    if (quota_us <= 0) continue;
    add_core_load(loads, kernel_text(entry.path() / "cpuset.cpus"), static_cast<std::uint64_t>(quota_us) / kUsPerMilli);
  }
  return loads;
}

/// So that tasks that start together do not choose the same cores. Any task can read the folder and keep its lock, so
/// after a moment the choice is made without it.
void wait_for_turn(int folder) {
  constexpr int kTriesMax = 50;
  for (int tries = 0; tries < kTriesMax && ::flock(folder, LOCK_EX | LOCK_NB) != 0; ++tries)
    std::this_thread::sleep_for(std::chrono::milliseconds{10});
}

void remove_abandoned_groups(const fs::path& parent) {
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(parent, error)) {
    const bool is_old = entry.last_write_time(error) + kGroupAbandonedAfter < fs::file_time_type::clock::now();
    if (is_old && is_of_a_task(entry.path())) ::rmdir(entry.path().c_str());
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
  return bounds.cpus_milli == 0 ? 0 : std::max(bounds.cpus_milli * kUsPerMilli, kKernelMinimumUs);
}

CgroupHome make_cgroup_home(std::string_view controller, std::string_view membership, const fs::path& root) {
  std::istringstream lines{std::string(membership)};
  fs::path unified;
  // "ID:CONTROLLERS:PATH"; v2 names no controllers.
  for (std::string id, controllers, path;
       std::getline(lines, id, ':') && std::getline(lines, controllers, ':') && std::getline(lines, path);) {
    if (lists_word(controllers, controller)) return home_in_v1(root / controller, path);
    if (controllers.empty()) unified = path;
  }
  return unified.empty() ? CgroupHome{} : home_in_v2(root, unified, controller);
}

CgroupHome make_cgroup_home(std::string_view controller) {
  return make_cgroup_home(controller, kernel_text("/proc/self/cgroup"), "/sys/fs/cgroup");
}

CgroupHomes make_cgroup_homes() {
  return {.cpu = make_cgroup_home("cpu"), .cpuset = make_cgroup_home("cpuset"), .memory = make_cgroup_home("memory")};
}

Cgroup::Cgroup(const CgroupHomes& homes, const std::string& name, const Bounds& bounds) {
  limit_cpu(homes.cpu, name, bounds);
  if (limits_cpu_) limit_cores(homes, name, bounds);
  limit_memory(homes.memory, name, bounds);
}

void Cgroup::limit_cpu(const CgroupHome& home, const std::string& name, const Bounds& bounds) {
  const fs::path group = make(home, name);
  if (group.empty() || bounds.cpus_milli == 0) return;
  limits_cpu_ = tell_kernel(group / quota_file(home), std::to_string(cpu_quota_us(bounds))) && enter_group(group);
}

void Cgroup::limit_cores(const CgroupHomes& homes, const std::string& name, const Bounds& bounds) {
  const CgroupHome& home = homes.cpuset;
  const fs::path group = make(home, name);
  if (group.empty()) return;
  const int turn = ::open(home.parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  wait_for_turn(turn);
  if (!home.is_v2) tell_kernel(group / "cpuset.mems", kernel_text(home.parent / "cpuset.mems"));
  const bool has_cores = tell_kernel(group / "cpuset.cpus", choose_cores(loads_of_cores(homes), bounds.cpus_milli));
  ::close(turn);
  if (has_cores) enter_group(group);
}

void Cgroup::limit_memory(const CgroupHome& home, const std::string& name, const Bounds& bounds) {
  const fs::path group = make(home, name);
  if (group.empty() || bounds.mem_mib == 0) return;
  const std::string bytes = std::to_string(bounds.mem_mib << 20U);
  if (!tell_kernel(group / (home.is_v2 ? "memory.max" : "memory.limit_in_bytes"), bytes)) return;
  // These exist only where swap is accounted for.
  tell_kernel(group / (home.is_v2 ? "memory.swap.max" : "memory.memsw.limit_in_bytes"), home.is_v2 ? "0" : bytes);
  if (enter_group(group)) oom_counter_ = group / (home.is_v2 ? "memory.events" : "memory.oom_control");
}

Cgroup::~Cgroup() {
  for (const fs::path& group : made_) ::rmdir(group.c_str());
}

fs::path Cgroup::make(const CgroupHome& home, const std::string& name) {
  if (home.parent.empty()) return {};
  remove_abandoned_groups(home.parent);
  fs::path group = home.parent / (kTaskGroupPrefix + name);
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
