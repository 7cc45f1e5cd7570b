#include "reconcilers/loop/parts/digests.h"

#include <utility>

#include "core/events/event.pb.h"
#include "core/gate/warrants.h"

namespace esaas::loop {

void Digests::ask(const command::Caller& caller, DigestWork::Answer answer) {
  event::Actor actor;
  actor.set_kind(event::ACTOR_KIND_USER);
  actor.set_name(caller.actor());
  actor.set_address(caller.address);
  actor.set_method(caller.method);
  actor.set_url(caller.url);
  if (!conditions_.writable) {
    answer(fail(ErrorCode::kUnavailable,
                "the log is below its reserve of free space: nothing is signed until space is freed", "",
                "free_space_reserve"));
    return;
  }
  const DigestWork::Answer refuse = answer;
  if (work_.ask(std::move(actor), std::move(answer))) return;
  refuse(fail(ErrorCode::kResourceExhausted, "too many pending digest requests", "", "digest_answers_max"));
}

/// By a person's request to sign, or by the first digest after a person restored the log.
bool Digests::may_replace_key(bool is_asked_for) const {
  return is_asked_for || journal_.restored_seq() > journal_.state().head.digest().seq();
}

void Digests::settle(Time now) {
  const std::uint64_t durable = journal_.durable_seq();
  for (const auto& answer : work_.take_needless(journal_.state(), durable)) {
    journal_.when_durable([answer, seq = journal_.state().head.digest().seq()] { answer(seq); });
  }
  if (!conditions_.writable) return;
  auto asked = work_.next_request(journal_.state(), durable, now);
  if (!asked) return;
  if (!may_replace_key(work_.is_asked_for())) asked->set_key_id(journal_.state().head.signing_key_id());
  ports_.digest_sign(*asked);
}

std::optional<Time> Digests::next() const {
  return conditions_.writable ? work_.next(journal_.state(), journal_.durable_seq()) : std::nullopt;
}

void Digests::answered(const Result<store::SignedDigest>& outcome, Time now) {
  DigestWork::Finished finished = work_.finish(!outcome, now);
  if (!outcome) {
    ports_.note("digest_not_signed", {{"why", outcome.error().detail}});
    for (const auto& answer : finished.answers) answer(std::unexpected(outcome.error()));
    return;
  }
  // In one part: whoever reads the digest finds its key before it.
  if (journal_.state().head.signing_key_id() != outcome->digest.key_id()) {
    event::Event created;
    created.mutable_signing_key_created()->set_key_id(outcome->digest.key_id());
    created.mutable_signing_key_created()->set_public_key(outcome->public_key);
    created.mutable_actor()->set_kind(event::ACTOR_KIND_CONTROLLER);
    const bool replaces = !journal_.state().head.signing_key_id().empty();
    if (replaces && finished.actor.kind() == event::ACTOR_KIND_USER) {
      *created.mutable_actor() = finished.actor;
      *created.mutable_warrant() = gate::by_request(0, "A person asked for a digest, and the former key is lost.");
    } else if (replaces) {
      *created.mutable_warrant() = gate::by_request(journal_.restored_seq(), "The log was restored without its key.");
    }
    journal_.sequence(std::move(created), now);
  }
  event::Event event;
  *event.mutable_actor() = std::move(finished.actor);
  *event.mutable_digest_signed() = outcome->digest;
  const std::uint64_t seq = journal_.sequence(std::move(event), now).seq();
  for (auto& answer : finished.answers) {
    journal_.when_durable([answer = std::move(answer), seq] { answer(seq); });
  }
}

}  // namespace esaas::loop
