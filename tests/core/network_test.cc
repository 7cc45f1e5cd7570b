#include "core/base/network.h"

#include <gtest/gtest.h>

namespace esaas {
namespace {

TEST(Network, ContainsItsAddressesInBothSpellings) {
  const Network network = Network::parse("10.1.0.0/17").value();
  for (const char* inside : {"10.1.0.0", "10.1.127.255", "::ffff:10.1.2.3"}) EXPECT_TRUE(network.contains(inside));
  for (const char* outside : {"10.1.128.0", "::1", "10.1.0.0/24", "10.1.example.com", ""})
    EXPECT_FALSE(network.contains(outside)) << outside;
  EXPECT_TRUE(Network::parse("fd00::/8")->contains("fd12::1"));
  EXPECT_FALSE(Network::parse("0.0.0.0/0")->contains("fd12::1"));
  for (const char* wrong : {"10.0.0.1/8", "10.0.0.0/33", "::/129", "10.0.0", "1234", "10.0.0.0/", ""})
    EXPECT_FALSE(Network::parse(wrong)) << wrong;
}

}  // namespace
}  // namespace esaas
