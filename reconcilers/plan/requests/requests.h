#pragma once
// Requests to Elasticsearch on behalf of operations and policies: intended once, sent again until they are answered,
// and then looked at. What is known of one is in state::Cluster.requests, so that all of this survives a restart. A
// request is told by (operation, purpose, node, subject). Pure.

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Purposes that more than one place knows. A snapshot's subject is "REPOSITORY/SNAPSHOT".
inline constexpr std::string_view kTakeSnapshot = "take_snapshot";
inline constexpr std::string_view kSetReplicas = "set_replicas";

inline constexpr Duration kAnswerIsLate = std::chrono::seconds{15};

/// A request that waits longer for the master is dropped by it (master_timeout), and one on its way is not that slow.
inline constexpr Duration kRequestLasts = es::kMasterTimeout + std::chrono::seconds{10};

/// What is to be asked. It must do no harm when it is sent twice.
struct WantedRequest {
  std::string operation = {};  ///< empty: of the controller itself, and `purpose` begins with "policy_"
  std::string purpose = {};
  std::string node = {};     ///< that it is about; empty: none
  std::string subject = {};  ///< what else it is about
  std::string method = {};
  std::string path = {};
  std::string body = {};
  std::vector<event::SettingChange> changes = {};
  std::optional<model::Warrant> warrant = {};  ///< for a request that deletes data
};

enum class RequestProgress : std::uint8_t {
  kWaits,  ///< intended just now, or not answered yet
  kAccepted,
  kRefused,
};

struct RequestAnswered {
  RequestProgress progress = RequestProgress::kWaits;
  std::string_view why = {};                             ///< Elasticsearch's words when it refused
  const state::ElasticsearchRequest* request = nullptr;  ///< null when it was intended just now
};

/// The newest request of that name, or null.
const state::ElasticsearchRequest* find_request(const state::Cluster& cluster, std::string_view operation,
                                                std::string_view purpose, std::string_view node = {},
                                                std::string_view subject = {});

/// The intent, as it is appended.
event::Event intent_of(const WantedRequest& wanted);

/// Intends the request unless the state knows it, repeats it while it is unanswered (held by
/// elasticsearch_does_not_answer once that has been so for a while), and tells what came of it. An accepted request of
/// the controller itself is forgotten at once: it would be asked anew.
RequestAnswered ask(const View& view, Draft& draft, const WantedRequest& wanted);

/// `ask` for one that is in the state.
RequestAnswered follow_request(const View& view, Draft& draft, const state::ElasticsearchRequest& request);

/// Repeats one that is in the state and unanswered; holds as `ask` does.
void repeat_request(const View& view, Draft& draft, const state::ElasticsearchRequest& request);

/// Repeats every unanswered request with one of these purposes. Returns whether there was one.
bool repeat_unanswered(const View& view, Draft& draft, std::initializer_list<std::string_view> purposes);

/// Ends an unanswered request that must not be repeated. One that is already on its way may still take effect.
void withdraw_request(Draft& draft, const state::ElasticsearchRequest& request);

/// When to repeat a request that was answered but had no effect: after a minute, then at intervals that double, up to
/// an hour.
Time next_repeat(const View& view, const state::ElasticsearchRequest& request);

/// What `fresh()` shows was asked after every answer that there was: nobody has changed a setting through us since.
/// False without a fresh observation.
bool sees_all_answers(const View& view);

/// Joins names with commas into parts that each fit into a request's path. Never empty parts.
std::vector<std::string> joined_in_parts(const std::vector<std::string>& names, std::size_t names_max = SIZE_MAX);

/// `text` as a part of a path: everything but letters, digits and "-_.~*," is written as %XX.
std::string path_escaped(std::string_view text);

}  // namespace esaas::reconcile
