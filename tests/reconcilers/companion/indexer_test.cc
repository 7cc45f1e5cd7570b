// The indexer's documents, and their delivery to an engine that answers by a script.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include <deque>

#include "core/base/hash.h"
#include "core/base/json_reading.h"
#include "reconcilers/runtime/indexer/delivery.h"
#include "reconcilers/runtime/indexer/faults.h"

namespace esaas::indexer {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::SizeIs;
using testing::StartsWith;

const Time kProduced = from_us(1'768'467'600'000'000);  // 2026-01-15T09:00:00Z

Document document(std::string value, std::int64_t offset = 7, const Destination& destination = {"logs"}) {
  return documents_of({"app", 2, offset, kProduced, std::move(value)}, destination, Time{}).at(0);
}

TEST(IndexerDocuments, KeepTheBytesOfAnObjectAndAddOnlyAMissingTime) {
  EXPECT_EQ(document("{\r\n\"n\": 12345678901234567890.10}").source,
            R"({"@timestamp":"2026-01-15T09:00:00.000Z",  "n": 12345678901234567890.10})");
  EXPECT_EQ(document("\xEF\xBB\xBF{\"@timestamp\":1}").source, R"({"@timestamp":1})");
  EXPECT_EQ(document("{ }").source, R"({"@timestamp":"2026-01-15T09:00:00.000Z" })");
}

TEST(IndexerDocuments, WrapWhateverIsNoObjectAndLoseNoByte) {
  for (const std::string text : {"plain \"text\"\n", "{broken", "[1]", "", "{} {}"})
    EXPECT_EQ(string_at(boost::json::parse(document(text).source), {"message"}), text);
  EXPECT_EQ(string_at(boost::json::parse(document("caf\xE9").source), {"message_hex"}), "636166e9");
}

TEST(IndexerDocuments, HaveTheSameIdOnlyForTheSameMessage) {
  EXPECT_THAT(document("a").id, StartsWith("app-2-7-"));
  EXPECT_EQ(document("a").id, document("a").id);
  EXPECT_EQ(document("a").id, "app-2-7-" + to_hex(to_bytes(blake2b_256("1768467600000000 a")).substr(0, 6)))
      << "as released versions make it";
  EXPECT_EQ(origin_of(document("a").id + ".2"), (Origin{{"app", 2}, 7}));
  EXPECT_NE(document("a").id, document("a", 8).id);
  EXPECT_NE(document("a").id, document("b").id) << "the topic was recreated";
}

TEST(IndexerDocuments, AreDatedByKafkaSoARepeatGoesToTheSameIndex) {
  EXPECT_EQ(document("a", 7, {"logs", Dated::kDaily}).index, "logs-2026.01.15");
  EXPECT_EQ(document("a", 7, {"logs", Dated::kMonthly}).index, "logs-2026.01");
}

std::string time_in(std::string message, Fields fields = Fields::kTimed) {
  return text_at(boost::json::parse(document(std::move(message), 7, {.fields = fields}).source), {"@timestamp"});
}

TEST(IndexerDocuments, TakeTheShippersTimeInAnyUnit) {
  for (const char* number : {"1798793540.95", "1798793540950", "1798793540950000", "1798793540950000000"})
    EXPECT_EQ(time_in(std::string(R"({"a":{"@timestamp":"}"},"@timestamp": )") + number + "}"),
              "2027-01-01T08:52:20.950Z");
  EXPECT_EQ(time_in(R"({"timestamp":"2027-01-01T16:52:20.950123456+08:00"})"), "2027-01-01T08:52:20.950Z");
  EXPECT_EQ(time_in("2027-01-01T08:52:20.950Z {hostname=web} text"), "2027-01-01T08:52:20.950Z");
  EXPECT_EQ(time_in(R"({"@timestamp":"1798793540.95"})"), "2027-01-01T08:52:20.950Z");
  for (const std::string blank : {"0", "null", "\"\""})
    EXPECT_EQ(time_in(R"({"@timestamp":)" + blank + "}"), "2026-01-15T09:00:00.000Z") << blank;
  EXPECT_EQ(time_in(R"({"timestamp":"yesterday"})"), "2026-01-15T09:00:00.000Z");
  EXPECT_EQ(time_in(R"({"@timestamp":1798793540})", Fields::kRaw), "1798793540");
}

TEST(IndexerDocuments, GetOneShapeForCommonFieldsOnRequest) {
  const std::string message = R"({"@timestamp":"x","n":1.10,"host":"a\"}","in":{"log":1},"log":"text"})";
  EXPECT_EQ(document(message).source, message);
  EXPECT_EQ(document(message, 7, {.fields = Fields::kEcs}).source,
            R"({"@timestamp":"x","n":1.10,"host":{"name":"a\"}"},"in":{"log":1},"message":"text"})");
}

