// The pure parts of the copier.

#include <gtest/gtest.h>

#include "reconcilers/fleet/preview/write_block.h"
#include "reconcilers/runtime/copy/definitions.h"
#include "reconcilers/runtime/copy/differences.h"
#include "reconcilers/runtime/copy/parts.h"
#include "reconcilers/runtime/copy/receipts.h"
#include "reconcilers/runtime/host/pace.h"

namespace esaas::copy {
namespace {

Json json(std::string_view text) { return parse_json(text).value(); }

/// Ids are letters and scores digits: "a2b1".
Json hits(std::string_view text, int total = 100) {
  Array list;
  for (; !text.empty(); text.remove_prefix(2))
    list.push_back(Object{{"_id", text.substr(0, 1)}, {"_score", text[1] - '0'}});
  return Object{{"hits", Object{{"total", total}, {"hits", list}}}};
}

TEST(Copy, KeepsTheBytesOfSourcesAndRejectsCutAnswers) {
  const std::string source = R"({"b":1.0, "_source":{"a":"\\\"}"},"c":1e999})";
  const std::string answer = R"({"_id":"_source","_source":)" + source + "}";
  EXPECT_EQ(parse_keeping_sources(answer).value().sources, std::vector{source});
  for (std::size_t size = 0; size < answer.size(); ++size) EXPECT_FALSE(parse_keeping_sources(answer.substr(0, size)));
}

TEST(Copy, KeepsItsPaceAndEarnsNothingByAPause) {
  using std::chrono::milliseconds;
  loop::Pace pace;
  pace.limit(2);
  loop::Pace::Moment now = loop::Pace::Moment() + std::chrono::hours{1};
  int pages = 0;
  for (const auto end = now + std::chrono::seconds{10}; now < end; now += milliseconds{10}) {
    if (!pace.allows(now)) continue;
    pace.allows(now, 1 << 20);
    ++pages;
  }
  EXPECT_NEAR(pages, 20, 1);
  EXPECT_FALSE(pace.allows(now, 100 << 20));
  pace.limit(0);
  EXPECT_TRUE(pace.allows(now));
}

TEST(Copy, KeysHoldAnyText) {
  const Document back = Document::from_key(Document{.type = "1:", .id = "3:x", .routing = ":"}.key());
  EXPECT_EQ(back.type + " " + back.id + " " + back.routing, "1: 3:x :");
}

TEST(Copy, TranslatesStringsThereAndBack) {
  Notes notes;
  const Json old =
      json(R"({"properties":{"type":{"type":"string","fields":{"raw":{"type":"string","index":"not_analyzed"}}}}})");
  const Json current = Translation{"2.3.3", "opensearch 2.19.4", notes}.mapping(old);
  EXPECT_EQ(json_at(current, {"properties", "type"}),
            json(R"({"type":"text","fielddata":true,"fields":{"raw":{"type":"keyword"}}})"));
  EXPECT_EQ(Json(Translation{"opensearch 2.19.4", "2.3.3", notes}.mapping(current)), old);
  EXPECT_TRUE(mappings_conflict(old, current));
  EXPECT_TRUE(missing_fields(old, old).empty());
}

TEST(Copy, TakesBackADynamicThatOnlyTheTargetHas) {
  const Json wanted = json(R"({"properties":{"a":{"dynamic":"false","properties":{"b":{"properties":{}}}}}})");
  const Json existing =
      json(R"({"dynamic":"strict","properties":{"a":{"properties":{"b":{"dynamic":"strict","properties":{}}}}}})");
  const Json result = with_dynamic_of_source(wanted, existing);
  EXPECT_EQ(json_at(result, {"dynamic"}), true);
  EXPECT_EQ(json_at(result, {"properties", "a", "properties", "b", "dynamic"}), "false");
  EXPECT_EQ(Json(with_dynamic_of_source(wanted, wanted)), wanted);
}

TEST(Copy, NotesSettingsThatItLeavesOut) {
  Notes notes;
  const Object flat = flat_settings(json(R"({"index":{"uuid":"u","lifecycle":{"name":"x"},"gc_deletes":"1s"}})"));
  EXPECT_EQ(serialize(Translation{"9.2.0", "2.3.3", notes}.settings(flat)), R"({"gc_deletes":"1s"})");
  EXPECT_EQ(notes, Notes{"The setting index.lifecycle.name is left out."});
}

TEST(Copy, RefusesWhatIsNotInTheSource) {
  for (const char* mapping :
       {R"({"_parent":{"type":"p"}})", R"({"_ttl":{"enabled":true}})", R"({"_source":{"enabled":false}})"}) {
    Index index;
    index.mappings = Object{{"item", json(mapping)}};
    EXPECT_TRUE(failed_with(check_copyable(index, "2.3.3"), ErrorCode::kInvalidArgument)) << mapping;
  }
}

