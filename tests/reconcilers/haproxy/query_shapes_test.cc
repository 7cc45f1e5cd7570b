#include "reconcilers/fleet/reports/query_shapes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace esaas::reports {
namespace {

TEST(QueryShapes, KeepKeysAndFieldsInOneOrder) {
  EXPECT_EQ(shape_of_body(R"({"size": 5, "query": {"terms": {"user": ["a", "b", 3]}}})"),
            R"({"query":{"terms":{"user":[?]}},"size":?})");
  EXPECT_EQ(shape_of_body(R"({"aggs":{"a":{"terms":{"field":"host"}}}})"),
            R"({"aggs":{"a":{"terms":{"field":"host"}}}})");
  EXPECT_EQ(shape_of_path("/logs-2026.01.15/_search?size=1&q=secret&more"), "/logs-*/_search?q&size");
}

TEST(QueryShapes, ShowNoValueWhereverTheBodyIsCutOff) {
  const std::string body =
      R"({"query":{"bool":{"must":[{"term":{"field":"ZZ"}},{"match":{"a":"Z\":Z"}},{"ids":{"values":[77]}}]}}})";
  for (std::size_t length = 0; length <= body.size(); ++length)
    EXPECT_EQ(shape_of_body(body.substr(0, length)).find_first_of("Z7"), std::string::npos) << length;
  EXPECT_EQ(shape_of_body("ZZ"), "?");
  EXPECT_LT(shape_of_body("{\"a\":" + std::string(100'000, '[')).size(), 1000U);
}

}  // namespace
}  // namespace esaas::reports
