// Which connections stay, and whose they are.

#include "api/http/seats.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/http/client_address.h"

namespace esaas::api::http {
namespace {

struct Hall {
  Seats seats{40};
  std::vector<std::unique_ptr<Seats::Seat>> taken = {};
  std::vector<std::size_t> evicted = {};

  bool enter(const std::string& owner, int count = 1) {
    for (int i = 0; i < count; ++i) {
      auto seat = seats.take(owner);
      if (seat == nullptr) return false;
      seat->on_eviction([this, number = taken.size()] { evicted.push_back(number); });
      taken.push_back(std::move(seat));
    }
    return true;
  }
};

TEST(Seats, ANewcomerTakesTheOldestIdleSeatOfWhoeverHasTheMost) {
  Hall hall;
  ASSERT_TRUE(hall.enter("b", 18) && hall.enter("a", 22));
  hall.taken[18]->set_served(true);
  EXPECT_TRUE(hall.enter("c", 2));
  EXPECT_THAT(hall.evicted, testing::ElementsAre(19, 20));
  EXPECT_EQ(hall.seats.count(), 40U);
  hall.taken.clear();
  EXPECT_EQ(hall.seats.count(), 0U);
}

TEST(Seats, ConnectionsFromManyAddressesCountForTheirTenant) {
  Hall hall;
  for (int address = 0; address < 40; ++address) ASSERT_TRUE(hall.enter("at " + std::to_string(address)));
  EXPECT_FALSE(hall.enter("b")) << "nobody has more than a few";
  for (std::size_t i = 10; i < 40; ++i) hall.taken[i]->hand_to("a");
  EXPECT_TRUE(hall.enter("b"));
  EXPECT_THAT(hall.evicted, testing::ElementsAre(10));
}

TEST(ClientAddress, OnlyWhatTrustedProxiesSayCounts) {
  const std::vector<Network> trusted{Network::parse("10.0.0.0/24").value()};
  EXPECT_EQ(client_address("192.0.2.9", "198.51.100.1", trusted), "192.0.2.9");
  EXPECT_EQ(client_address("10.0.0.1", "203.0.113.5, 198.51.100.1 ,10.0.0.2", trusted), "198.51.100.1");
  EXPECT_EQ(client_address("::ffff:10.0.0.1", "198.51.100.1:4711", trusted), "198.51.100.1");
  EXPECT_EQ(client_address("10.0.0.1", "[2001:db8::1]:4711", trusted), "2001:db8::1");
  EXPECT_EQ(client_address("10.0.0.1", "2001:DB8:0:0::D", trusted), "2001:db8::d");
  EXPECT_EQ(client_address("10.0.0.1", "::ffff:192.0.2.50", trusted), "192.0.2.50");
  EXPECT_EQ(client_address("10.0.0.1", "10.0.0.7", trusted), "10.0.0.7");
  for (const char* header : {"", "unknown", "198.51.100.1,", "198.51.100.0/24", "["})
    EXPECT_EQ(client_address("10.0.0.1", header, trusted), "10.0.0.1") << header;
}

}  // namespace
}  // namespace esaas::api::http
