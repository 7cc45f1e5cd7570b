#include "reconcilers/runtime/host/copy_runner.h"

#include <atomic>
#include <exception>
#include <future>
#include <optional>

#include "core/base/assert.h"
#include "core/base/text.h"
#include "reconcilers/engines/launch/shell_text.h"
#include "reconcilers/engines/rest/security.h"
#include "reconcilers/runtime/clients/blocking_client.h"
#include "reconcilers/runtime/copy/own_sockets.h"
#include "reconcilers/runtime/host/copy_work.h"
#include "reconcilers/runtime/host/pace.h"
#include "reconcilers/runtime/host/remote_access.h"

namespace esaas::loop {
namespace {

constexpr std::size_t kThreadsPerStage = 4;
constexpr std::size_t kShardsAtOnce = 4;
/// For one answer. It exceeds the engines' own waits for a master and for acknowledgements together.
constexpr Duration kCopyTimeout = std::chrono::minutes{3};
constexpr Duration kStopLook = std::chrono::milliseconds{50};

copy::Side side_of(es::Target target, std::string name, std::string version, const std::atomic<bool>& is_stopped) {
  return {std::move(version),
          [client = std::make_shared<es::BlockingClient>(std::move(target)), name = std::move(name), &is_stopped](
              std::string method, std::string path, std::string body) -> Result<es::RequestAnswer> {
            auto answer =
                client->request({std::move(method), std::move(path), std::move(body)}, kCopyTimeout, is_stopped);
            if (!answer) return fail(ErrorCode::kUnavailable, "The copy was stopped.");
            if (!*answer)
              return fail(answer->error().code, "Cluster " + name + " does not answer: " + answer->error().detail);
            return std::move(*answer);
          }};
}

/// Its answers come no faster than the pace allows.
copy::Side paced(copy::Side side, Pace& pace, const std::atomic<bool>& is_stopped) {
  side.request = [request = side.request, &pace, &is_stopped](std::string method, std::string path, std::string body) {
    while (!is_stopped && !pace.allows(std::chrono::steady_clock::now())) store::rest({}, kStopLook);
    auto answer = request(std::move(method), std::move(path), std::move(body));
    if (answer) pace.allows(std::chrono::steady_clock::now(), answer->body.size());
    return answer;
  };
  return side;
}

/// Measures how long its master takes to answer.
copy::Side timed(copy::Side side, copy::Meter& meter) {
  side.request = [request = side.request, &meter](std::string method, std::string path, std::string body) {
    const bool is_measured = path.starts_with("/_cluster/state/version");
    const auto began = std::chrono::steady_clock::now();
    auto answer = request(std::move(method), std::move(path), std::move(body));
    if (answer && is_measured)
      meter.master_us = std::chrono::floor<Duration>(std::chrono::steady_clock::now() - began).count();
    return answer;
  };
  return side;
}

/// While writes are blocked or wait for their rescue, speed counts most.
bool is_limited(const model::Following& following) {
  return following.blocked().empty() && following.stage() != model::COPY_STAGE_RESCUING;
}

}  // namespace

struct CopyRunner::Link {
  std::atomic<bool> is_stopped = false;
  Pace pace;
  copy::Copier copier;
};

struct CopyRunner::Task {
  std::shared_ptr<Link> link;
  CopyJob job;
  copy::Side source;  ///< unless it is `remote`
  copy::Side follower;
  AskToDrop ask_to_drop;
  const model::RemoteCluster* remote = nullptr;
  std::vector<es::SettingRequest> users = {};

  [[nodiscard]] Result<gate::Permit> permit(const IndexDrop& drop) const {
    const auto answer = std::make_shared<std::promise<Result<gate::Permit>>>();
    auto answered = answer->get_future();
    ask_to_drop(drop, [answer](Result<gate::Permit> given) { answer->set_value(std::move(given)); });
    while (answered.wait_for(kStopLook) != std::future_status::ready) {
      if (link->is_stopped) return fail(ErrorCode::kUnavailable, "The copy was stopped.");
    }
    return answered.get();
  }

  [[nodiscard]] Result<copy::Side> open_source() const {
    if (remote == nullptr) return source;
    ESAAS_TRY(es::Target target, read_access(*remote));
    copy::Side side = side_of(std::move(target), remote->url, {}, link->is_stopped);
    ESAAS_TRY(side.version, read_version(side, remote->url));
    return side;
  }

