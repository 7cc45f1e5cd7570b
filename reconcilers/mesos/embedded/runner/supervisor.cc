#include "reconcilers/mesos/embedded/runner/supervisor.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>

#include "reconcilers/mesos/embedded/runner/bounded_sandbox.h"
#include "reconcilers/mesos/embedded/runner/cgroup.h"
#include "reconcilers/mesos/embedded/runner/command_start.h"
#include "reconcilers/mesos/embedded/runner/container.h"
#include "reconcilers/mesos/embedded/runner/container_plan.h"
#include "reconcilers/mesos/embedded/runner/process_identity.h"
#include "reconcilers/mesos/embedded/runner/sandbox.h"
#include "reconcilers/mesos/embedded/runner/volume_image.h"
#include "store/os/durable_file.h"

namespace esaas::embedded {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr milliseconds kSweepTime{5000};
constexpr milliseconds kTrimEvery{1000};
constexpr std::chrono::microseconds kDefaultGrace = std::chrono::seconds(3);

/// One task from its spec to its end.
class Supervisor {
 public:
  explicit Supervisor(std::filesystem::path folder) : folder_(std::move(folder)), sandbox_(folder_ / "sandbox") {}

  int run();

 private:
  bool take_lock();
  bool watch_signals();
  Result<void> load();
  Result<void> write_status();
  int end_with(const std::string& failure);
  Result<void> fetch_all();
  void read_signals();
  void begin_kill();
  void reap_strangers();
  std::optional<siginfo_t> ended(pid_t pid);
  siginfo_t wait_for(pid_t pid, bool polite);
  void sweep(pid_t group);
  int run_command();
  int run_container();
  void wait_for_container();
  int end_container();