TEST(IndexerDocuments, HaveNoDotsInTheLabelsOfKubernetes) {
  EXPECT_EQ(document(R"({"@timestamp":"x","kubernetes":{"labels":{"app":"a.b","app.kubernetes.io/name":"c"}}})", 7,
                     {.fields = Fields::kEcs})
                .source,
            R"({"@timestamp":"x","kubernetes":{"labels":{"app":"a.b","app_kubernetes_io/name":"c"}}})");
}

TEST(IndexerDocuments, KeepTheirFieldsDespiteAFlawInTheText) {
  const auto parsed = [](const std::string& text, const std::string& charset = {}) {
    return boost::json::parse(document(R"({"level":"error","text":")" + text, 7, {.charset = charset}).source);
  };
  EXPECT_EQ(text_at(parsed(R"(\ud83d\ude00 \ud83d"})"), {"text"}), "\U0001F600 \uFFFD");
  EXPECT_EQ(text_at(parsed(std::string("a\"}\0", 4)), {"text"}), "a");
  EXPECT_EQ(text_at(parsed("\xB4\xED\xCE\xF3\"}", "gbk"), {"text"}), "错误");
  const auto unnamed = parsed("\xB4\xED\xCE\xF3\"}");
  EXPECT_EQ(text_at(unnamed, {"level"}), "error");
  EXPECT_THAT(text_at(unnamed, {"message_hex"}), HasSubstr("b4edcef3"));
}

TEST(IndexerDocuments, AreOneForEachRecordOfOpenTelemetry) {
  const auto field = [](char tag, const std::string& value) {
    return std::string{tag, static_cast<char>(value.size())} + value;
  };
  // The time is 2027-01-01T08:52:20Z; severity 17 is ERROR.
  const std::uint64_t nanoseconds = 1'798'793'540'000'000'000;
  std::string entry = "\x09";
  for (unsigned shift = 0; shift < 64; shift += 8) entry += static_cast<char>(nanoseconds >> shift);
  entry += "\x10\x11" + field('\x2A', field('\x0A', "failed")) + field('\x4A', "\x01\xFF");
  const std::string resource = field('\x0A', field('\x0A', "service.name") + field('\x12', field('\x0A', "shop")));
  const std::string batch =
      field('\x0A', field('\x0A', resource) + field('\x12', field('\x12', entry) + field('\x12', entry)));
  const auto documents = documents_of({"app", 2, 7, kProduced, batch}, {.has_strings = true}, Time{});
  ASSERT_THAT(documents, SizeIs(2));
  EXPECT_NE(documents[0].id, documents[1].id);
  EXPECT_EQ(documents[1].source,
            R"({"service":{"name":"shop"},"resource":{"service_name":"shop"},"@timestamp":"2027-01-01T08:52:20.000Z",)"
            R"("message":"failed","log":{"level":"ERROR"},"trace":{"id":"01ff"}})");
}

class IndexerDelivery : public testing::Test {
 protected:
  void answer(unsigned status, std::string body = "{}") {
    script_.emplace_back(es::RequestAnswer{status, std::move(body)});
  }
  void answer_items(std::initializer_list<std::string_view> items) {
    std::string all;
    for (const std::string_view item : items)
      all.append(all.empty() ? "" : ",").append(R"({"create":)").append(item) += "}";
    answer(200, R"({"items":[)" + all + "]}");
  }
  void answer_search(const std::string& hits, int successful = 2) {
    answer(200);
    answer(200, R"({"_shards":{"total":2,"successful":)" + std::to_string(successful) + R"(},"hits":{"hits":[)" + hits +
                    "]}}");
  }

  /// It is told to stop when the script has ended.
  bool deliver() {
    const auto ask = [&](const es::SettingRequest& request) -> Result<es::RequestAnswer> {
      asked_.push_back(request.method + " " + request.path + " " + request.body);
      if (script_.empty()) return fail(ErrorCode::kUnavailable, "the script has ended");
      auto next = std::move(script_.front());
      script_.pop_front();
      return next;
    };
    const Delivery delivery{
        {"logs"}, ask, [&](Duration) { return !script_.empty(); }, [&](const std::string& why) { complaints_ += why; }};
    return delivery.deliver(documents_);
  }

  static constexpr std::string_view kCreated = R"({"status":201})";
  std::vector<Document> documents_{document("first", 1), document("second", 2)};
  std::deque<Result<es::RequestAnswer>> script_;
  std::vector<std::string> asked_;
  std::string complaints_;
};

TEST_F(IndexerDelivery, FindsTheOneDocumentForWhichAllAreBlamed) {
  const std::string_view blamed = R"({"status":400,"error":{"reason":"Failed to parse content to map"}})";
  answer_items({blamed, blamed});
  answer_items({kCreated});
  answer_items({blamed});
  answer(200);
  answer_items({kCreated});
  EXPECT_TRUE(deliver());
  EXPECT_THAT(asked_.back(), testing::AllOf(HasSubstr("rejected-logs"), HasSubstr("second"), Not(HasSubstr("first"))));
}

TEST_F(IndexerDelivery, CountsAConflictAsDelivered) {
  answer_items({kCreated, R"({"status":409})"});
  EXPECT_TRUE(deliver());
  EXPECT_THAT(asked_, ElementsAre(StartsWith("POST /_bulk")));
}

TEST_F(IndexerDelivery, WaitsForEachTroubleOfTheIndexAndRejectsNothing) {
  for (
      const char* item :
      {R"({"status":429})", R"({"status":403})", R"({"status":404})",
       R"({"status":400,"error":{"type":"index_closed_exception"}})",
       R"({"status":400,"error":{"type":"illegal_argument_exception","reason":"no write index is defined"}})",
       R"({"status":400,"error":{"type":"illegal_argument_exception","reason":"pipeline with id [a] does not exist"}})"}) {
    asked_.clear();
    answer_items({kCreated, item});
    answer_items({kCreated});
    EXPECT_TRUE(deliver()) << item;
    ASSERT_THAT(asked_, SizeIs(2)) << item;
    EXPECT_THAT(asked_[1], AllOf(HasSubstr("second"), Not(HasSubstr("first")), Not(HasSubstr("rejected")))) << item;
  }
}

TEST_F(IndexerDelivery, IsNotDoneUntilARejectedDocumentIsKept) {
  const std::string_view refused = R"({"status":400,"error":{"type":"mapper_parsing_exception",)"
                                   R"("reason":"no write index","caused_by":{"reason":"not a long"}}})";
  answer_items({refused, kCreated});
  EXPECT_FALSE(deliver());
  answer_items({refused, kCreated});
  answer(200);
  answer_items({kCreated});
  EXPECT_TRUE(deliver());
  EXPECT_THAT(asked_.back(), AllOf(HasSubstr("rejected-logs"), HasSubstr("index: not a long"), HasSubstr("first")));
  EXPECT_THAT(complaints_, Not(HasSubstr("not a long"))) << "a reason may quote the document";
}

// The errors of pipelines are shortened answers of OpenSearch 2.19.1.
TEST(IndexerFaults, AreToldWithoutAHeaderAndWhateverTheMessageSays) {
  const auto fault = [](int status, const char* error) {
    return fault_of(boost::json::object{{"status", status}, {"error", boost::json::parse(error)}}, "logs");
  };
  EXPECT_EQ(fault(500, R"({"type":"find_match","reason":"Unable to find match"})"), Fault::kOfDocument);
  EXPECT_EQ(fault(500, R"({"type":"fail_processor_exception","reason":"no write index is defined"})"),
            Fault::kOfDocument);
  EXPECT_EQ(fault(400, R"({"type":"illegal_argument_exception","reason":"value: [no write index is defined]"})"),
            Fault::kOfDocument);
  EXPECT_EQ(fault(400, R"({"type":"invalid_index_name_exception","index":"Ab"})"), Fault::kOfDocument);
  EXPECT_EQ(fault(400, R"({"type":"invalid_index_name_exception","index":"logs"})"), Fault::kOfCluster);
  EXPECT_EQ(fault(500, R"({"type":"node_closed_exception"})"), Fault::kOfCluster);
  EXPECT_EQ(fault(500, R"({"type":"exception","caused_by":{"type":"i_o_exception"}})"), Fault::kOfCluster);
  EXPECT_EQ(fault(500, R"({"type":"exception","shard":"0"})"), Fault::kOfCluster);
}

TEST_F(IndexerDelivery, MatchesTheItemsOfAnAnswerByTheirIds) {
  answer_items(
      {R"({"status":400,"_id":")" + documents_[1].id + "\"}", R"({"status":200,"_id":")" + documents_[0].id + "\"}"});
  answer(200);
  answer_items({kCreated});
  EXPECT_TRUE(deliver());
  EXPECT_THAT(asked_.back(), AllOf(HasSubstr("second"), Not(HasSubstr("first"))));
}

