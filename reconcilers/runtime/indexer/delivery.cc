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

constexpr Duration kFirstPause = std::chrono::milliseconds{100};
constexpr Duration kLongestPause = std::chrono::seconds{5};
/// About two minutes. After that a possible duplicate is better than an indexer that waits for a red index.
constexpr std::uint32_t kPartialSearchesMax = 30;
constexpr std::uint32_t kUnclearTriesMax = 3;
constexpr std::size_t kIndicesPerSearch = 10;
constexpr std::size_t kKeptOfTooLarge = std::size_t{64} << 10;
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

class DeliveryRun {
 public:
  DeliveryRun(const Delivery& delivery, Documents documents) : delivery_(delivery), left_(std::move(documents)) {}

  bool run() {
    for (std::uint32_t failures = 0; !left_.empty();) {
      auto done = leave_out_existing();
      if (done && !left_.empty()) done = write();
      if (done) continue;
      delivery_.complain(done.error().detail);
      if (!delivery_.rest(doubled(kFirstPause, failures++, kLongestPause))) return false;
    }
    return true;
  }

 private:
  /// An id is unique in one index only, and an alias or a data stream may have rolled over since the first attempt.
  Result<void> leave_out_existing() {
    std::set<std::string> names;
    json::array ids;
    for (const Document& document : left_) {
      if (!document.may_exist) continue;
      names.insert(document.index);
      // An alias without a write index, as all are before 6.4, leaves an index when it rolls over.
      if (delivery_.destination.dated == Dated::kNo) names.insert(document.index + "-00*");
      ids.emplace_back(document.id);
    }
    const std::vector<std::string> indices(names.begin(), names.end());
    for (auto first = indices.begin(); first != indices.end();) {
      const auto last = first + std::min<std::ptrdiff_t>(kIndicesPerSearch, indices.end() - first);
      ESAAS_TRY(const auto found, find(fmt::format("/{}", fmt::join(first, last, ",")), ids));
      std::erase_if(left_, [&](const Document& one) { return one.may_exist && found.contains(one.id); });
      if (!found.empty()) delivery_.note_repeat();
      first = last;
    }
    for (Document& document : left_) document.may_exist = false;
    return {};
  }

  Result<std::set<std::string, std::less<>>> find(const std::string& indices, const json::array& ids) {
    const json::object query{
        {"size", ids.size()}, {"_source", false}, {"query", json::object{{"ids", json::object{{"values", ids}}}}}};
    ESAAS_TRY(const auto refreshed, delivery_.ask({"POST", indices + "/_refresh?ignore_unavailable=true", {}}));
    ESAAS_TRY(const auto searched,
              delivery_.ask({"POST", indices + "/_search?ignore_unavailable=true&filter_path=_shards,hits.hits._id",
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
    std::set<std::string, std::less<>> found;
    for (const json::value& hit : array_at(answer, {"hits", "hits"})) found.emplace(string_at(hit, {"_id"}));
    return found;
  }

  /// Otherwise a first rejected document that looks like a date would decide the type of its field, and a
  /// cluster of one node would turn yellow.
  Result<void> create_index_of_rejections() const {
    json::value mappings{{"date_detection", false},
                         {"properties", json::object{{"@timestamp", json::object{{"type", "date"}}}}}};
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
      body.append(R"({"create":{"_index":")").append(document.index).append(R"(","_id":")").append(document.id);
      if (destination.needs_type) body.append(R"(","_type":")").append(kType);
      if (!destination.pipeline.empty() && !document.is_rejection)
        body.append(R"(","pipeline":")").append(destination.pipeline);
      body.append("\"}}\n").append(document.source).append("\n");
    }
    return body;
  }

  Result<void> write() {
    const std::size_t count = std::min(count_max_, left_.size());
    const std::span<Document> sent = std::span(left_).first(count);
    if (std::ranges::any_of(sent, &Document::is_rejection)) ESAAS_CHECK(create_index_of_rejections());
    std::string path = "/_bulk?timeout=30s&filter_path=items.*.status,items.*.error,items.*._id";
    if (!delivery_.destination.pipeline.empty()) path += ",items.*._index";
    const auto answer = delivery_.ask({"POST", path, bulk_body(count)});
    if (answer && answer->status == kTooLarge) return shrink(count);
    const json::value body = answer ? parsed(answer->body) : json::value();
    const json::array& items = array_at(body, {"items"});
    if (items.size() == count) return judge(items);
    for (Document& document : sent) document.may_exist = !document.is_rejection;
    if (!answer) return fail(ErrorCode::kUnavailable, "The cluster does not answer: " + answer.error().detail);
    return fail(ErrorCode::kUnavailable, fmt::format("The cluster answered {} to a bulk request: {}", answer->status,
                                                     es::reason_of_error(answer->body)));
  }

  Result<void> shrink(std::size_t count) {
    count_max_ = (count + 1) / 2;
    if (count > 1) return {};
    Document& document = left_.front();
    if (document.is_rejection) return fail(ErrorCode::kUnavailable, "The cluster refuses even small requests.");
    document.source = abridged(std::move(document.source), kKeptOfTooLarge);
    document =
        rejection_of(document, delivery_.destination, kTooLarge, "too_large",
                     "It exceeds http.max_content_length. Only its beginning is kept; its id names the message.");
    return {};
  }

  /// OpenSearch lists the documents that a pipeline fails or drops in the order of the processors, not of the request.
  void order_like(const json::array& items) {
    const auto id_at = [&](std::size_t i) { return string_at(items[i], {"create", "_id"}); };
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
    std::size_t rejected = 0;
    for (std::size_t i = 0; i < items.size(); ++i) {
      const json::value& item = json_at(items[i], {"create"});
      const json::value& error = json_at(item, {"error"});
      const std::int64_t status = number_at(item, {"status"});
      if (status / 100 == 2 || status == 409) continue;
      Document& document = left_[i];
      const Fault fault = fault_of(item, document.index);
      const bool is_its_fault =
          fault == Fault::kOfDocument || (fault == Fault::kUnclear && ++unclear_[document.id] >= kUnclearTriesMax);
      const std::string_view type = string_at(error, {"type"});
      if (is_its_fault && !document.is_rejection) {
        again.push_back(rejection_of(document, delivery_.destination, status, type, reason_of(error)));
        ++rejected;
        continue;
      }
      waits = fmt::format("{} takes no writes ({} {}). {}", document.index, status, type,
                          fault == Fault::kOfCluster ? abridged(reason_of(error), 300) : "");
      document.may_exist = status >= 500 && !document.is_rejection;
      again.push_back(std::move(document));
    }
    left_.erase(left_.begin(), left_.begin() + std::ssize(items));
    left_.insert(left_.end(), std::move_iterator(again.begin()), std::move_iterator(again.end()));
    if (rejected != 0)
      delivery_.complain("Documents were rejected, and go to " + delivery_.destination.rejected() + ".");
    if (!waits.empty()) return fail(ErrorCode::kUnavailable, std::move(waits));
    return {};
  }

  const Delivery& delivery_;
  Documents left_;
  std::size_t count_max_ = SIZE_MAX / 2;
  std::uint32_t partial_searches_ = 0;
  std::map<std::string, std::uint32_t> unclear_;  // failed tries, by id
};

}  // namespace

bool Delivery::deliver(std::vector<Document> documents) const { return DeliveryRun(*this, std::move(documents)).run(); }

}  // namespace esaas::indexer
