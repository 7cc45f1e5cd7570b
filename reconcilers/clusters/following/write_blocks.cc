#include "reconcilers/clusters/following/write_blocks.h"

#include <fmt/format.h>

#include <string>

#include "core/base/url.h"
#include "core/state/following.h"
#include "reconcilers/plan/requests/requests.h"
#include "reconcilers/plan/steps/write_block.h"

namespace esaas::reconcile {
namespace {

constexpr Duration kLiftAgainAfter = std::chrono::seconds{30};

}  // namespace

void leave_write_blocks(const state::Cluster& follower, std::vector<event::Event>& events) {
  const model::Following& following = follower.following();
  if (following.blocked().empty()) return;
  event::Event& event = events.emplace_back();
  event.set_cluster(state::has_own_blocks(following) ? follower.name() : following.source());
  *event.mutable_write_blocks_left()->mutable_indices() = following.blocked();
}

std::string command_that_blocks_writes(std::string_view url, const std::string& also) {
  if (url.ends_with('/')) url.remove_suffix(1);
  // System indices are not copied. Backing indices of data streams are hidden, and begin with a dot too.
  constexpr std::string_view kCopied = "*,-.*,-security-auditlog-*,.ds-*,-.ds-.*";
  return fmt::format(R"(curl -sS --fail-with-body -X PUT "{}/{}{}/_settings?allow_no_indices=true" )"
                     R"(-H 'Content-Type: application/json' -d '{{"index.blocks.write":true}}')",
                     url, kCopied, also.empty() ? "" : "," + percent_encode(also));
}

void reconcile_write_blocks(const View& view, Draft& draft) {
  const auto& indices = view.cluster().write_blocks().indices();
  if (indices.empty() || view.fresh() == nullptr) return;
  // Once the engine accepts it, the fold takes these off the list.
  const std::string part = joined_in_parts({indices.begin(), indices.end()}).front();
  const WantedRequest wanted = write_block_request(state::kLiftWriteBlocks, part, false);
  const RequestAnswered answer = ask(view, draft, wanted);
  if (answer.progress != RequestProgress::kRefused) return;
  const Time again = from_us(answer.request->answered_at_us()) + kLiftAgainAfter;
  if (view.now() >= again) return draft.act(action::kAskElasticsearch, intent_of(wanted));
  draft.hold(rule::kWritesAreBlocked, "",
             {"An operation left write blocks, which cannot be lifted yet: " + std::string(answer.why), {}}, again);
}

}  // namespace esaas::reconcile
