#include "store/os/durable_file.h"

#include <gtest/gtest.h>

#include "tests/store/temp_directory.h"

namespace esaas::store {
namespace {

namespace fs = std::filesystem;

TEST(DurableFile, OfASecretIsPrivateWhateverWasLeftInItsWay) {
  const testing::TempDirectory directory;
  const fs::path file = directory.path() / "key";
  const fs::path other = directory.path() / "other";
  ASSERT_TRUE(write_durably(other, "not to be touched"));
  fs::create_symlink(other, directory.path() / "key.tmp");
  ASSERT_TRUE(write_privately(file, "secret"));
  EXPECT_EQ(fs::symlink_status(file).permissions(), fs::perms::owner_read | fs::perms::owner_write);
  EXPECT_EQ(read_whole(file).value(), "secret");
  EXPECT_EQ(read_whole(other).value(), "not to be touched");
}

TEST(DurableFile, TellsAMissingFileFromOneThatCannotBeRead) {
  const testing::TempDirectory directory;
  EXPECT_EQ(read_if_there(directory.path() / "none").value(), std::nullopt);
  EXPECT_FALSE(read_whole(directory.path() / "none"));
  EXPECT_FALSE(read_if_there(directory.path()));
}

TEST(DurableFile, NamesAFullDisk) {
  const auto written = write_in_place("/dev/full", "x");
  ASSERT_FALSE(written);
  EXPECT_TRUE(is_disk_full(written.error())) << written.error().detail;
}

}  // namespace
}  // namespace esaas::store
