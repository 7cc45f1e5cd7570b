#include "reconcilers/runtime/clients/cluster_poll.h"

#include <algorithm>
#include <utility>

#include "core/base/text.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/engines/rest/questions_parser.h"
#include "reconcilers/engines/rest/state_parts.h"

namespace esaas::es {
namespace {

namespace asio = boost::asio;
using reconcile::Observation;

constexpr Duration kHedgeMin = std::chrono::seconds{1};
/// For side questions, beyond the cluster's latency. Nodes have 2 s to report about themselves.
constexpr Duration kSideGrace = std::chrono::seconds{3};
constexpr Duration kFilesGrace = std::chrono::seconds{10};
/// A node may stop between two requests of a poll.
constexpr int kNodesTriedMax = 3;

class ClusterPoll {
 public:
  ClusterPoll(NodeCalls& calls, ClusterMemory& memory, const reconcile::Questions& questions, SlowQuestions slow)
      : calls_(calls),
        memory_(memory),
        questions_(questions),
        waits_for_all_(slow == SlowQuestions::kWait),
        cluster_(calls.target().cluster) {
    if (!waits_for_all_) side_calls_ = std::exchange(memory.side_calls, {});
  }

  asio::awaitable<Result<Observation>> run(std::vector<Endpoint> nodes, Time now) {
    // Each round trip to a slow master counts, so the node that answered last gets everything at once.
    const Endpoint expected = memory_.node;
    if (!nodes.empty() && nodes.front() == expected) {
      if (!memory_.is_current || (waits_for_all_ && memory_.latency > kHedgeMin)) ask_for_state(expected);
      side_calls_.begin(expected, now);
      if (memory_.state) side_calls_.ask(calls_, questions_, *memory_.state);
    }
    ESAAS_CO_CHECK(co_await find_node(std::move(nodes)));
    const Endpoint node = race_.winner->node;
    const bool has_new_master = std::exchange(memory_.master_id, version_.master_id) != version_.master_id;
    if (node != expected || has_new_master) {
      parts_.clear();
      side_calls_ = SideCalls();
      side_calls_.begin(node, now);
    }
    Observation observation;
    if (memory_.is_current && memory_.state->state_uuid == version_.state_uuid) {
      observation = *memory_.state;
    } else {
      if (parts_.empty()) ask_for_state(node);
      ESAAS_CO_TRY(observation, co_await read_state(node));
    }
    observation.observed_at = now;
    co_await add_side_answers(node, observation);
    co_return observation;
  }

  [[nodiscard]] const Race& race() const { return race_; }

  [[nodiscard]] std::optional<std::vector<std::string>> unrecovered_members() const {
    const auto routing = parts_.find(kRoutingPath);
    if (routing == parts_.end() || !routing->second->result || !race_.winner) return std::nullopt;
    return parse_unrecovered_members(body_of(*routing->second->result).value_or(""), cluster_);
  }

 private:
  asio::awaitable<Result<void>> find_node(std::vector<Endpoint> nodes) {
    const std::string_view path = calls_.target().names.empty() ? kVersionPath : kVersionAndNodesPath;
    const NodeCalls::Check check = std::bind_front(&ClusterPoll::check_version, this);
    race_ = co_await calls_.race(std::move(nodes), path, memory_.hedge(), check);
    if (!race_.winner) co_return std::unexpected(race_.error);
    memory_.node = race_.winner->node;
    memory_.latency = std::chrono::duration_cast<Duration>(SteadyClock::now() - race_.winner->began);
    memory_.state_uuid = version_.state_uuid;
    co_return Result<void>();
  }

  Result<void> check_version(const Endpoint& node, std::string_view body) {
    ESAAS_TRY(version_, parse_state_version(body, cluster_));
    return check_is_master(node, version_.master_name);
  }

  /// Where nodes answer from their own copy, a lagging one may not know that a shard has moved.
  [[nodiscard]] Result<void> check_is_master(const Endpoint& node, const std::string& master) const {
    const Target& target = calls_.target();
    const auto place = static_cast<std::size_t>(std::ranges::find(target.endpoints, node) - target.endpoints.begin());
    if (target.names.empty() || target.names[place] == master) return {};
    return fail(ErrorCode::kUnavailable, "The elected master does not answer.");
  }

  void ask_for_state(const Endpoint& node) {
    uuid_before_ = memory_.state_uuid;
    for (const std::string_view path : kStateParts) parts_[path] = calls_.get(node, path);
    for (const std::string_view path : {kHealthPath, kSettingsPath}) parts_[path] = calls_.get(node, path);
  }

