#pragma once
// Refusals: tells the controller of requests that came to nothing, so that the audit has who tried what. The log can
// not be filled that way: of one sender (a token, or an address without a known one) kToldAtOnce are told at once and
// one more each kToldEvery, of all senders together kAllAtOnce and one more each kAllEvery. The others are counted, and
// the next that is told says how many there were; after a flood that is the last of them, as soon as there is room.
// What is counted and not told when the process ends is lost. Thread-safe.

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "core/base/time.h"
#include "core/commands/decide.h"
#include "reconcilers/loop/front.h"

namespace esaas::api::auth {

inline constexpr unsigned kToldAtOnce = 20;
inline constexpr Duration kToldEvery = std::chrono::minutes(1);
inline constexpr unsigned kAllAtOnce = 200;
inline constexpr Duration kAllEvery = std::chrono::seconds(10);

struct Refusal {
  command::Caller caller;  ///< with the method and the URL; without a token id nobody known
  unsigned status = 0;     ///< of HTTP
  std::string rule;
  std::string why;
  std::string cluster = {};  ///< that a known caller named
};

class Refusals {
 public:
  /// `front` outlives the refusals that it is told of. `now` is called on any thread.
  Refusals(loop::Front& front, std::function<Time()> now) : front_(front), now_(std::move(now)) {}

  /// Waits for nothing.
  void note(Refusal refusal);
  /// Tells what was only counted, where there is room by now. Costs nothing while there is none; called with every
  /// request, because after a flood no refusal may follow.
  void tell_rest();

 private:
  /// So many at once, and one more each `every`.
  class Pace {
   public:
    bool take(Time now, Duration every, unsigned at_once);

   private:
    Time used_up_to_{};
  };
  struct Sender {
    Pace pace;
    std::uint64_t untold = 0;
    Refusal last;  // of the untold
  };
  struct Book {
    std::mutex mutex;
    std::map<std::string, Sender, std::less<>> senders;
    Pace all;
    Time looked_at{};
    std::atomic<bool> has_untold = false;

    Sender& sender_of(const command::Caller& caller);
    bool may_tell(Sender& sender, Time now);
  };

  void tell(Refusal refusal, std::uint64_t untold);

  loop::Front& front_;
  const std::function<Time()> now_;
  std::shared_ptr<Book> book_ = std::make_shared<Book>();  // an answer may come when this is gone
};

}  // namespace esaas::api::auth
