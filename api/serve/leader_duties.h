#pragma once
// LeaderDuties: what a leader does for its standbys. It logs what they cannot log themselves: first uses of tokens, and
// differences of plans. One thread.

#include <functional>
#include <map>
#include <set>
#include <string>

#include "api/auth/token_uses.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/ha/shared_topic.h"

namespace esaas::api {

class LeaderDuties {
 public:
  /// The references outlive it.
  LeaderDuties(loop::Front& front, ha::SharedTopic& shared, std::function<Time()> now)
      : front_(front), shared_(shared), token_uses_(front, std::move(now)) {}

  void look();

 private:
  loop::Front& front_;
  ha::SharedTopic& shared_;
  auth::TokenUses token_uses_;
  std::set<std::string> logged_;  // of the differences that the standbys still show
};

}  // namespace esaas::api
