#include "reconcilers/runtime/indexer/delivery.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "core/base/backoff.h"
#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/runtime/indexer/faults.h"

namespace esaas::indexer {
namespace {

namespace json = boost::json;
using Documents = std::vector<Document>;
using Action = Document::Action;

constexpr Duration kFirstPause = std::chrono::milliseconds{100};
constexpr Duration kLongestPause = std::chrono::seconds{5};
/// About two minutes. After that a possible duplicate is better than an indexer that waits for a red index.
constexpr std::uint32_t kPartialSearchesMax = 30;
constexpr std::uint32_t kUnclearTriesMax = 3;
constexpr std::size_t kIndicesPerSearch = 10;
constexpr std::size_t kAnyNumber = SIZE_MAX / 2;
constexpr int kTooLarge = 413;
constexpr std::string_view kType = "events";

json::value parsed(const std::string& text) {
  json::error_code error;
  return json::parse(text, error);
}

std::string reason_of(const json::value& error) {
  std::string reason(string_at(error, {"reason"}));
  for (const json::value* cause = &json_at(error, {"caused_by"}); cause->is_object();
       cause = &json_at(*cause, {"caused_by"}))
    reason.append(": ").append(string_at(*cause, {"reason"}));
  return reason;
}

/// An alias without a write index, as all are before 6.4, leaves an index when it rolls over.
std::string former_indices_of(std::string_view alias) {
  if (alias.ends_with("-write") || alias.ends_with("_write")) alias.remove_suffix(std::string_view("-write").size());
  return std::string(alias) + "-00*";
}

/// The engines name an item by its action, but 2.x calls some that fail "index".
const json::value& outcome_in(const json::value& item) {
  return object_at(item).empty() ? item : object_at(item).begin()->value();
}

/// Its owner has closed a past day's index, or made it read-only. Today's documents must not wait for that.
bool is_shut(const json::value& error) {
  const std::string_view type = string_at(error, {"type"});
  const std::string_view reason = string_at(error, {"reason"});
  return type == "index_closed_exception" ||
         (type == "cluster_block_exception" &&
          (reason.contains("FORBIDDEN/4/") || reason.contains("FORBIDDEN/5/") || reason.contains("FORBIDDEN/8/")));
}

class DeliveryRun {
 public:
  DeliveryRun(const Delivery& delivery, Documents documents) : delivery_(delivery), left_(std::move(documents)) {}

  bool run() {
    for (std::uint32_t failures = 0; !left_.empty();) {
      auto done = check_alias();
      if (done) done = leave_out_existing();
      if (done && !left_.empty()) done = write();
      if (done) continue;
      delivery_.complain(done.error().detail);
      if (!delivery_.rest(doubled(kFirstPause, failures++, kLongestPause))) return false;
    }
    return true;
  }

 private:
  using Ids = std::set<std::string, std::less<>>;
  struct Found {
    Ids indexed;
    Ids rejected;
  };

  /// A write would create an index of the alias's name, which never rolls over, or go into somebody's index.
  [[nodiscard]] Result<void> check_alias() const {
    const Destination& destination = delivery_.destination;
    if (!destination.must_be_alias) return {};
    ESAAS_TRY(const auto answer,
              delivery_.ask({"GET", "/" + destination.index + "/_settings?filter_path=*.settings.index.uuid", {}}));
    if (answer.status != 404 && !object_at(parsed(answer.body)).contains(destination.index)) return {};
    return fail(ErrorCode::kUnavailable,
                destination.index + " is no alias: declare it, or repair the declared content.");
  }

  /// An id is unique in one index only, and an alias or a data stream may have rolled over since the first attempt.
  Result<void> leave_out_existing() {
    std::set<std::string> names;
    json::array ids;
    for (const Document& document : left_) {
      if (!document.may_exist) continue;
      names.insert({document.index, delivery_.destination.rejected()});
      if (delivery_.destination.dated == Dated::kNo) {
        names.insert({document.index + "-00*", former_indices_of(document.index)});
      }
      ids.emplace_back(document.id);
    }
    const std::vector<std::string> indices(names.begin(), names.end());
    Found found;
    for (auto first = indices.begin(); first != indices.end();) {
      const auto last = first + std::min<std::ptrdiff_t>(kIndicesPerSearch, indices.end() - first);
      ESAAS_CHECK(find(fmt::format("/{}", fmt::join(first, last, ",")), ids, found));
      first = last;
    }
    if (!found.indexed.empty() || !found.rejected.empty()) delivery_.note_repeat();
    Documents missing;
    for (Document& document : left_) {
      const bool was_sought = std::exchange(document.may_exist, false);
      document.has_record |= was_sought && found.rejected.contains(document.id);
      if (was_sought && found.indexed.contains(document.id)) {
        forget_record(document, missing);
      } else {
        missing.push_back(std::move(document));
      }
    }
    left_ = std::move(missing);
    return {};
  }

