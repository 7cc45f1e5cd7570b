#pragma once
// Counting in a partition's account, and its form in a commit. An offset is counted once, however often it is read.
// Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "reconcilers/runtime/kafka/account.pb.h"

namespace esaas::kafka {

Account account_from(std::int64_t offset, Time now);
/// For the topic that has taken the place of the former account's, and begins at `start`.
Account account_after(const Account& former, std::int64_t start, Time now);

/// These move the position to `until`, if it is before that.
void skip_until(Account& account, std::int64_t until);
void lose_until(Account& account, std::int64_t until, Time now);
/// The offsets before it are skipped. False: it was counted before.
bool take_offset(Account& account, std::int64_t offset);

/// Far below the 4,096 bytes that brokers allow by default.
std::string to_metadata(const Account& account);
/// Nothing: another program has made this commit.
std::optional<Account> account_in(std::string_view metadata, std::int64_t committed);

}  // namespace esaas::kafka
