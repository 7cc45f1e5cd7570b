#include "reconcilers/runtime/ha/topic/testimony.h"

#include <utility>

namespace esaas::store::topic {
namespace {

bool counts(const auto& word, std::uint64_t log, std::uint64_t filling) {
  return word.filling() >= filling && (log == 0 || word.log() == 0 || word.log() == log);
}

}  // namespace

void Testimony::take(const Shared& message) {
  if (message.has_loss()) losses_[message.loss().controller()] = message.loss();
  if (message.presence().has_copy()) note(message.presence().controller(), message.presence().copy());
  if (message.heartbeat().seq() == 0) return;
  Copy copy;
  copy.set_filling(message.heartbeat().filling());
  copy.set_seq(message.heartbeat().seq());
  note(message.heartbeat().controller(), copy);
}

/// What was said once holds, also when that controller comes back with less.
void Testimony::note(const std::string& controller, const Copy& copy) {
  Copy& longest = longest_[controller];
  const bool is_of_another_log = copy.log() != 0 && longest.log() != 0 && copy.log() != longest.log();
  if (is_of_another_log || std::pair(copy.filling(), copy.seq()) >= std::pair(longest.filling(), longest.seq())) {
    longest = copy;
  }
}

Testimony::Acknowledged Testimony::acknowledged(std::uint64_t log, std::uint64_t filling) const {
  Acknowledged newest;
  for (const auto& [controller, copy] : longest_) {
    if (counts(copy, log, filling) && copy.seq() > newest.seq) newest = {copy.seq(), controller};
  }
  return newest;
}

std::optional<Loss> Testimony::loss(std::uint64_t log, std::uint64_t filling) const {
  for (const auto& [controller, loss] : losses_) {
    if (counts(loss, log, filling)) return loss;
  }
  return std::nullopt;
}

}  // namespace esaas::store::topic
