#include "reconcilers/loop/copy_runner.h"

#include <boost/asio/post.hpp>

#include <atomic>
#include <exception>
#include <future>
#include <optional>
#include <set>

#include "core/base/assert.h"
#include "core/base/text.h"
#include "reconcilers/effects/copy/copier.h"
#include "reconcilers/effects/elasticsearch/json_reading.h"
#include "reconcilers/effects/elasticsearch/security.h"

namespace esaas::loop {
namespace {

constexpr std::size_t kThreadsPerStage = 4;
constexpr Duration kCopyTimeout = std::chrono::seconds{60};
constexpr int kComparisonsMax = 3;
constexpr Duration kStopLook = std::chrono::milliseconds{50};

copy::Side side_of(es::Target target, std::string version, const std::atomic<bool>& is_stopped) {
  return {std::move(version),
          [target = std::move(target), &is_stopped](std::string method, std::string path,
                                                    std::string body) -> Result<es::RequestAnswer> {
            std::optional<Result<es::RequestAnswer>> answer;
            boost::asio::io_context io(1);
            es::Client(io, {}).request(target, {std::move(method), std::move(path), std::move(body)},
                                       kCopyTimeout * std::ssize(target.endpoints),
                                       [&](Result<es::RequestAnswer> got) { answer = std::move(got); });
            while (!answer && !is_stopped) io.run_one_for(kStopLook);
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

void append(std::vector<std::string>& all, const auto& more) {
  for (const std::string& text : more) all.push_back(to_valid_utf8(text));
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
  AskToDrop ask_to_drop;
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

  [[nodiscard]] Result<reconcile::CopyResult> run() const {
    const model::Following& following = job.following;
    const std::vector<std::string> blocked(following.blocked().begin(), following.blocked().end());
    if (job.order.only_recalls) {
      ESAAS_TRY(const auto complete_at, copy::read_complete_at(follower));
      return reconcile::CopyResult{.recalled = complete_at};
    }
    switch (following.stage()) {
      case model::COPY_STAGE_COMPARING: link->copier.forget_comparisons(); return compare(kComparisonsMax);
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
    const reconcile::CopyOrder& order = job.order;
    const bool switches =
        job.following.stage() == model::COPY_STAGE_COMPARING || job.following.stage() == model::COPY_STAGE_LAST_PASS;
    reconcile::CopyResult result{.source_uuid = std::move(uuid)};
    if (!order.restore.empty()) result.restored = copy::restore_index(follower, source, order.restore);
    const copy::Terms terms{
        .permit_drop = [this](const copy::Drop& drop) { return permit({drop.index, drop.uuid, drop.why}); },
        .kept = order.kept,
        .tiers = order.tiers,
        .began_at = job.began_at,
        .has_users = !job.follower.keys.empty(),
        .checks_users = switches || !users.empty()};
    ESAAS_TRY(copy::Pass done, link->copier.pass(source, follower, terms));
    // A person accepts known differences. What fails for a moment would lose documents that nobody has heard of.
    for (const Error& trouble : done.troubles) {
      if (switches && trouble.code != ErrorCode::kInvalidArgument) return std::unexpected(trouble);
      result.troubles.push_back(to_valid_utf8(trouble.detail) + ".");
    }
    result.documents = done.documents;
    result.writable = std::move(done.writable);
    result.is_complete = done.is_complete;
    result.to_keep = std::move(done.to_keep);
    result.kept_gone = std::move(done.kept_gone);
    append(result.notes, done.notes);
    append(result.obstacles, done.obstacles);
    return result;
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
      if (!open.empty() && round < rounds) continue;
      ESAAS_TRY(copy::Parity parity, link->copier.compare_contents(source, follower));
      append(result.obstacles, parity.obstacles);
      append(result.notes, parity.notes);
      return result;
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

std::function<void(CopyJob)> CopyRunner::prepare(const std::string& follower, AskToDrop ask,
                                                 std::function<void(Result<reconcile::CopyResult>)> done) {
  if (!links_.contains(follower)) links_.emplace(follower, std::make_shared<Link>());
  return [this, link = links_.at(follower), ask = std::move(ask), done = std::move(done)](const CopyJob& job) {
    Task task{link, job, side_of(keys_.target_of(job.source), job.source.version, link->is_stopped),
              side_of(keys_.target_of(job.follower), job.follower.version, link->is_stopped), ask};
    for (const event::ClusterUserChanged& change : job.order.users) {
      es::SettingRequest& request = task.users.emplace_back(es::user_request(change, job.follower.version));
      if (change.has_after() && !keys_.add_hash(es::secret_subject(change.after()), request.body)) {
        return done(fail(ErrorCode::kNotFound, "The password of user " + change.after().name() +
                                                   " is not in the secret store: set it again."));
      }
    }
    boost::asio::post(pool_for(job.following.stage()), [task = std::move(task), done] {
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

void CopyRunner::stop(const std::string& follower) {
  if (const auto link = links_.extract(follower)) link.mapped()->is_stopped = true;
}

}  // namespace esaas::loop
