// Secrets in a compacted topic: every reader comes to the same ones, whatever deposed leaders and the cleaner do.

#include "reconcilers/runtime/ha/topic/shared_secrets.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <list>

#include "reconcilers/runtime/ha/topic/messages.h"
#include "tests/store/temp_directory.h"

namespace esaas::store::topic {
namespace {

constexpr SealingKey kKey{1, 2, 3};

class SecretsInATopic : public ::testing::Test {
 protected:
  /// A controller that has read all that is there now, and reads on only when it writes. `kept`: on its disk.
  SharedSecrets& controller(const std::vector<Secret>& kept = {}) {
    Reader& reader = readers_.emplace_back();
    reader.secrets.emplace(kKey, [this, &reader](std::span<const Shared> sent) -> Result<void> {
      if (is_refused_) return fail(ErrorCode::kUnavailable, "no lease");
      messages_.insert(messages_.end(), sent.begin(), sent.end());
      return read_on(reader);
    });
    for (const Secret& secret : kept) EXPECT_TRUE(reader.secrets->recall(secret));
    EXPECT_TRUE(read_on(reader));
    return *reader.secrets;
  }
  /// As Kafka's cleaner: the newest message of each key stays.
  void compact() {
    std::vector<Shared> kept;
    for (const Shared& message : messages_) {
      std::erase_if(kept, [&](const Shared& older) { return key_of(older) == key_of(message); });
      kept.push_back(message);
    }
    messages_ = kept;
  }
  static bool none(std::string_view /*id*/, std::uint32_t /*version*/) { return false; }

  std::vector<Shared> messages_;
  bool is_refused_ = false;

