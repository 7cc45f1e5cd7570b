#pragma once
// Digests: when the log is signed is decided here; what is signed is computed elsewhere, over what is durable. One
// thread.

#include <optional>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/commands/decide.h"
#include "reconcilers/loop/digest_work.h"
#include "reconcilers/loop/parts/conditions.h"
#include "reconcilers/loop/parts/journal.h"
#include "reconcilers/loop/ports.h"
#include "store/digests/signer.h"

namespace esaas::loop {

class Digests {
 public:
  /// `period`: the log is signed this often when it grows; 0: when asked.
  Digests(Duration period, const Conditions& conditions, Journal& journal, Ports& ports)
      : conditions_(conditions), journal_(journal), ports_(ports), work_(period) {}

  void begin(Time now) { work_.begin(now); }
  /// Signs what of the log is durable and under no digest yet, and answers the seq of the newest digest by then.
  void ask(const command::Caller& caller, DigestWork::Answer answer);
  /// Has signed what is due.
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const;
  /// What came of Ports::digest_sign.
  void answered(const Result<store::SignedDigest>& outcome, Time now);

 private:
  [[nodiscard]] bool may_replace_key(bool is_asked_for) const;

  const Conditions& conditions_;
  Journal& journal_;
  Ports& ports_;
  DigestWork work_;
};

}  // namespace esaas::loop
