#include "tests/simulation/copies/copy_link.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "reconcilers/runtime/host/copy_work.h"
#include "tests/reconcilers/loop/on_mesos.h"

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Duration kLookAgain = milliseconds{50};
/// What the copier's requests for an index's health wait at most.
constexpr Duration kHealthWaits = seconds{20};
constexpr unsigned kTimedOut = 408;

std::unexpected<Error> stopped() { return fail(ErrorCode::kUnavailable, "The copy was stopped."); }

}  // namespace

CopyLink::~CopyLink() {
  process_ended();
  for (Worker& worker : workers_) {
    while (!worker.fiber.is_idle()) worker.fiber.resume();
  }
}

void CopyLink::start(loop::CopyJob job) {
  std::shared_ptr<Link>& link = links_[job.follower.cluster];
  if (!link) link = std::make_shared<Link>();
  const auto idle = std::ranges::find_if(workers_, [](const Worker& one) { return one.fiber.is_idle(); });
  Worker& worker = idle == workers_.end() ? workers_.emplace_back() : *idle;
  worker.link = link;
  worker.life = life_;
  worker.fiber.run([this, &worker, job = std::move(job)] { run(worker, job); });
}

void CopyLink::stop(const std::string& follower) {
  if (const auto link = links_.extract(follower)) link.mapped()->is_stopped = true;
}

void CopyLink::process_ended() {
  ++life_;
  links_.clear();
}

void CopyLink::run(Worker& worker, const loop::CopyJob& job) {
  const std::string& follower = job.follower.cluster;
  const loop::CopyWork work{.copier = worker.link->copier,
                            .job = job,
                            .source = side_of(worker, job.source),
                            .follower = side_of(worker, job.follower),
                            .permit = [&](const loop::IndexDrop& drop) { return permit(worker, follower, drop); }};
  tell(worker, [this, follower, result = work.run()](loop::ControllerOnMesos& controller) {
    controller.copies().answered(follower, result, clock_.now());
  });
}

void CopyLink::sleep(Worker& worker, Duration duration) {
  clock_.after(duration, [&worker] { worker.fiber.resume(); });
  worker.fiber.suspend();
}

/// In a step of its own: the controller must not run on a fiber.
void CopyLink::tell(const Worker& worker, Controllers::Input input) {
  clock_.after(Duration{0}, [this, life = worker.life, input = std::move(input)] {
    if (life == life_) process_.input(input);
  });
}

copy::Side CopyLink::side_of(Worker& worker, const loop::ClusterAddress& address) {
  return {address.version,
          [this, &worker, &address](const std::string& method, const std::string& target, const std::string& body) {
            return request(worker, address, method, target, body);
          }};
}

Result<es::RequestAnswer> CopyLink::request(Worker& worker, const loop::ClusterAddress& address,
                                            const std::string& method, const std::string& target,
                                            const std::string& body) {
  if (is_stopped(worker)) return stopped();
  sleep(worker, prng_.between(milliseconds{1}, milliseconds{10}));
  const auto lost = fail(ErrorCode::kUnavailable, "Cluster " + address.cluster + " does not answer.");
  if (rough_ && prng_.chance(1, 600)) return lost;
  // A request that is on its way arrives, even if its job is stopped.
  Result<es::RequestAnswer> answer = send_(address, method, target, body);
  const Time until = clock_.now() + kHealthWaits;
  while (answer && answer->status == kTimedOut && clock_.now() < until && !is_stopped(worker)) {
    sleep(worker, 4 * kLookAgain);
    answer = send_(address, method, target, body);
  }
  if (rough_ && prng_.chance(1, 150)) sleep(worker, prng_.between(milliseconds{100}, seconds{8}));
  if (is_stopped(worker)) return stopped();
  if (rough_ && prng_.chance(1, 600)) return lost;
  return answer;
}

Result<gate::Permit> CopyLink::permit(Worker& worker, const std::string& follower, const loop::IndexDrop& drop) {
  const auto answer = std::make_shared<std::optional<Result<gate::Permit>>>();
  tell(worker, [this, follower, drop, answer](loop::ControllerOnMesos& controller) {
    controller.copies().permit_drop(
        follower, drop, [answer](Result<gate::Permit> given) { answer->emplace(std::move(given)); }, clock_.now());
  });
  while (!*answer) {
    if (is_stopped(worker)) return stopped();
    sleep(worker, kLookAgain);
  }
  return std::move(**answer);
}

}  // namespace esaas::simulation