TEST_F(IndexerDelivery, RejectsForAnUnknownErrorOnlyWhenItRepeats) {
  const std::string_view failed = R"({"status":500,"error":{"type":"class_cast_exception","reason":"secret"}})";
  answer_items({failed, kCreated});
  for (int i = 0; i < 2; ++i) {
    answer_search("");
    answer_items({failed});
  }
  answer(200);
  answer_items({kCreated});
  EXPECT_TRUE(deliver());
  EXPECT_THAT(asked_, SizeIs(9));
  EXPECT_THAT(asked_.back(), AllOf(HasSubstr("rejected-logs"), HasSubstr("first")));
  EXPECT_THAT(complaints_, Not(HasSubstr("secret")));
}

TEST_F(IndexerDelivery, SearchesAllShardsForWhatALostAnswerMayHaveWritten) {
  script_.emplace_back(fail(ErrorCode::kUnavailable, "connection reset"));
  answer_search("", 1);
  answer_search(R"({"_id":")" + documents_[0].id + "\"}");
  answer_items({kCreated});
  EXPECT_TRUE(deliver());
  ASSERT_THAT(asked_, SizeIs(6));
  EXPECT_THAT(asked_[3], StartsWith("POST /logs,logs-00*,rejected-logs/_refresh"));
  EXPECT_THAT(asked_[5], AllOf(HasSubstr("second"), Not(HasSubstr("first"))));
}