 private:
  struct Reader {
    std::optional<SharedSecrets> secrets;
    std::size_t next = 0;
  };
  Result<void> read_on(Reader& reader) {
    while (reader.next < messages_.size()) ESAAS_CHECK(reader.secrets->take(messages_[reader.next++].secret()));
    return {};
  }
  std::list<Reader> readers_;
};

TEST_F(SecretsInATopic, ThoseThatTheTopicLostAreMissedStayUsableAndAreRefilled) {
  SharedSecrets& leader = controller();
  ASSERT_TRUE(leader.put("old", "one"));
  ASSERT_TRUE(leader.put("erased", "two"));
  ASSERT_TRUE(leader.erase_unless([](std::string_view id, std::uint32_t) { return id == "old"; }));
  ASSERT_TRUE(leader.put("new", "three"));
  messages_.resize(1);
  SharedSecrets& restarted = controller(leader.sealed());
  EXPECT_EQ(restarted.missing(), 1U);
  EXPECT_EQ(restarted.one_missing(), "new");
  EXPECT_EQ(restarted.get("new", 1), "three");
  ASSERT_TRUE(restarted.refill());
  EXPECT_EQ(restarted.missing(), 0U);
  EXPECT_EQ(controller().list(), leader.list());
  EXPECT_EQ(controller().put("erased", "four"), 2U) << "its first version stays taken";
}

TEST_F(SecretsInATopic, OneThatWasErasedMeanwhileIsNotMissed) {
  SharedSecrets& leader = controller();
  ASSERT_TRUE(leader.put("password", "one"));
  const auto kept = leader.sealed();
  ASSERT_TRUE(leader.erase_unless(none));
  compact();
  SharedSecrets& returned = controller(kept);
  EXPECT_EQ(returned.missing(), 0U);
  EXPECT_FALSE(returned.get("password", 1));
}

TEST_F(SecretsInATopic, OfTwoBranchesTheRefilledOneCounts) {
  SharedSecrets& first = controller();
  ASSERT_TRUE(first.put("password", "kept"));
  messages_.clear();
  SharedSecrets& second = controller();
  ASSERT_TRUE(second.put("password", "given up"));
  SharedSecrets& loser = controller(first.sealed());
  SharedSecrets& winner = controller(first.sealed());
  EXPECT_EQ(loser.get("password", 1), "kept");
  loser.forget_missing();
  EXPECT_EQ(loser.get("password", 1), "given up");
  ASSERT_TRUE(winner.refill());
  compact();
  EXPECT_EQ(controller(second.sealed()).get("password", 1), "kept");
  ASSERT_TRUE(controller().erase_unless(none));
  compact();
  for (const Shared& message : messages_) EXPECT_EQ(message.secret().sealed(), "");
}

TEST_F(SecretsInATopic, AreSealedAndReadByTheNextLeader) {
  SharedSecrets& first = controller();
  EXPECT_EQ(first.put("password", "planted-one"), 1U);
  EXPECT_EQ(first.put("password", "planted-two"), 2U);
  EXPECT_EQ(first.put("pass", ""), 1U);
  for (const Shared& message : messages_) EXPECT_FALSE(encode_shared(message).contains("planted"));
  EXPECT_EQ(controller().get("password", 2), "planted-two");
  EXPECT_EQ(controller().get("pass", 1), "");
  EXPECT_EQ(controller().get("password", 3).error().code, ErrorCode::kNotFound);
}

TEST_F(SecretsInATopic, AnotherKeyIsRefused) {
  ASSERT_TRUE(controller().put("a", "x"));
  SharedSecrets stranger(SealingKey{9}, nullptr);
  EXPECT_EQ(stranger.take(messages_[0].secret()).error().code, ErrorCode::kPermissionDenied);
}

TEST_F(SecretsInATopic, OfTwoWritersOfOneVersionTheFirstCountsForAll) {
  SharedSecrets& deposed = controller();
  SharedSecrets& leader = controller();
  ASSERT_EQ(leader.put("key", "the leader's"), 1U);
  EXPECT_EQ(deposed.put("key", "late").error().code, ErrorCode::kUnavailable);
  EXPECT_EQ(deposed.get("key", 1), "the leader's");
  compact();
  EXPECT_EQ(controller().get("key", 1), "the leader's");
  ASSERT_EQ(controller().erase_unless(none), 1U);
  compact();
  EXPECT_TRUE(std::ranges::all_of(messages_, [](const Shared& one) { return one.secret().sealed().empty(); }));
}

TEST_F(SecretsInATopic, AnErasedVersionIsNeverGivenAgain) {
  ASSERT_TRUE(controller().put("a", "x"));
  ASSERT_EQ(controller().erase_unless(none), 1U);
  compact();
  EXPECT_EQ(controller().get("a", 1).error().code, ErrorCode::kNotFound);
  EXPECT_EQ(controller().put("a", "y"), 2U);
}

TEST_F(SecretsInATopic, NothingIsErasedWhileHeldOrWithoutALease) {
  SharedSecrets& secrets = controller();
  ASSERT_TRUE(secrets.put("a", "x"));
  auto hold = secrets.hold_erasures();
  EXPECT_EQ(secrets.erase_unless(none), 0U);
  hold.reset();
  is_refused_ = true;
  EXPECT_FALSE(secrets.erase_unless(none));
  EXPECT_EQ(secrets.get("a", 1), "x");
}

TEST_F(SecretsInATopic, MoveInAndOutWithTheirVersions) {
  const store::testing::TempDirectory directory;
  {
    const auto disk = open_secret_store(directory.path() / "in").value();
    for (const char* id : {"kept", "kept", "gone", "gone"}) ASSERT_TRUE(disk->put(id, id));
    ASSERT_TRUE(
        disk->erase_unless([](std::string_view id, std::uint32_t version) { return id == "kept" && version == 2; }));
  }
  const auto listed = list_secret_store(directory.path() / "in").value();
  EXPECT_EQ(listed, (std::vector<ListedSecret>{{"gone", 2, std::nullopt}, {"kept", 2, "kept"}}));
  SharedSecrets& secrets = controller();
  ASSERT_TRUE(secrets.replace_with(listed));
  ASSERT_TRUE(secrets.replace_with(listed)) << "a move may be repeated";
  EXPECT_EQ(messages_.size(), 2U);
  EXPECT_EQ(secrets.replace_with(std::vector<ListedSecret>{{"kept", 2, "other"}}).error().code, ErrorCode::kConflict);
  ASSERT_TRUE(secrets.copy_to(directory.path() / "out"));
  const auto disk = open_secret_store(directory.path() / "out").value();
  EXPECT_EQ(disk->get("kept", 2), "kept");
  EXPECT_EQ(disk->put("gone", "again"), 3U);
}

}  // namespace
}  // namespace esaas::store::topic
