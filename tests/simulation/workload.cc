#include "tests/simulation/workload.h"

#include <fmt/format.h>

#include <algorithm>

#include "reconcilers/loop/owed_answers.h"

namespace esaas::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Duration kPatience = seconds{8};

}  // namespace

Workload::Workload(test::SimulationClock& clock, test::Prng prng, Controllers& process, const Ledger& ledger,
                   ModelElasticsearch& elasticsearch, Journal& journal)
    : clock_(clock),
      prng_(prng),
      process_(process),
      ledger_(ledger),
      elasticsearch_(elasticsearch),
      journal_(journal) {}

void Workload::start(std::uint64_t tenants, Appetite appetite) {
  appetite_ = appetite;
  for (std::uint64_t i = 0; i < tenants; ++i) {
    tenants_.push_back("team" + std::to_string(i));
    ask(command::CreateTenant{tenants_.back()});
  }
  acting_ = true;
  act_later();
  if (appetite_.has_indices) write_later();
}

// ---- Asking ----

std::string Workload::ask(command::Command command) {
  const std::string key = "key-" + std::to_string(++keys_made_);
  Request& request = requests_[key];
  request.submission.command = std::move(command);
  if (auto* operation = std::get_if<command::SubmitOperation>(&request.submission.command)) operation->reason = key;
  request.submission.caller.token_id = "tester";
  request.submission.caller.role = model::TOKEN_ROLE_ADMIN;
  request.submission.idempotency_key = key;
  request.submission.body_hash = "hash of " + key;
  send(key);
  return key;
}

std::string Workload::ask(const std::string& cluster, model::Request request) {
  journal_.note("ask " + cluster + ": " + request.ShortDebugString());
  command::SubmitOperation operation;
  operation.cluster = cluster;
  operation.request = std::move(request);
  operation.method = "POST";
  operation.url = "/v1/operations";
  return ask(command::Command(std::move(operation)));
}

void Workload::submit(const std::string& key) {
  process_.submit(requests_.at(key).submission,
                  [this, key](const std::vector<Result<loop::Accepted>>& answers) { take_answer(key, answers.at(0)); });
}

void Workload::send(const std::string& key) {
  submit(key);
  // Whoever hears nothing asks again with the same key.
  clock_.after(kPatience, [this, key] {
    if (!requests_.at(key).answered) send(key);
  });
}

void Workload::ask_again(const std::string& key) { send(key); }

void Workload::take_answer(const std::string& key, const Result<loop::Accepted>& answer) {
  Request& request = requests_.at(key);
  if (!answer && answer.error().rule == loop::outcome_unknown().rule) {
    clock_.after(prng_.between(milliseconds{100}, seconds{3}), [this, key] { submit(key); });
    return;
  }
  if (!answer) {
    const bool is_busy = answer.error().code == ErrorCode::kResourceExhausted && answer.error().rule != "tenant_quota";
    if (is_busy || answer.error().code == ErrorCode::kUnavailable) return;  // asked again later
    if (request.answered && request.refusal.empty()) {
      journal_.violate(key + " was accepted and is refused now: " + answer.error().detail);
    }
    request.answered = true;
    journal_.note(key + " is refused: " + answer.error().detail);
    request.refusal = std::string(name_of(answer.error().code));
    return;
  }
  if (answer->seq > ledger_.state().seq()) journal_.violate(key + " is answered before it is durable");
  if (request.answered && request.refusal.empty() && request.operation != answer->operation_id) {
    journal_.violate(fmt::format("{} led to {} and to {}", key, request.operation, answer->operation_id));
  }
  if (!answer->operation_id.empty() && std::holds_alternative<command::SubmitOperation>(request.submission.command) &&
      ledger_.requests_with_reason(key) != 1) {
    journal_.violate(fmt::format("{} is in the log {} times", key, ledger_.requests_with_reason(key)));
  }
  if (!request.answered) ++accepted_;
  request.answered = true;
  request.operation = answer->operation_id;
  if (prng_.chance(1, 10)) clock_.after(prng_.between(milliseconds{1}, seconds{20}), [this, key] { send(key); });
}

std::string Workload::operation_of(const std::string& key) const { return requests_.at(key).operation; }

std::string Workload::refusal_of(const std::string& key) const { return requests_.at(key).refusal; }

std::size_t Workload::unanswered() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(requests_, [](const auto& request) { return !request.second.answered; }));
}

// ---- Documents ----

void Workload::write_later() {
  clock_.after(prng_.between(milliseconds{300}, seconds{2}), [this] {
    if (!documents_) return;
    write_documents();
    write_later();
  });
}

void Workload::write_documents() {
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    ElectedCluster* led = elasticsearch_.led_cluster(name);
    if (led == nullptr) continue;
    if (led->metadata().indices.empty() && led->state_recovered()) {
      IndexMetadata settings;
      settings.shards = static_cast<std::uint32_t>(prng_.between(1, 3));
      settings.replicas = prng_.chance(appetite_.fifths_without_replicas, 5) ? 0 : 1;
      led->create_index("books", settings);
    }
    for (const char* index : {"books", "more"}) {
      if (elasticsearch_.write_document(name, index)) ++documents_written_;
    }
  }
}

void Workload::change_indices(const state::Cluster& cluster) {
  ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  if (led == nullptr || !appetite_.has_indices) return;
  switch (prng_.below(4)) {
    case 3: {
      const auto replicas = static_cast<std::uint32_t>(prng_.between(0, 2));
      if (led->set_replicas("more", replicas)) {
        journal_.note("more of " + cluster.name() + " has " + std::to_string(replicas) + " replicas");
      }
      break;
    }
    case 0:
      if (elasticsearch_.set_closed(cluster.name(), "books", true)) journal_.note("close books of " + cluster.name());
      break;
    case 1:
      if (elasticsearch_.set_closed(cluster.name(), "books", false)) journal_.note("open books of " + cluster.name());
      break;
    default: {
      IndexMetadata settings;
      settings.shards = 2;
      settings.replicas = static_cast<std::uint32_t>(prng_.between(0, 1));
      led->create_index("more", settings);
    }
  }
}

// ---- The end ----

/// Also what a pause that was asked for before stops later.
void Workload::continue_paused() {
  for (const auto& [id, operation] : ledger_.state().operations) {
    if (operation.paused()) ask(command::ControlOperation{id, command::OperationVerb::kContinue});
  }
  clock_.after(kPatience, [this] { continue_paused(); });
}

void Workload::stop() {
  acting_ = false;
  continue_paused();
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    for (const char* index : {"books", "more"}) elasticsearch_.set_closed(name, index, false);
  }
}

void Workload::delete_all() {
  for (const auto& [name, cluster] : ledger_.state().clusters) {
    if (cluster.phase() == state::CLUSTER_PHASE_DELETING) continue;
    model::Request request;
    request.mutable_delete_()->set_confirm(name);
    if (cluster.has_deleted()) request.mutable_delete_()->set_keep_s(0);
    ask(name, std::move(request));
  }
}

}  // namespace esaas::simulation
