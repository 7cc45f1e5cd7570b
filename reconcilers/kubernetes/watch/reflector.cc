#include "reconcilers/kubernetes/watch/reflector.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <chrono>
#include <utility>

#include "core/base/json_reading.h"
#include "core/base/url.h"
#include "reconcilers/kubernetes/watch/pages.h"

namespace esaas::kubernetes {
namespace {

constexpr int kGone = 410;
/// The API server stores no object of more than 3 MiB.
constexpr std::size_t kLineBytesMax = std::size_t{16} << 20U;
/// A watch that ends sooner is not renewed at once.
constexpr Duration kShortWatch = std::chrono::seconds{1};

}  // namespace

Reflector::Reflector(Link& link, AnyStore& store, std::string target, std::uint64_t seed)
    : link_(link),
      store_(store),
      target_(std::move(target)),
      seed_(seed),
      backoff_(std::chrono::milliseconds{500}, std::chrono::seconds{15}, seed) {}

void Reflector::retarget(std::string target) {
  target_ = std::move(target);
  ++targets_before_;
  revision_.clear();
  is_busy_ = is_current_ = false;
}

void Reflector::settle(Time now) {
  if (is_busy_ || now < not_before_) return;
  is_busy_ = true;
  const auto is_wanted = [this, asked = targets_before_] { return asked == targets_before_; };
  if (revision_.empty()) {
    store_.begin_list();
    return list_in_pages(link_, target_,
                         {.item =
                              [this, is_wanted](const boost::json::value& item) {
                                if (is_wanted()) store_.add_to_list(item);
                              },
                          .done =
                              [this, is_wanted](const Reply& reply, const std::string& revision, Time at) {
                                if (is_wanted()) listed(reply, revision, at);
                              }});
  }
  began_at_ = now;
  rest_.clear();
  error_.reset();
  // Of different lengths, so that the watches are not all renewed together. The API promises no bookmarks, so a quiet
  // watch has to end before the client takes its silence for a broken connection.
  const std::string seconds = std::to_string(90 + seed_ * 37 % 45);
  link_.watch(
      target_ + "watch=true&allowWatchBookmarks=true&timeoutSeconds=" + seconds +
          "&resourceVersion=" + percent_encode(revision_),
      [this, is_wanted](std::string_view piece, Time) { return is_wanted() && read(piece); },
      [this, is_wanted](const Reply& reply, Time at) {
        if (is_wanted()) ended(reply, at);
      });
}

std::optional<Time> Reflector::next() const { return is_busy_ ? std::nullopt : std::optional(not_before_); }

void Reflector::listed(const Reply& reply, const std::string& revision, Time now) {
  is_busy_ = false;
  if (!reply.is_ok()) return fail(reply, now);
  store_.end_list();
  revision_ = revision;
}

bool Reflector::read(std::string_view piece) {
  is_current_ = true;
  problem_.clear();
  for (std::size_t end = piece.find('\n'); end != std::string_view::npos; end = piece.find('\n')) {
    rest_ += piece.substr(0, end);
    piece.remove_prefix(end + 1);
    if (!take(std::exchange(rest_, {}))) return is_current_ = false;
  }
  rest_ += piece;
  if (rest_.size() <= kLineBytesMax) return true;
  error_ = Reply{.status = kGone};
  return is_current_ = false;
}

bool Reflector::take(std::string_view line) {
  if (line.empty()) return true;
  boost::system::error_code unreadable;
  const boost::json::value event = boost::json::parse(line, unreadable, {}, {.max_depth = 128});
  const std::string_view type = string_at(event, {"type"});
  const boost::json::value& object = json_at(event, {"object"});
  const Meta meta = meta_of(object);
  if (type == "ERROR" || meta.revision.text.empty()) {
    // An event that cannot be read is one that is missed.
    error_ = Reply{.status = static_cast<int>(number_at(object, {"code"}, kGone)), .body = serialize(object)};
    return false;
  }
  if (type == "ADDED" || type == "MODIFIED") store_.put(object);
  if (type == "DELETED") store_.erase(meta);
  revision_ = meta.revision.text;
  return true;
}

void Reflector::ended(const Reply& reply, Time now) {
  is_busy_ = false;
  const bool has_lasted = now - began_at_ >= kShortWatch;
  if (has_lasted) backoff_.reset();
  if (!error_ && reply.is_ok() && has_lasted) return;
  const Reply& cause = error_ ? *error_ : reply;
  // After etcd was restored from a backup, our revision lies in the future.
  if (cause.status == kGone || cause.body.contains("ResourceVersionTooLarge")) revision_.clear();
  fail(cause.is_ok() ? Reply{.body = "a watch ended at once"} : cause, now);
}

void Reflector::fail(const Reply& reply, Time now) {
  is_current_ = false;
  problem_ = reply.why();
  not_before_ = now + std::max(backoff_.next(), reply.retry_after);
}

}  // namespace esaas::kubernetes