  void forget_record(const Document& indexed, Documents& into) const {
    if (indexed.has_record)
      into.push_back({.index = delivery_.destination.rejected(), .id = indexed.id, .action = Action::kForget});
  }

  Result<void> find(const std::string& indices, const json::array& ids, Found& found) {
    const json::object query{
        {"size", 2 * ids.size()}, {"_source", false}, {"query", json::object{{"ids", json::object{{"values", ids}}}}}};
    ESAAS_TRY(const auto refreshed, delivery_.ask({"POST", indices + "/_refresh?ignore_unavailable=true", {}}));
    ESAAS_TRY(
        const auto searched,
        delivery_.ask({"POST",
                       indices + "/_search?ignore_unavailable=true&filter_path=_shards,hits.hits._id,hits.hits._index",
                       json::serialize(query)}));
    const json::value answer = parsed(searched.body);
    const bool is_whole = refreshed.status == 200 && number_at(parsed(refreshed.body), {"_shards", "failed"}) == 0 &&
                          searched.status == 200 &&
                          number_at(answer, {"_shards", "successful"}) >= number_at(answer, {"_shards", "total"});
    if (!is_whole && ++partial_searches_ <= kPartialSearchesMax) {
      return fail(ErrorCode::kUnavailable,
                  fmt::format("Not all shards of {} can be searched for repeated messages (refresh {}, search {}).",
                              indices.substr(1), refreshed.status, searched.status));
    }
    if (!is_whole) delivery_.complain("Messages are written without a complete search, and may be indexed twice.");
    const std::string rejected = delivery_.destination.rejected();
    for (const json::value& hit : array_at(answer, {"hits", "hits"}))
      (string_at(hit, {"_index"}) == rejected ? found.rejected : found.indexed).emplace(string_at(hit, {"_id"}));
    return {};
  }

  /// Otherwise a first rejected document that looks like a date would decide the type of its field, a template for all
  /// indices could refuse long ones, and a cluster of one node would turn yellow.
  Result<void> create_index_of_rejections() const {
    const json::object text{{"type", delivery_.destination.has_strings ? "string" : "text"}};
    json::value mappings{
        {"date_detection", false},
        {"properties", json::object{{"@timestamp", json::object{{"type", "date"}}}, {"document", text}}}};
    if (delivery_.destination.needs_type) mappings = json::object{{kType, mappings}};
    const json::object body{{"settings", json::object{{"number_of_shards", 1}, {"auto_expand_replicas", "0-1"}}},
                            {"mappings", mappings}};
    ESAAS_CHECK(delivery_.ask({"PUT", "/" + delivery_.destination.rejected(), json::serialize(body)}));
    return {};
  }

  [[nodiscard]] std::string bulk_body(std::size_t count) const {
    const Destination& destination = delivery_.destination;
    std::string body;
    // Names of indices, topics and pipelines hold nothing that JSON escapes.
    for (const Document& document : std::span(left_).first(count)) {
      const bool replaces = document.action == Action::kReject && document.has_record;
      body.append(document.action == Action::kForget ? R"({"delete")" : replaces ? R"({"index")" : R"({"create")");
      body.append(R"(:{"_index":")").append(document.index).append(R"(","_id":")").append(document.id);
      if (destination.needs_type) body.append(R"(","_type":")").append(kType);
      if (!destination.pipeline.empty() && document.action == Action::kIndex)
        body.append(R"(","pipeline":")").append(destination.pipeline);
      body.append("\"}}\n");
      if (document.action != Action::kForget) body.append(document.source).append("\n");
    }
    return body;
  }

  Result<void> write() {
    const std::size_t count = std::min({count_max_, suspects_max_, left_.size()});
    const std::span<Document> sent = std::span(left_).first(count);
    if (std::ranges::count(sent, Action::kReject, &Document::action) != 0) ESAAS_CHECK(create_index_of_rejections());
    std::string path = "/_bulk?timeout=30s&filter_path=items.*.status,items.*.error,items.*._id";
    if (!delivery_.destination.pipeline.empty()) path += ",items.*._index";
    const auto answer = delivery_.ask({"POST", path, bulk_body(count)});
    if (answer && answer->status == kTooLarge) return shrink(count);
    const json::value body = answer ? parsed(answer->body) : json::value();
    const json::array& items = array_at(body, {"items"});
    if (items.size() == count) return judge(items);
    for (Document& document : sent) document.may_exist = document.action == Action::kIndex;
    if (!answer) return fail(ErrorCode::kUnavailable, "The cluster does not answer: " + answer.error().detail);
    return fail(ErrorCode::kUnavailable, fmt::format("The cluster answered {} to a bulk request: {}", answer->status,
                                                     es::reason_of_error(answer->body)));
  }

