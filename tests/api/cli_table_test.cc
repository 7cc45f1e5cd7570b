// Tables at a terminal. Whole commands are in terminal_test.py.

#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include "api/cli/terminal_table.h"

namespace esaas::api::cli {
namespace {

std::string table_at(std::size_t width) {
  const auto items = boost::json::parse(R"([
    {"name": "搜索", "mem_mib": 1536, "up": true, "since_at": "1970-01-01T00:55:00.000000Z", "why": "short"},
    {"name": "logs", "mem_mib": 512, "up": false, "why": "A sentence that is much longer than its column may be."}])");
  const std::vector<Column> columns{{"NAME", "name"}, {"ZONE", "zone"},      {"MEM", "mem_mib"},
                                    {"UP", "up"},     {"SINCE", "since_at"}, {"WHY", "why"}};
  return terminal_table(items.as_array(), columns, {.width = width, .now = Time{std::chrono::hours{1}}});
}

TEST(TerminalTable, HasHumanUnitsAndCountsChineseAsTwoColumns) {
  EXPECT_EQ(table_at(120),
            "NAME  ZONE  MEM     UP   SINCE   WHY\n"
            "搜索  -     1.5GiB  yes  5m ago  short\n"
            "logs  -     512MiB  no   -       A sentence that is much longer than its column may be.\n");
}

TEST(TerminalTable, DropsEmptyColumnsThenWrapsThenNamesWhatItLeftOut) {
  EXPECT_EQ(table_at(42),
            "NAME  MEM     UP   WHY\n"
            "搜索  1.5GiB  yes  short\n"
            "logs  512MiB  no   A sentence that is much\n"
            "                   longer than its column\n"
            "                   may be.\n"
            "(-o wide also shows SINCE)\n");
}

TEST(TerminalTable, ATimeThatIsShownCanBeTypedBack) {
  const std::string time = "2016-10-09T12:28:07.000000Z";
  EXPECT_EQ(from_local_time(with_local_times(time)), time);
  for (const char* other : {"2016-10-09", "yesterday", "4711", "2016-10-09 12:28 sharp"})
    EXPECT_EQ(from_local_time(other), other);
}

TEST(TerminalTable, WrappingLosesNoCharacter) {
  const std::string text = "没有空格的一句很长的中文 and-one-long-word,then more";
  for (std::size_t width = 1; width < 60; ++width) {
    std::string joined;
    for (const std::string& line : wrapped(text, width)) joined += line;
    std::string expected = text;
    std::erase(joined, ' ');
    std::erase(expected, ' ');
    EXPECT_EQ(joined, expected) << width;
  }
}

}  // namespace
}  // namespace esaas::api::cli
