// A secret is the same however an editor saved its file.

#include "store/os/secret_file.h"
#include "core/base/text.h"

#include <gtest/gtest.h>

#include <sstream>

namespace esaas::api::config {
namespace {

Result<std::string> read(const std::string& bytes) {
  std::istringstream stream(bytes);
  return store::read_secret(stream, "password.txt", "user");
}

TEST(SecretFile, HoldsTheSameHoweverItWasSaved) {
  for (const char* bytes : {"s3cret", "s3cret\n", "s3cret\r\n", "\xef\xbb\xbfs3cret\r\nsecond line\n"}) {
    EXPECT_EQ(read(bytes), "s3cret") << bytes;
  }
  using namespace std::string_literals;
  EXPECT_EQ(read("\xff\xfes\0\x0a\x4ex\0\r\0\n\0y\0"s), "s\xe4\xb8\x8ax") << "UTF-16, with a line feed's byte";
  EXPECT_EQ(read(" with spaces \n"), " with spaces ");
  EXPECT_EQ(std::string(trimmed(" \ttoken ")), "token");
  EXPECT_EQ(std::string(trimmed(" \t")), "");
}

TEST(SecretFile, SaysWhatIsWrongAndNothingOfTheSecret) {
  for (const auto& [bytes, what] :
       {std::pair<std::string, std::string>{"", "password.txt has an empty first line"},
        {"\n", "password.txt has an empty first line"},
        {"\xef\xbb\xbf\r\n", "password.txt has an empty first line"},
        {std::string(5'000, 'x'), "password.txt has a first line that is too long for a secret"}}) {
    const auto secret = read(bytes);
    ASSERT_FALSE(secret.has_value()) << what;
    EXPECT_EQ(secret.error().detail, what);
    EXPECT_EQ(secret.error().field, "user");
  }
  EXPECT_EQ(store::read_secret("/nowhere/token").error().detail, "/nowhere/token cannot be read");
}

}  // namespace
}  // namespace esaas::api::config