  Result<void> shrink(std::size_t count) {
    count_max_ = (count + 1) / 2;
    if (count > 1) return {};
    Document& document = left_.front();
    if (document.action == Action::kReject && !document.is_cut) {
      document = shortened(std::move(document));
      return {};
    }
    if (document.action != Action::kIndex)
      return fail(ErrorCode::kUnavailable, "The cluster refuses even small requests.");
    document.source = abridged(std::move(document.source), kafka::kHeadBytes);
    document.is_cut = true;
    document =
        rejection_of(document, delivery_.destination, kTooLarge, "too_large",
                     "It exceeds http.max_content_length. Only its beginning is kept; its id names the message.");
    return {};
  }

  /// OpenSearch lists the documents that a pipeline fails or drops in the order of the processors, not of the request.
  void order_like(const json::array& items) {
    const auto id_at = [&](std::size_t i) { return string_at(outcome_in(items[i]), {"_id"}); };
    std::map<std::string, std::size_t, std::less<>> misplaced;
    for (std::size_t i = 0; i < items.size(); ++i) {
      if (id_at(i) != left_[i].id) misplaced[left_[i].id] = i;
    }
    for (std::size_t i = 0; i < items.size(); ++i) {
      const auto found = misplaced.find(id_at(i));
      if (found == misplaced.end()) continue;  // it is in place, or the pipeline has set another id
      const std::size_t other = found->second;
      std::swap(left_[i], left_[other]);
      misplaced[left_[other].id] = other;
      misplaced.erase(found);
    }
  }

  Result<void> judge(const json::array& items) {
    order_like(items);
    Documents again;
    std::string waits;
    Documents suspects;
    for (std::size_t i = 0; i < items.size(); ++i) {
      const json::value& item = outcome_in(items[i]);
      // OpenSearch blames all documents of a request for one that its pipeline cannot parse. Halving finds that one.
      if (items.size() > 1 && string_at(item, {"error", "reason"}).starts_with("Failed to parse content")) {
        suspects.push_back(std::move(left_[i]));
      } else if (std::string why = judge_one(item, left_[i], again); !why.empty()) {
        waits = std::move(why);
      }
    }
    suspects_max_ = suspects.empty() ? std::min(2 * suspects_max_, kAnyNumber) : (suspects.size() + 1) / 2;
    left_.erase(left_.begin(), left_.begin() + std::ssize(items));
    left_.insert(left_.begin(), std::move_iterator(suspects.begin()), std::move_iterator(suspects.end()));
    left_.insert(left_.end(), std::move_iterator(again.begin()), std::move_iterator(again.end()));
    if (!waits.empty()) return fail(ErrorCode::kUnavailable, std::move(waits));
    return {};
  }

  /// Adds what has to be written next. Gives the reason to wait before that, if there is one.
  std::string judge_one(const json::value& item, Document& document, Documents& again) {
    const json::value& error = json_at(item, {"error"});
    const std::int64_t status = number_at(item, {"status"});
    if (status / 100 == 2 || status == 409 || (status == 404 && document.action == Action::kForget)) {
      if (document.action == Action::kIndex) forget_record(document, again);
      if (document.action == Action::kReject) delivery_.note_rejection(document);
      return {};
    }
    const Fault fault = document.is_late && is_shut(error) ? Fault::kUnclear : fault_of(item, document.index);
    const bool is_its_fault =
        fault == Fault::kOfDocument || (fault == Fault::kUnclear && ++unclear_[document.id] >= kUnclearTriesMax);
    const std::string_view type = string_at(error, {"type"});
    if (is_its_fault && document.action == Action::kIndex) {
      again.push_back(rejection_of(document, delivery_.destination, status, type, reason_of(error)));
      return {};
    }
    if (is_its_fault && document.action == Action::kReject && !document.is_cut) {
      again.push_back(shortened(std::move(document)));
      return {};
    }
    std::string why = fmt::format("{} takes no writes ({} {}). {}", document.index, status, type,
                                  fault == Fault::kOfCluster ? abridged(reason_of(error), 300) : "");
    document.may_exist = status >= 500 && document.action == Action::kIndex;
    again.push_back(std::move(document));
    return why;
  }

  const Delivery& delivery_;
  Documents left_;
  std::size_t count_max_ = kAnyNumber;
  std::size_t suspects_max_ = kAnyNumber;
  std::uint32_t partial_searches_ = 0;
  std::map<std::string, std::uint32_t> unclear_;  // failed tries, by id
};

}  // namespace

bool Delivery::deliver(std::vector<Document> documents) const { return DeliveryRun(*this, std::move(documents)).run(); }

}  // namespace esaas::indexer