TEST_F(IndexerDelivery, RemovesTheRecordOfADocumentThatIsIndexedAfterAll) {
  for (Document& one : documents_) one.may_exist = true;
  const auto hit = [&](std::size_t which, const std::string& index) {
    return R"({"_index":")" + index + R"(","_id":")" + documents_[which].id + "\"}";
  };
  answer_search(hit(0, "logs-000001") + "," + hit(0, "rejected-logs") + "," + hit(1, "rejected-logs"));
  answer_items({R"({"status":200})", kCreated});
  answer_items({R"({"status":404})"});
  EXPECT_TRUE(deliver());
  ASSERT_THAT(asked_, SizeIs(4));
  const auto removal = [&](std::size_t which) {
    return HasSubstr(R"({"delete":{"_index":"rejected-logs","_id":")" + documents_[which].id);
  };
  EXPECT_THAT(asked_[2], AllOf(removal(0), HasSubstr("second"), Not(HasSubstr("first")), Not(removal(1))));
  EXPECT_THAT(asked_[3], removal(1));
}

TEST_F(IndexerDelivery, SearchesTheIndicesThatAWriteAliasHasLeft) {
  documents_ = {document("first", 1, {"web-write"})};
  documents_[0].may_exist = true;
  EXPECT_FALSE(deliver());
  EXPECT_THAT(asked_.front(), HasSubstr("web-00*"));
}

TEST_F(IndexerDelivery, ShortensARecordThatIsRefusedItself) {
  documents_ = {document(std::string(40'000, 'x'))};
  for (int i = 0; i < 2; ++i) {
    answer_items({R"({"status":400,"error":{"type":"illegal_argument_exception"}})"});
    answer(200);
  }
  answer_items({kCreated});
  EXPECT_TRUE(deliver());
  EXPECT_THAT(asked_.back(), AllOf(HasSubstr(R"("is_cut":true)"), SizeIs(testing::Lt(10'000U))));
}

TEST_F(IndexerDelivery, TakesNoAnswerWithoutEachItemForAnAcknowledgement) {
  answer_items({kCreated});
  EXPECT_FALSE(deliver());
  answer(200, "<html>");
  EXPECT_FALSE(deliver());
}

TEST_F(IndexerDelivery, HalvesARequestThatIsTooLarge) {
  answer(413);
  answer_items({kCreated});
  answer(413);
  answer(200);
  answer_items({kCreated});
  EXPECT_TRUE(deliver());
  EXPECT_THAT(asked_.back(), AllOf(HasSubstr("rejected-logs"), HasSubstr("too_large"), HasSubstr("second")));
}

}  // namespace
}  // namespace esaas::indexer