  asio::awaitable<Result<Observation>> read_state(Endpoint node) {
    for (const auto& part : parts_) co_await calls_.wait(part.second);
    Observation state;
    ESAAS_CO_TRY(const auto health, body_of(*parts_[kHealthPath]->result));
    ESAAS_CO_TRY(state.health, parse_health(health, cluster_));
    ESAAS_CO_TRY(const auto settings, body_of(*parts_[kSettingsPath]->result));
    ESAAS_CO_CHECK(parse_settings(settings, state));
    const AnswerTo answer_to = [this](std::string_view path) { return &*parts_[path]->result; };
    ESAAS_CO_TRY(StateParts joined, StateParts::join(answer_to));
    while (const auto path = joined.path_of_missing()) {
      const CallPtr call = calls_.get(node, *path);
      co_await calls_.wait(call);
      ESAAS_CO_CHECK(joined.add_missing(*call->result));
    }
    ESAAS_CO_CHECK(read_cluster_state(joined.state(), cluster_, state));
    ESAAS_CO_CHECK(check_is_master(node, state.master));
    // The parts are answered in any order. Only a UUID from before they were asked shows that none is older.
    memory_.is_current = !uuid_before_.empty() && state.state_uuid == uuid_before_;
    memory_.state_uuid = state.state_uuid;
    memory_.state = std::make_shared<const Observation>(state);
    co_return state;
  }

  asio::awaitable<void> add_side_answers(Endpoint node, Observation& observation) {
    side_calls_.ask(calls_, questions_, observation);
    if (questions_.files) co_await add_shards_without_files(node, observation);
    const auto until = deadline_after(kSideGrace);
    const std::vector<CallPtr> sent = side_calls_.sent();
    for (const CallPtr& call : sent) co_await calls_.wait(call, until);
    side_calls_.finish(cluster_, questions_, observation);
    if (!waits_for_all_) memory_.side_calls = std::move(side_calls_);
  }

  /// The answer does not name the nodes that looked, so the members must be the same before and after it.
  asio::awaitable<void> add_shards_without_files(Endpoint node, Observation& observation) {
    const CallPtr stores = calls_.get(node, kShardStoresPath);
    co_await calls_.wait(stores, deadline_after(kFilesGrace));
    if (!stores->result) co_return;
    auto shards = parse_shards_without_files(body_of(*stores->result).value_or(""));
    if (!shards) co_return;
    const CallPtr members = calls_.get(node, kVersionAndNodesPath);
    co_await calls_.wait(members);
    Observation after;
    const auto parsed = parse_cluster_state(body_of(*members->result).value_or(""), cluster_, after);
    if (!parsed || after.starts != observation.starts) co_return;
    observation.shards_without_files = std::move(*shards);
    observation.asked.files = true;
  }

  [[nodiscard]] SteadyClock::time_point deadline_after(Duration grace) const {
    return waits_for_all_ ? SteadyClock::time_point::max() : SteadyClock::now() + memory_.latency + grace;
  }

  NodeCalls& calls_;
  ClusterMemory& memory_;
  const reconcile::Questions& questions_;
  bool waits_for_all_;
  const std::string& cluster_;
  SideCalls side_calls_;
  Race race_;
  StateVersion version_;
  std::string uuid_before_;
  std::map<std::string_view, CallPtr> parts_;
};

asio::awaitable<bool> knows_no_master(NodeCalls& calls, Endpoint node) {
  const CallPtr call = calls.get(node, kLocalMasterPath);
  co_await calls.wait(call);
  co_return parse_has_no_master(body_of(*call->result).value_or(""), calls.target().cluster).value_or(false);
}

}  // namespace

std::vector<Endpoint> ClusterMemory::order_of(const Target& target) const {
  std::vector<Endpoint> nodes = target.endpoints;
  if (const auto found = std::ranges::find(nodes, node); found != nodes.end())
    std::rotate(nodes.begin(), found, found + 1);
  return nodes;
}

Duration ClusterMemory::hedge() const { return kHedgeMin + latency * 3 / 2; }

asio::awaitable<Observation> poll_cluster(NodeCalls calls, std::shared_ptr<ClusterMemory> memory,
                                          reconcile::Questions questions, SlowQuestions slow, Client::Clock clock) {
  std::vector<Endpoint> nodes = memory->order_of(calls.target());
  Observation unknown;
  unknown.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  for (int tried = 1;; ++tried) {
    ClusterPoll poll(calls, *memory, questions, slow);
    auto observation = co_await poll.run(nodes, clock());
    if (observation) {
      memory->changes.note(*observation);
      co_return std::move(*observation);
    }
    memory->node = Endpoint();
    const Error& error = observation.error();
    const Race& race = poll.race();
    unknown.why_unknown = abridged(to_valid_utf8(error.detail), 300);
    unknown.timed_out = error.code == ErrorCode::kDeadlineExceeded;
    if (error.code == ErrorCode::kResourceExhausted) unknown.excess = error.detail;
    if (!unknown.unrecovered_members) unknown.unrecovered_members = poll.unrecovered_members();
    if (!race.winner && race.responder) unknown.has_no_master = co_await knows_no_master(calls, *race.responder);
    // Other nodes would be as slow, and would send as much.
    if (!race.winner || unknown.timed_out || !unknown.excess.empty()) break;
    std::erase(nodes, race.winner->node);
    if (nodes.empty() || tried == kNodesTriedMax) break;
  }
  unknown.observed_at = clock();
  co_return unknown;
}

}  // namespace esaas::es