TEST(Copy, RunsOnlySearches) {
  for (const char* path : {"", "/", "/a/_delete_by_query", "/a/_update/_search", "/_scripts/_search", "/_search/scroll",
                           "/a?x=/_search", "/a#/_search", "/%5Fscripts/_search", "/a//_search"}) {
    EXPECT_FALSE(plan_search({path, ""})) << path;
  }
  EXPECT_EQ(plan_search({"/a/_doc/_search", "{}"})->method, "GET");
  EXPECT_EQ(plan_search({"/a/_search?scroll=1m&size=1", ""})->path, "/a/_search?size=1");
}

TEST(Copy, TitlesHoldNoValues) {
  EXPECT_EQ(plan_search({"/a/_search?q=secret", R"({"query":{"terms":{"name":["secret",1]}}})"})->title,
            "/a/_search?q=? {query:{terms:{name:?}}}");
}

TEST(Copy, ToleratesTiesAndPendingWrites) {
  EXPECT_EQ(difference({}, hits("a2b2c1"), hits("b5a5d3"), 0), "");
  EXPECT_EQ(difference({}, hits("a3b2c1"), hits("b3a2c1"), 0), "the top hits differ");
  EXPECT_EQ(difference({}, hits("a1", 1), hits("b1", 1), 0), "the top hits differ");
  EXPECT_EQ(difference({}, hits("a1", 12), hits("b1", 10), 2), "");
  EXPECT_NE(difference({}, hits("a1", 13), hits("b1", 10), 2), "");
  EXPECT_EQ(difference({}, hits("", 20), json(R"({"hits":{"total":{"value":10,"relation":"gte"}}})"), 0), "");
}

TEST(Copy, ComparesAggregationsUpToRounding) {
  const auto sum = [](double value) { return Object{{"aggregations", Object{{"sum", Object{{"value", value}}}}}}; };
  EXPECT_EQ(difference({}, sum(0.1 + 0.2), sum(0.3), 0), "");
  EXPECT_EQ(difference({}, sum(0.3), sum(0.31), 0), "the aggregations differ");
}

TEST(Copy, TakesNoStampWhileAPrimaryStarts) {
  std::string state = "INITIALIZING";
  const Side side{"2.3.3",
                  [&](const std::string&, const std::string&, const std::string&) -> Result<es::RequestAnswer> {
                    const auto copy = [](const std::string& its_state) {
                      return json(R"([{"routing":{"primary":true,"state":")" + its_state + R"("}}])");
                    };
                    const Object books{{"shards", Object{{"0", copy("STARTED")}, {"1", copy(state)}}}};
                    return es::RequestAnswer{200, serialize(Object{{"indices", Object{{"books", books}}}})};
                  }};
  Index index;
  index.name = "books";
  index.settings = Object{{"number_of_shards", "2"}};
  EXPECT_TRUE(failed_with(stamp_of(side, index), ErrorCode::kUnavailable));
  state = "STARTED";
  EXPECT_NE(stamp_of(side, index).value(), "");
}

TEST(Copy, SplitsAReadUntilItsAnswersFitAndSkipsNoIndex) {
  std::string silent = "none";
  const Side side{"2.3.3",
                  [&](const std::string&, const std::string& path, const std::string&) -> Result<es::RequestAnswer> {
                    if (path == "/*" || path.size() > 4 || path.contains(silent))
                      return fail(ErrorCode::kUnavailable, "too large");
                    return es::RequestAnswer{200, serialize(Object{{"path", path}})};
                  }};
  std::string seen;
  const PartsRead read{side, "/*", "", 100, [&](const Json& part) { seen += text_at(part, {"path"}); }};
  const std::vector<std::string> names{"a", "b", "c", "d", "e"};
  EXPECT_TRUE(read_in_parts(read, names));
  EXPECT_EQ(seen, "/a,b/c,d/e");
  silent = "d";
  EXPECT_TRUE(failed_with(read_in_parts(read, names), ErrorCode::kUnavailable));
}

TEST(Copy, EstimatesTheBlockFromAPassAndTheMastersDelay) {
  state::Cluster follower;
  follower.mutable_following()->set_source("a");
  model::Request request;
  request.mutable_switch_over();
  const Meter meter{.pass_us = 4'000'000, .master_us = 2'000'000};
  EXPECT_EQ(reconcile::write_block_outlook(follower, request, &meter).at(0),
            "Writes would be blocked for about 45.0s; a recent pass took 4.0s.");
  request.mutable_switch_over()->set_force(true);
  EXPECT_TRUE(reconcile::write_block_outlook(follower, request, &meter).empty());
}

}  // namespace
}  // namespace esaas::copy