  [[nodiscard]] Result<reconcile::CopyResult> run() const {
    ESAAS_TRY(copy::Side from, open_source());
    if (job.order.meter != nullptr) from = timed(std::move(from), *job.order.meter);
    if (is_limited(job.following)) from = paced(std::move(from), link->pace, link->is_stopped);
    const auto ask = [this](const IndexDrop& drop) { return permit(drop); };
    const auto own_sockets = [this] { return copy::own_sockets_to(job.follower.nodes); };
    return CopyWork{link->copier, job, from, follower, ask, users, kShardsAtOnce, own_sockets}.run();
  }
};

CopyRunner::~CopyRunner() {
  for (const auto& [follower, link] : links_) link->is_stopped = true;
}

/// A first copy may take hours, and must delay neither standbys nor a last pass. A job that waits for its rate limit,
/// or for a cluster outside ESaaS, delays only its own tenant.
store::WorkPool& CopyRunner::pool_for(const CopyJob& job) {
  const model::Following& following = job.following;
  const bool is_slow = model::is_url(following.source()) || (following.rate_max_mib() != 0 && is_limited(following));
  const auto stage = job.order.task == reconcile::CopyTask::kGuard ? model::COPY_STAGE_UNBLOCKING : following.stage();
  return pools_.try_emplace({stage, is_slow ? job.tenant : ""}, "copy", kThreadsPerStage).first->second;
}

std::function<void(CopyJob)> CopyRunner::prepare(const std::string& follower, AskToDrop ask,
                                                 std::function<void(Result<reconcile::CopyResult>)> done) {
  if (!links_.contains(follower)) links_.emplace(follower, std::make_shared<Link>());
  return [this, link = links_.at(follower), ask = std::move(ask), done = std::move(done)](const CopyJob& job) {
    const auto managed = [&](const ClusterAddress& address) {
      return side_of(keys_.target_of(address), address.cluster, address.version, link->is_stopped);
    };
    Task task{link, job, {}, managed(job.follower), ask};
    if (const std::string& source = job.following.source(); !model::is_url(source)) {
      task.source = managed(job.source);
    } else if (task.remote = model::find_remote(remotes_, source, job.tenant); task.remote == nullptr) {
      return done(fail(ErrorCode::kPermissionDenied,
                       "The configuration no longer allows tenant " + job.tenant + " to copy " + source + "."));
    }
    if (!link->is_stopped) publish_tally(job.follower.cluster, job.order.meter);
    link->pace.limit(job.following.rate_max_mib());
    for (const event::ClusterUserChanged& change : job.order.users) {
      const bool lacks_roles = !job.follower.origin.url().empty();
      if (auto role =
              change.has_after() ? es::role_request(change.after(), job.follower.version, lacks_roles) : std::nullopt)
        task.users.push_back(std::move(*role));
      es::SettingRequest& request =
          task.users.emplace_back(es::user_request(change, job.follower.version, lacks_roles));
      if (!change.has_after()) continue;
      const auto hash = keys_.password_hash(es::secret_subject(change.after()));
      if (!hash) {
        return done(fail(ErrorCode::kNotFound, "The password of user " + change.after().name() +
                                                   " is not in the secret store: set it again."));
      }
      request.body = es::replaced(std::move(request.body), es::kHashPlaceholder, *hash);
    }
    pool_for(job).post([task = std::move(task), done] {
      Result<reconcile::CopyResult> result;
      try {
        const AssertionsThrow contained;  // the job shares nothing with the controller
        result = task.run();
      } catch (const std::exception& thrown) {
        task.link->copier.forget();
        result =
            fail(ErrorCode::kInternal, std::string("The copier failed. Please report this fault: ") + thrown.what());
      }
      if (!result) result.error().detail = to_valid_utf8(result.error().detail);
      done(std::move(result));
    });
  };
}

void CopyRunner::limit(const std::string& follower, std::uint32_t rate_max_mib) {
  if (const auto link = links_.find(follower); link != links_.end()) link->second->pace.limit(rate_max_mib);
}

void CopyRunner::publish_tally(const std::string& follower, const std::shared_ptr<copy::Meter>& meter) {
  if ((tallies_->contains(follower) ? tallies_->at(follower) : nullptr) == meter) return;
  CopyTallies changed = *tallies_;
  changed.erase(follower);
  if (meter != nullptr) changed[follower] = meter;
  tallies_ = std::make_shared<const CopyTallies>(std::move(changed));
}

void CopyRunner::stop(const std::string& follower) {
  publish_tally(follower, nullptr);
  if (const auto link = links_.extract(follower)) link.mapped()->is_stopped = true;
}

}  // namespace esaas::loop
