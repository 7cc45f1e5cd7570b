#pragma once
// The words by which the audit finds a user's action: who asked and from where, what for and why, and every name and
// value of what was asked. Pure, thread-safe.

#include <string>
#include <vector>

#include "core/events/fwd.h"
#include "store/log/word_set.h"

namespace esaas::store {

/// Of a user action, sorted, none twice. A token's hash is not among them.
std::vector<std::string> words_of_action(const event::Event& event);

/// The same words, for the append path.
void add_words_of_action(const event::Event& event, WordSet& words);

}  // namespace esaas::store
