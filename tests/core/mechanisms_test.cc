// The small mechanisms of core/base that the whole program shares.

#include <gtest/gtest.h>

#include "core/base/backoff.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/url.h"

namespace esaas {
namespace {

TEST(Doubled, StopsAtTheLongestHoweverOftenItIsAsked) {
  using std::chrono::seconds;
  EXPECT_EQ(doubled(seconds{5}, 0, seconds{300}), seconds{5});
  EXPECT_EQ(doubled(seconds{5}, 5, seconds{300}), seconds{160});
  EXPECT_EQ(doubled(seconds{5}, 6, seconds{300}), seconds{300});
  EXPECT_EQ(doubled(seconds{5}, UINT32_MAX, seconds{300}), seconds{300});
}

TEST(JsonReading, ReadsWhatIsMissingOrOfAnotherKindAsEmpty) {
  const auto value = parse_json(R"({"a": {"text": "x", "number": 7, "flag": "true", "list": [1, "y"]}})").value();
  EXPECT_EQ(string_at(value, {"a", "text"}), "x");
  EXPECT_EQ(string_at(value.get_object(), {"a", "number"}), "");
  EXPECT_EQ(text_at(value, {"a", "number"}), "7");
  EXPECT_EQ(text_at(value, {"a", "text", "below"}), "");
  EXPECT_EQ(number_at(value, {"a", "number"}), 7);
  EXPECT_EQ(number_at(value, {"a", "text"}, -1), -1);
  EXPECT_TRUE(is_true(value, {"a", "flag"}));
  EXPECT_EQ(&object_at(value.get_object()), &value.get_object());
  EXPECT_TRUE(object_at(value, {"a", "list"}).empty());
  EXPECT_EQ(string_at(item_at(json_at(value, {"a", "list"}), 1)), "y");
  EXPECT_TRUE(item_at(json_at(value, {"a", "list"}), 2).is_null());
}

TEST(HostAndPort, AreReadAndWritten) {
  for (const char* text : {"es_1.example:9200", "10.0.0.1:1", "[::1]:65535", "[fe80::1%eth0]:5050"})
    EXPECT_EQ(parse_host_port(text).value().to_string(), text);
  EXPECT_EQ(parse_host_port("example").value(), (HostPort{"example", 0}));
  for (const char* text : {"", ":1", "a:", "a:0", "a:65536", "a:-1", "a:1:2", "u@a", "a/b", "[::1", "[a]", "[::1]x"})
    EXPECT_FALSE(parse_host_port(text)) << text;
}

TEST(PercentEncoding, GivesEveryByteBack) {
  std::string all;
  for (int byte = 0; byte < 256; ++byte) all.push_back(static_cast<char>(byte));
  EXPECT_EQ(percent_decode(percent_encode(all), true), all);
  EXPECT_EQ(percent_encode("a b+*,/é", "*,"), "a%20b%2B*,%2F%C3%A9");
  EXPECT_EQ(percent_decode("a+b", true), "a b");
  EXPECT_EQ(percent_decode("a+b", false), "a+b");
  for (const char* text : {"%", "a%4", "%zz", "%4g"}) EXPECT_EQ(percent_decode(text, false), std::nullopt) << text;
}

TEST(BasicAuthorization, IsThatOfTheStandardsExample) {
  EXPECT_EQ(basic_authorization("Aladdin", "open sesame"), "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==");
}

}  // namespace
}  // namespace esaas
