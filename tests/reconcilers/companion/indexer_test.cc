// The indexer's documents, and their delivery to an engine that answers by a script.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include <deque>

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
  return document_of({"app", 2, offset, kProduced, std::move(value)}, destination, Time{});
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
  EXPECT_NE(document("a").id, document("a", 8).id);
  EXPECT_NE(document("a").id, document("b").id) << "the topic was recreated";
}

TEST(IndexerDocuments, AreDatedByKafkaSoARepeatGoesToTheSameIndex) {
  EXPECT_EQ(document("a", 7, {"logs", Dated::kDaily}).index, "logs-2026.01.15");
  EXPECT_EQ(document("a", 7, {"logs", Dated::kMonthly}).index, "logs-2026.01");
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
  EXPECT_THAT(asked_[3], StartsWith("POST /logs,logs-00*/_refresh"));
  EXPECT_THAT(asked_[5], AllOf(HasSubstr("second"), Not(HasSubstr("first"))));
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
