#include <gtest/gtest.h>

#include <boost/json/parse.hpp>

#include "reconcilers/kubernetes/objects/store.h"

namespace esaas::kubernetes {
namespace {

boost::json::value budget(const std::string& space, const std::string& installation, const std::string& more) {
  return boost::json::parse(R"({"metadata": {"name": "shop", "namespace": ")" + space +
                            R"(", "labels": {"esaas/installation": ")" + installation +
                            R"("}, "annotations": {"esaas/place": "shop.")" + more + "}}}");
}

TEST(KubernetesStore, GivesAPlatformNothingOfAnotherOneOnTheSameServer) {
  Cache cache;
  cache.installation = "ours";
  cache.platform = "near";
  cache.budgets.put(budget("a", "ours", R"(, "esaas/platform": "near")"));
  cache.budgets.put(budget("b", "ours", R"(, "esaas/platform": "far")"));
  cache.budgets.put(budget("c", "theirs", R"(, "esaas/platform": "near")"));
  cache.budgets.put(budget("d", "ours", ""));
  std::string spaces;
  for (const Declared* one : cache.budgets.of("shop.")) spaces += one->meta.space;
  EXPECT_EQ(spaces, "ad");
}

}  // namespace
}  // namespace esaas::kubernetes
