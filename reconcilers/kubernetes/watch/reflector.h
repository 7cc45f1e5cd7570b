#pragma once
// Reflector: keeps a store equal to what the API server has of one kind. It lists once, and then watches from the
// newest revision that it has seen, bookmarks included. Only when that revision is gone (410) does it list again.

#include <optional>
#include <string>
#include <string_view>

#include "core/base/backoff.h"
#include "reconcilers/kubernetes/objects/store.h"
#include "reconcilers/kubernetes/watch/link.h"

namespace esaas::kubernetes {

class Reflector {
 public:
  /// `target` ends in "?" or "&". The references outlive it, and it outlives the link's answers.
  Reflector(Link& link, AnyStore& store, std::string target, std::uint64_t seed);
  Reflector(const Reflector&) = delete;
  Reflector& operator=(const Reflector&) = delete;

  /// Lists anew. What is under way for the former target is ignored.
  void retarget(std::string target);
  /// Lists or watches, if that is due.
  void settle(Time now);
  [[nodiscard]] std::optional<Time> next() const;

  /// The store is whole, and changes are coming in.
  [[nodiscard]] bool is_current() const { return is_current_; }
  /// Why it is not; empty before the first answer.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  void listed(const Reply& reply, const std::string& revision, Time now);
  bool read(std::string_view piece);
  bool take(std::string_view line);
  void ended(const Reply& reply, Time now);
  void fail(const Reply& reply, Time now);

  Link& link_;
  AnyStore& store_;
  std::string target_;
  std::uint32_t targets_before_ = 0;
  const std::uint64_t seed_;
  Backoff backoff_;
  std::string revision_;        // empty: it has to list
  std::string rest_;            // of a line that is not whole
  std::optional<Reply> error_;  // that the stream has told of
  std::string problem_;
  Time began_at_;
  Time not_before_;
  bool is_busy_ = false;
  bool is_current_ = false;
};

}  // namespace esaas::kubernetes
