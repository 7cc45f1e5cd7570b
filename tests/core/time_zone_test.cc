#include "core/base/time_zone.h"

#include <gtest/gtest.h>

#include "core/base/zone_abbreviations.h"

namespace esaas {
namespace {

std::string clock_in(std::string_view zone, std::string_view moment) {
  const auto found = TimeZone::find(zone);
  const auto time = parse_rfc3339(moment);
  if (!found || !time) return "none";
  return found->name() + " " + found->clock_text(*time);
}

TEST(TimeZones, ShowWhatTheirClocksShow) {
  EXPECT_EQ(clock_in("UTC", "2026-12-22T05:40:12.9Z"), "UTC 2026-12-22 05:40:12");
  EXPECT_EQ(clock_in("Asia/Shanghai", "2026-12-22T20:40:12Z"), "Asia/Shanghai 2026-12-23 04:40:12");
  EXPECT_EQ(clock_in("Asia/Kathmandu", "2026-12-22T00:00:00Z"), "Asia/Kathmandu 2026-12-22 05:45:00");
  EXPECT_EQ(clock_in("America/Los_Angeles", "2026-01-01T07:59:59Z"), "America/Los_Angeles 2025-12-31 23:59:59");
}

TEST(TimeZones, KnowSummerTime) {
  EXPECT_EQ(clock_in("Europe/Berlin", "2026-03-29T00:59:59Z"), "Europe/Berlin 2026-03-29 01:59:59");
  EXPECT_EQ(clock_in("Europe/Berlin", "2026-03-29T01:00:00Z"), "Europe/Berlin 2026-03-29 03:00:00");
  EXPECT_EQ(clock_in("Europe/Berlin", "2026-10-25T00:59:59Z"), "Europe/Berlin 2026-10-25 02:59:59");
  EXPECT_EQ(clock_in("Europe/Berlin", "2026-10-25T01:00:00Z"), "Europe/Berlin 2026-10-25 02:00:00");
}

TEST(TimeZones, FollowTheSystemsRules) {
  const Time july = parse_rfc3339("2027-07-15T12:00:00Z").value();
  for (const auto& [name, hours] : {std::pair{"America/Mexico_City", -6},
                                    {"Africa/Cairo", 3},
                                    {"America/Asuncion", -3},
                                    {"Asia/Almaty", 5},
                                    {"America/Ciudad_Juarez", -6},
                                    {"CTT", 8}})
    EXPECT_EQ(TimeZone::find(name).value().offset_at(july), std::chrono::hours{hours}) << name;
  const TimeZone cairo = TimeZone::find("Africa/Cairo").value();
  const Time autumn = cairo.next_transition(july).value();
  EXPECT_EQ(autumn, parse_rfc3339("2027-10-28T21:00:00Z").value());
  EXPECT_EQ(cairo.next_transition(autumn - Duration{1}), autumn);
  EXPECT_EQ(cairo.next_transition(autumn), parse_rfc3339("2028-04-27T22:00:00Z").value());
}

TEST(TimeZones, AreNeverPaths) {
  for (const char* name : {"/usr/share/zoneinfo/UTC", "Asia/../UTC", "localtime", "Asia", "file:UTC"})
    EXPECT_FALSE(TimeZone::find(name).has_value()) << name;
}

TEST(TimeZones, AnAbbreviationKeepsItsFirstMeaning) {
  const Time july = parse_rfc3339("2027-07-15T12:00:00Z").value();
  for (const char* name :
       {"ACT", "AET", "ART", "AST", "BST", "CST", "ECT", "EST", "IST", "MIT", "MST", "NST", "PST", "SST"}) {
    EXPECT_EQ(TimeZone::find(name).value().offset_at(july),
              TimeZone::find(zones_abbreviated(name).at(0)).value().offset_at(july))
        << name;
  }
  EXPECT_TRUE(zones_abbreviated("UTC").empty());
}

TEST(TimeZones, WhatIsNoneIsRefused) {
  for (const char* name : {"", "Mars/Olympus", "GMT+8", "+08:00", "Etc/Unknown", "Europe"}) {
    const auto found = TimeZone::find(name);
    ASSERT_FALSE(found.has_value()) << name;
    EXPECT_EQ(found.error().rule, "known_time_zone");
  }
}

}  // namespace
}  // namespace esaas
