#include "reconcilers/loop/copy_runner.h"

#include <boost/asio/post.hpp>

#include <atomic>
#include <optional>
#include <set>

#include "core/base/text.h"
#include "reconcilers/effects/copy/copier.h"
#include "reconcilers/effects/elasticsearch/json_reading.h"
#include "reconcilers/effects/elasticsearch/security.h"

namespace esaas::loop {
namespace {

constexpr std::size_t kThreadsPerStage = 4;
constexpr Duration kCopyTimeout = std::chrono::seconds{60};
constexpr int kComparisonsMax = 3;

copy::Side side_of(es::Target target, std::string version, const std::atomic<bool>& is_stopped) {
  return {std::move(version),
          [target = std::move(target), &is_stopped](std::string method, std::string path,
                                                    std::string body) -> Result<es::RequestAnswer> {
            std::optional<Result<es::RequestAnswer>> answer;
            boost::asio::io_context io(1);
            es::Client(io, {}).request(target, {std::move(method), std::move(path), std::move(body)},
                                       kCopyTimeout * std::ssize(target.endpoints),
                                       [&](Result<es::RequestAnswer> got) { answer = std::move(got); });
            while (!answer && !is_stopped) io.run_one_for(std::chrono::milliseconds{50});
            if (!answer) return fail(ErrorCode::kUnavailable, "The copy was stopped.");
            if (!*answer)
              return fail(answer->error().code,
                          "Cluster " + target.cluster + " does not answer: " + answer->error().detail);
            return std::move(*answer);
          }};
}

Result<std::string> uuid_of(const copy::Side& side) {
  ESAAS_TRY(const auto answer, side.request("GET", "/_cluster/state/metadata?filter_path=metadata.cluster_uuid", {}));
  ESAAS_TRY(const auto value, es::parse_object(answer.body));
  const auto* metadata = es::object_in(value.get_object(), "metadata");
  const std::string_view uuid = metadata == nullptr ? "" : es::string_in(*metadata, "cluster_uuid");
  if (uuid.empty() || uuid == "_na_") return fail(ErrorCode::kUnavailable, "The source has no master.");
  return std::string(uuid);
}

}  // namespace

struct CopyRunner::Link {
  std::atomic<bool> is_stopped = false;
  copy::Copier copier;
};

struct CopyRunner::Task {
  std::shared_ptr<Link> link;
  CopyJob job;
  copy::Side source;
  copy::Side follower;
  std::vector<es::SettingRequest> users = {};

  [[nodiscard]] Result<reconcile::CopyResult> run() const {
    const model::Following& following = job.following;
    const std::vector<std::string> blocked(following.blocked().begin(), following.blocked().end());
    switch (following.stage()) {
      case model::COPY_STAGE_COMPARING: return compare(kComparisonsMax);
      case model::COPY_STAGE_LAST_PASS: {
        ESAAS_CHECK(copy::block_writes(source, blocked));
        // Hits and aggregations of a busy index can be compared only now.
        return compare(1);
      }
      case model::COPY_STAGE_UNBLOCKING: {
        ESAAS_CHECK(copy::unblock_writes(source, blocked));
        return {};
      }
      case model::COPY_STAGE_RESCUING: {
        ESAAS_TRY(const auto lost,
                  copy::rescue_lost_writes(follower, source, following.forced() ? std::vector<std::string>{} : blocked,
                                           std::to_string(following.seq())));
        ESAAS_CHECK(copy::unblock_writes(follower, blocked));
        return reconcile::CopyResult{.lost_writes = lost};
      }
      default: return pass();
    }
  }

  [[nodiscard]] Result<reconcile::CopyResult> pass() const {
    ESAAS_TRY(std::string uuid, uuid_of(source));
    if (!job.following.source_uuid().empty() && uuid != job.following.source_uuid()) {
      return fail(ErrorCode::kConflict,
                  "The source has formed anew without its data, and following it would erase the copy. Force a switch, "
                  "or detach the copy.");
    }
    for (const es::SettingRequest& user : users) {
      ESAAS_TRY(const auto answer, follower.request(user.method, user.path, user.body));
      if (answer.status != 404 || user.method != "DELETE") ESAAS_CHECK(es::check_put(answer));
    }
    ESAAS_TRY(copy::Pass done, link->copier.pass(source, follower));
    for (std::string& note : done.notes) note = to_valid_utf8(note);
    return reconcile::CopyResult{.documents = done.documents,
                                 .writable = std::move(done.writable),
                                 .notes = std::move(done.notes),
                                 .source_uuid = std::move(uuid)};
  }

  /// Writes go on meanwhile, so only a difference that survives several passes counts.
  [[nodiscard]] Result<reconcile::CopyResult> compare(int rounds) const {
    std::set<std::pair<std::string, std::string>> open;
    for (const model::SearchQuery& query : job.order.queries) open.emplace(query.path(), query.body());
    const std::size_t count = open.size();
    for (int round = 1;; ++round) {
      ESAAS_TRY(reconcile::CopyResult result, pass());
      result.queries = count;
      for (const auto& [path, body] : std::exchange(open, {})) {
        ESAAS_TRY(const auto differences, copy::compare(source, follower, {{path, body}}));
        if (differences.empty()) continue;
        open.emplace(path, body);
        result.differences.push_back(to_valid_utf8(differences.front()));
      }
      if (open.empty() || round == rounds) return result;
    }
  }
};

CopyRunner::~CopyRunner() {
  for (const auto& [follower, link] : links_) link->is_stopped = true;
}

/// A first copy may take hours, and must delay neither standbys nor a last pass.
boost::asio::thread_pool& CopyRunner::pool_for(model::CopyStage stage) {
  return pools_.try_emplace(stage, kThreadsPerStage).first->second;
}

std::function<void(CopyJob)> CopyRunner::prepare(const std::string& follower,
                                                 std::function<void(Result<reconcile::CopyResult>)> done) {
  if (!links_.contains(follower)) links_.emplace(follower, std::make_shared<Link>());
  return [this, link = links_.at(follower), done = std::move(done)](const CopyJob& job) {
    Task task{link, job, side_of(keys_.target_of(job.source), job.source.version, link->is_stopped),
              side_of(keys_.target_of(job.follower), job.follower.version, link->is_stopped)};
    for (const event::ClusterUserChanged& change : job.order.users) {
      es::SettingRequest& request = task.users.emplace_back(es::user_request(change, job.follower.version));
      if (change.has_after() && !keys_.add_hash(es::secret_subject(change.after()), request.body)) {
        return done(fail(ErrorCode::kNotFound, "The password of user " + change.after().name() +
                                                   " is not in the secret store: set it again."));
      }
    }
    boost::asio::post(pool_for(job.following.stage()), [task = std::move(task), done] {
      auto result = task.run();
      if (!result) result.error().detail = to_valid_utf8(result.error().detail);
      done(std::move(result));
    });
  };
}

void CopyRunner::stop(const std::string& follower) {
  if (const auto link = links_.extract(follower)) link.mapped()->is_stopped = true;
}

}  // namespace esaas::loop
