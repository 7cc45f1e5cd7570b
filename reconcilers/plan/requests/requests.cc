#include "reconcilers/plan/requests/requests.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <chrono>
#include <ranges>

#include "core/base/url.h"
#include "core/events/event.pb.h"

namespace esaas::reconcile {
namespace {

/// Elasticsearch takes a first line of at most 4096 bytes.
constexpr std::size_t kPartBytesMax = 2000;

constexpr Duration kRepeatPauseMin = std::chrono::minutes{1};
constexpr Duration kRepeatPauseMax = std::chrono::hours{1};

event::Event intent_of(const state::ElasticsearchRequest& request) {
  event::Event event;
  event.set_seq(request.seq());
  event.set_operation_id(request.operation());
  auto& payload = *event.mutable_elasticsearch_request_intended();
  payload.set_purpose(request.purpose());
  payload.set_node(request.node());
  payload.set_subject(request.subject());
  payload.set_method(request.method());
  payload.set_path(request.path());
  payload.set_body(request.body());
  return event;
}

void hold_unanswered(const View& view, Draft& draft, const state::ElasticsearchRequest& request) {
  if (view.now() - from_us(request.intended_at_us()) < kAnswerIsLate) return;
  const std::string whose = request.operation().empty() ? "The controller" : request.operation();
  Refusal refusal{fmt::format("{} waits for an answer to {} {}; it is sent again until there is one.", whose,
                              request.method(), request.path()),
                  {}};
  if (!request.operation().empty()) refusal.basis.push_back(figure("operation", request.operation()));
  refusal.basis.push_back(figure("purpose", request.purpose()));
  draft.hold_also(rule::kElasticsearchDoesNotAnswer, request.node(), std::move(refusal));
}

}  // namespace

const state::ElasticsearchRequest* find_request(const state::Cluster& cluster, std::string_view operation,
                                                std::string_view purpose, std::string_view node,
                                                std::string_view subject) {
  for (const state::ElasticsearchRequest& request : cluster.requests() | std::views::reverse) {
    if (request.operation() == operation && request.purpose() == purpose && request.node() == node &&
        request.subject() == subject) {
      return &request;
    }
  }
  return nullptr;
}

event::Event intent_of(const WantedRequest& wanted) {
  event::Event event;
  event.set_operation_id(wanted.operation);
  auto& payload = *event.mutable_elasticsearch_request_intended();
  payload.set_purpose(wanted.purpose);
  payload.set_node(wanted.node);
  payload.set_subject(wanted.subject);
  payload.set_method(wanted.method);
  payload.set_path(wanted.path);
  payload.set_body(wanted.body);
  if (wanted.warrant) *event.mutable_warrant() = *wanted.warrant;
  for (const event::SettingChange& change : wanted.changes) *payload.add_changes() = change;
  return event;
}

void repeat_request(const View& view, Draft& draft, const state::ElasticsearchRequest& request) {
  draft.repeat(intent_of(request));
  draft.check_soon();
  hold_unanswered(view, draft, request);
}

bool repeat_unanswered(const View& view, Draft& draft, std::initializer_list<std::string_view> purposes) {
  bool waits = false;
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (request.answered() || std::ranges::count(purposes, request.purpose()) == 0) continue;
    repeat_request(view, draft, request);
    waits = true;
  }
  return waits;
}

void withdraw_request(Draft& draft, const state::ElasticsearchRequest& request) {
  event::Event event;
  event::ElasticsearchRequestAnswered& payload = *event.mutable_elasticsearch_request_answered();
  payload.set_request_seq(request.seq());
  payload.set_purpose(request.purpose());
  payload.set_accepted(true);
  payload.set_why("It is no longer needed.");
  draft.act(action::kWithdrawRequest, std::move(event));
}

Time next_repeat(const View& view, const state::ElasticsearchRequest& request) {
  // A repeat stays due for as long as the controller skips further ones, so it is sent once.
  const Time from = view.now() - view.settings().settings_repeat;
  const Time first = from_us(request.intended_at_us());
  Duration after = kRepeatPauseMin;
  while (first + after < from) after += std::min(after, kRepeatPauseMax);
  return first + after;
}

RequestAnswered ask(const View& view, Draft& draft, const WantedRequest& wanted) {
  const auto* request = find_request(view.cluster(), wanted.operation, wanted.purpose, wanted.node, wanted.subject);
  if (request == nullptr) {
    draft.act(action::kAskElasticsearch, intent_of(wanted));
    draft.check_soon();
    return {};
  }
  return follow_request(view, draft, *request);
}

RequestAnswered follow_request(const View& view, Draft& draft, const state::ElasticsearchRequest& request) {
  if (!request.answered()) {
    repeat_request(view, draft, request);
    return {.progress = RequestProgress::kWaits, .request = &request};
  }
  return {.progress = request.accepted() ? RequestProgress::kAccepted : RequestProgress::kRefused,
          .why = request.why(),
          .request = &request};
}

bool sees_all_answers(const View& view) {
  // The controller forgets the settings of an observation when an answer overtakes it.
  return view.fresh() != nullptr && view.fresh()->persistent_settings.has_value();
}

std::vector<std::string> joined_in_parts(const std::vector<std::string>& names, std::size_t names_max) {
  std::vector<std::string> parts;
  std::size_t in_last = 0;
  for (const std::string& name : names) {
    const bool fits = !parts.empty() && in_last < names_max && parts.back().size() + name.size() < kPartBytesMax;
    if (!fits) parts.emplace_back(name);
    if (fits) parts.back() += "," + name;
    in_last = fits ? in_last + 1 : 1;
  }
  return parts;
}

std::string path_escaped(std::string_view text) { return percent_encode(text, "*,"); }

}  // namespace esaas::reconcile
