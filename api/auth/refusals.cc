#include "api/auth/refusals.h"

#include <algorithm>
#include <vector>

namespace esaas::api::auth {
namespace {

/// Beyond it new senders are counted as one.
constexpr std::size_t kSendersMax = 10'000;
constexpr Duration kLooksEvery = std::chrono::seconds(1);

std::string name_of_caller(const command::Caller& caller) {
  return caller.actor().empty() ? "at " + caller.address : caller.actor();
}

}  // namespace

bool Refusals::Pace::take(Time now, Duration every, unsigned at_once) {
  const Time from = std::max(used_up_to_, now);
  if (from - now > every * (at_once - 1)) return false;
  used_up_to_ = from + every;
  return true;
}

Refusals::Sender& Refusals::Book::sender_of(const command::Caller& caller) {
  std::string name = name_of_caller(caller);
  if (senders.size() >= kSendersMax && !senders.contains(name)) {
    std::erase_if(senders, [](const auto& entry) { return entry.second.untold == 0; });
    if (senders.size() >= kSendersMax) name = "others";
  }
  return senders[std::move(name)];
}

bool Refusals::Book::may_tell(Sender& sender, Time now) {
  return sender.pace.take(now, kToldEvery, kToldAtOnce) && all.take(now, kAllEvery, kAllAtOnce);
}

void Refusals::note(Refusal refusal) {
  std::uint64_t untold = 0;
  {
    const std::lock_guard lock(book_->mutex);
    Sender& sender = book_->sender_of(refusal.caller);
    if (!book_->may_tell(sender, now_())) {
      ++sender.untold;
      sender.last = std::move(refusal);
      book_->has_untold = true;
      return;
    }
    untold = std::exchange(sender.untold, 0);
  }
  tell(std::move(refusal), untold);
}

void Refusals::tell_rest() {
  if (!book_->has_untold) return;
  std::vector<std::pair<Refusal, std::uint64_t>> rest;
  {
    const std::lock_guard lock(book_->mutex);
    const Time now = now_();
    if (now < book_->looked_at + kLooksEvery && now >= book_->looked_at) return;
    book_->looked_at = now;
    bool is_any_left = false;
    for (auto& [name, sender] : book_->senders) {
      if (sender.untold == 0) continue;
      if (book_->may_tell(sender, now)) {
        rest.emplace_back(std::move(sender.last), std::exchange(sender.untold, 0) - 1);
      } else {
        is_any_left = true;
      }
    }
    book_->has_untold = is_any_left;
  }
  for (auto& [refusal, untold] : rest) tell(std::move(refusal), untold);
}

void Refusals::tell(Refusal refusal, std::uint64_t untold) {
  std::vector<loop::Submission> submissions(1);
  submissions.front().command = command::NoteRefusal{
      .status = refusal.status, .rule = refusal.rule, .why = refusal.why, .untold = untold, .cluster = refusal.cluster};
  submissions.front().caller = refusal.caller;
  front_.submit(std::move(submissions), [book = book_, refusal = std::move(refusal),
                                         untold](const std::vector<Result<loop::Accepted>>& answers) mutable {
    if (answers.size() == 1 && answers.front()) return;
    const std::lock_guard lock(book->mutex);
    Sender& sender = book->sender_of(refusal.caller);
    if (sender.untold == 0) sender.last = std::move(refusal);
    sender.untold += untold + 1;
    book->has_untold = true;
  });
}

}  // namespace esaas::api::auth