  std::filesystem::path folder_;
  std::filesystem::path sandbox_;
  TaskSpec spec_;
  SupervisorStatus status_;
  TaskUser user_;
  BoundedSandbox bounded_;
  int signals_ = -1;
  pid_t child_ = 0;           // the group that a kill goes to
  bool child_polite_ = true;  // it gets SIGTERM first
  std::optional<Clock::time_point> kill_at_;
};

bool Supervisor::take_lock() {
  const int lock = ::open((folder_ / "lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  return lock >= 0 && ::flock(lock, LOCK_EX | LOCK_NB) == 0;  // kept open until the process ends
}

bool Supervisor::watch_signals() {
  sigset_t set;
  ::sigemptyset(&set);
  for (const int signal : {SIGTERM, SIGINT, SIGHUP, SIGCHLD}) ::sigaddset(&set, signal);
  ::sigprocmask(SIG_BLOCK, &set, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  signals_ = ::signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
  return signals_ >= 0 && ::prctl(PR_SET_CHILD_SUBREAPER, 1) == 0;
}

Result<void> Supervisor::load() {
  ESAAS_TRY(const auto spec, store::read_if_there(folder_ / "spec"));
  if (!spec || !spec_.ParseFromString(*spec)) {
    return fail(ErrorCode::kDataLoss, "the task's spec cannot be read in " + folder_.string());
  }
  ESAAS_TRY(const auto before, store::read_if_there(folder_ / "status"));
  if (before && !status_.ParseFromString(*before)) {
    return fail(ErrorCode::kDataLoss, "the task's status cannot be read in " + folder_.string());
  }
  return {};
}

Result<void> Supervisor::write_status() {
  return store::write_privately(folder_ / "status", status_.SerializeAsString());
}

int Supervisor::end_with(const std::string& failure) {
  if (!status_.container().empty()) remove_container(status_.container(), folder_);
  status_.set_phase(SupervisorStatus::ENDED);
  status_.set_failure(failure);
  return write_status() ? 0 : 1;
}

void Supervisor::begin_kill() {
  status_.set_killed(true);
  KillRequest request;
  const auto bytes = store::read_if_there(folder_ / "kill");
  const bool told = bytes && *bytes && request.ParseFromString(**bytes);
  const auto grace = told ? std::chrono::microseconds(request.grace_us()) : kDefaultGrace;
  const Clock::time_point due = Clock::now() + grace;
  const bool first = !kill_at_;
  kill_at_ = kill_at_ ? std::min(*kill_at_, due) : due;  // a later request may only shorten it
  if (first && child_ > 0) ::kill(-child_, child_polite_ ? SIGTERM : SIGKILL);
}

void Supervisor::read_signals() {
  signalfd_siginfo info{};
  while (::read(signals_, &info, sizeof info) == static_cast<ssize_t>(sizeof info)) {
    if (info.ssi_signo == SIGTERM) begin_kill();
  }
}

/// How `pid` ended; it stays a zombie, so that its number and its group remain ours.
std::optional<siginfo_t> Supervisor::ended(pid_t pid) {
  siginfo_t info{};
  const int result = ::waitid(P_PID, static_cast<id_t>(pid), &info, WEXITED | WNOHANG | WNOWAIT);
  if (result == 0 && info.si_pid == pid) return info;
  return std::nullopt;
}

/// What the command left to us when its parent ended.
void Supervisor::reap_strangers() {
  while (true) {
    siginfo_t info{};
    if (::waitid(P_ALL, 0, &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid == 0) return;
    if (info.si_pid == child_) return;  // the others are found when it is gone
    ::waitpid(info.si_pid, nullptr, WNOHANG);
  }
}

siginfo_t Supervisor::wait_for(pid_t pid, bool polite) {
  child_ = pid;
  child_polite_ = polite;
  if (kill_at_) ::kill(-pid, polite ? SIGTERM : SIGKILL);
  bool forced = false;
  while (true) {
    if (const auto info = ended(pid)) return *info;
    reap_strangers();
    bounded_.trim_outputs();
    // An end or a kill wakes us sooner.
    milliseconds timeout = bounded_.is_bounded() ? kTrimEvery : std::chrono::minutes{1};
    if (kill_at_ && !forced) {
      const auto left = std::chrono::ceil<milliseconds>(*kill_at_ - Clock::now());
      if (left.count() <= 0) {
        ::kill(-pid, SIGKILL);
        forced = true;
      } else {
        timeout = std::min(timeout, left);
      }
    }
    pollfd wait{signals_, POLLIN, 0};
    ::poll(&wait, 1, static_cast<int>(timeout.count()));
    read_signals();
  }
}

/// Ends all that is left of the group and of what was handed to us, and reaps it.
void Supervisor::sweep(pid_t group) {
  ::kill(-group, SIGKILL);
  const Clock::time_point end = Clock::now() + kSweepTime;
  while (Clock::now() < end) {
    std::ifstream list("/proc/self/task/" + std::to_string(::getpid()) + "/children");
    for (pid_t pid = 0; list >> pid;) ::kill(pid, SIGKILL);  // children that are not reaped: the numbers are theirs
    pid_t reaped = 0;
    do {
      reaped = ::waitpid(-1, nullptr, WNOHANG);
    } while (reaped > 0);
    if (reaped < 0 && errno == ECHILD) return;
    pollfd wait{signals_, POLLIN, 0};
    ::poll(&wait, 1, 50);
    read_signals();
  }
}

Result<void> Supervisor::fetch_all() {
  const std::filesystem::path error_file = folder_ / "fetch_error";
  if (!image_of(spec_).empty()) {
    // Cached files are links that would lead out of the container.
    for (auto& uri : *spec_.mutable_info()->mutable_command()->mutable_uris()) uri.set_cache(false);
  }
  ESAAS_TRY(const pid_t pid, start_fetch(spec_, user_, sandbox_, error_file));
  const siginfo_t info = wait_for(pid, false);
  sweep(pid);
  child_ = 0;
  if (info.si_code == CLD_EXITED && info.si_status == 0) return {};
  if (status_.killed()) return fail(ErrorCode::kConflict, "killed while its files were fetched");
  ESAAS_TRY(const auto text, store::read_if_there(error_file));
  return fail(ErrorCode::kInternal, text ? *text : "the fetcher exited without a message");
}

void Supervisor::wait_for_container() {
  const int process = open_process(status_.command());
  if (process < 0) return;
  std::array<pollfd, 2> waits{{{process, POLLIN, 0}, {signals_, POLLIN, 0}}};
  int sent = 0;
  while (waits[0].revents == 0) {
    read_signals();
    if (kill_at_) {
      const int due = Clock::now() < *kill_at_ ? SIGTERM : SIGKILL;
      if (due != sent) send_signal(process, due);
      sent = due;
    }
    ::poll(waits.data(), waits.size(), sent == SIGTERM ? 50 : -1);
  }
  ::close(process);
}

int Supervisor::end_container() {
  if (status_.phase() != SupervisorStatus::RUNNING) return end_with("its supervisor ended while the container started");
  if (status_.has_command()) wait_for_container();
  read_container_end(spec_, status_);
  return end_with({});
}

int Supervisor::run_container() {
  status_.set_container(container_name(folder_));
  status_.mutable_enforced()->set_cpu(spec_.is_limited());
  status_.mutable_enforced()->set_memory(true);
  if (!write_status()) return 1;
  const auto process = start_container(spec_, user_, folder_, [this] {
    read_signals();
    return status_.killed();
  });
  if (!process) return end_with(process.error().detail);
  if (*process) *status_.mutable_command() = **process;
  status_.set_phase(SupervisorStatus::RUNNING);
  if (const auto written = write_status(); !written) return end_with(written.error().detail);
  return end_container();
}

int Supervisor::run() {
  ::umask(022);
  if (!watch_signals() || !take_lock()) return 1;
  if (const auto loaded = load(); !loaded) return end_with(loaded.error().detail);
  // The first supervisor died and left its container behind.
  if (status_.phase() != SupervisorStatus::ENDED && !status_.container().empty()) return end_container();
  if (status_.phase() != SupervisorStatus::UNKNOWN) return 0;  // it was started before: never twice
  const auto self = identify(::getpid());
  if (!self) return end_with("/proc is not available");
  *status_.mutable_supervisor() = *self;
  status_.set_phase(SupervisorStatus::PREPARING);
  if (!write_status()) return 1;
  auto user = find_user(spec_.user());
  if (!user) return end_with(user.error().detail);
  user_ = std::move(*user);
  if (const auto made = prepare_sandbox(user_, sandbox_); !made) return end_with(made.error().detail);
  // Without it the task runs all the same, and its agent says that the disk is not limited.
  const bool may_bound = spec_.is_limited() && image_of(spec_).empty() && may_mount_images();
  if (!may_bound || !bounded_.bound(spec_, sandbox_)) bounded_.bound_outputs(sandbox_);
  hand_over(sandbox_, user_);
  if (spec_.info().command().uris_size() > 0) {
    if (const auto fetched = fetch_all(); !fetched) return end_with(fetched.error().detail);
  }
  const auto limits_disk = attach_volumes(spec_, user_, sandbox_);
  if (!limits_disk) return end_with(limits_disk.error().detail);
  status_.mutable_enforced()->set_disk(*limits_disk && bounded_.is_bounded());
  read_signals();
  if (status_.killed()) return end_with("killed before it started");
  return image_of(spec_).empty() ? run_command() : run_container();
}

int Supervisor::run_command() {
  const Bounds bounds = bounds_of(spec_);
  const Cgroup cgroup(spec_.is_limited() ? make_cgroup_homes() : CgroupHomes{}, container_name(folder_), bounds);
  const auto pid = start_command(spec_, user_, sandbox_);
  cgroup.leave();
  if (!pid) return end_with(pid.error().detail);
  status_.mutable_enforced()->set_cpu(cgroup.limits_cpu());
  status_.mutable_enforced()->set_memory(cgroup.limits_memory());
  if (const auto command = identify(*pid)) *status_.mutable_command() = *command;
  status_.set_phase(SupervisorStatus::RUNNING);
  const bool written = write_status().has_value();
  // A task that nobody could find again must not run.
  if (!written) ::kill(-*pid, SIGKILL);
  const siginfo_t info = wait_for(*pid, true);
  sweep(*pid);
  status_.set_phase(SupervisorStatus::ENDED);
  if (cgroup.ran_out_of_memory()) status_.set_exceeded_mem_mib(bounds.mem_mib);
  if (info.si_code == CLD_EXITED) {
    status_.set_exit_code(info.si_status);
  } else {
    status_.set_signal(info.si_status);
  }
  return write_status() ? 0 : 1;
}

}  // namespace

int run_task_supervisor(int argc, char** argv) {
  if (argc != 2) {
    std::fprintf(stderr, "usage: task-supervisor FOLDER\n");
    return 2;
  }
  return Supervisor(argv[1]).run();
}

}  // namespace esaas::embedded
