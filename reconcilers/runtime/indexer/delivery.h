#pragma once
// Delivery: writes documents until the engine has acknowledged each, or has acknowledged its rejection. It never gives
// one up. Blocking; thread-safe if its functions are.

#include <functional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/engines/rest/requests.h"
#include "reconcilers/runtime/indexer/documents.h"

namespace esaas::indexer {

struct Delivery {
  Destination destination;
  /// Sends the request once. Any status is an answer.
  std::function<Result<es::RequestAnswer>(es::SettingRequest)> ask;
  /// False: the indexer is to stop.
  std::function<bool(Duration)> rest;
  /// Takes a sentence for the log, which quotes no document.
  std::function<void(const std::string&)> complain;
  /// Is told that a document was there already.
  std::function<void()> note_repeat = [] {};
  /// Is given each record that the index of rejections has acknowledged.
  std::function<void(const Document&)> note_rejection = [](const Document&) {};

  /// False: it was stopped, and some documents may be missing.
  [[nodiscard]] bool deliver(std::vector<Document> documents) const;
};

}  // namespace esaas::indexer
