#include "reconcilers/runtime/kafka/account.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <vector>

#include "core/base/url.h"

namespace esaas::kafka {
namespace {

constexpr std::string_view kAccountPrefix = "esaas1:";
constexpr int kLossesKept = 8;

void add_loss(Account& account, std::int64_t first, std::int64_t count, Time now) {
  auto& losses = *account.mutable_losses();
  const bool continues = count > 0 && !losses.empty() && losses.rbegin()->count() > 0 &&
                         losses.rbegin()->first() + losses.rbegin()->count() == first;
  // The controller logs what is newer than its last record, and the instances' clocks may differ.
  const std::int64_t found_at_us = std::max(to_us(now), losses.empty() ? 0 : losses.rbegin()->found_at_us() + 1);
  if (!continues) losses.Add()->set_first(first);
  losses.rbegin()->set_count(losses.rbegin()->count() + count);
  losses.rbegin()->set_found_at_us(found_at_us);
  if (losses.size() > kLossesKept) losses.erase(losses.begin());
}

/// How many offsets are passed for the first time.
std::int64_t pass_until(Account& account, std::int64_t until) {
  const std::int64_t passed = std::max<std::int64_t>(until - account.next(), 0);
  account.set_next(account.next() + passed);
  account.set_position(std::max(account.position(), until));
  return passed;
}

}  // namespace

Account account_from(std::int64_t offset, Time now) {
  Account account;
  account.set_began_at_us(to_us(now));
  account.set_first(offset);
  account.set_next(offset);
  account.set_position(offset);
  return account;
}

Account account_after(const Account& former, std::int64_t start, Time now) {
  Account account = account_from(start, now);
  *account.mutable_losses() = former.losses();
  *account.mutable_orders() = former.orders();
  add_loss(account, 0, 0, now);
  return account;
}

void skip_until(Account& account, std::int64_t until) {
  account.set_skipped(account.skipped() + pass_until(account, until));
}

void lose_until(Account& account, std::int64_t until, Time now) {
  const std::int64_t count = pass_until(account, until);
  if (count == 0) return;
  account.set_lost(account.lost() + count);
  add_loss(account, until - count, count, now);
}

bool take_offset(Account& account, std::int64_t offset) {
  skip_until(account, offset);
  const std::int64_t passed = pass_until(account, offset + 1);
  account.set_taken(account.taken() + passed);
  return passed != 0;
}

std::string to_metadata(const Account& account) {
  return std::string(kAccountPrefix) + to_base64(account.SerializeAsString());
}

std::optional<Account> account_in(std::string_view metadata, std::int64_t committed) {
  if (!metadata.starts_with(kAccountPrefix)) return std::nullopt;
  metadata.remove_prefix(kAccountPrefix.size());
  std::size_t size = 0;
  std::vector<unsigned char> bytes(metadata.size() + 1);
  if (sodium_base642bin(bytes.data(), bytes.size(), metadata.data(), metadata.size(), nullptr, &size, nullptr,
                        sodium_base64_VARIANT_ORIGINAL) != 0)
    return std::nullopt;
  Account account;
  if (!account.ParseFromArray(bytes.data(), static_cast<int>(size))) return std::nullopt;
  // Any client of the group can commit, so nothing is computed from an account that does not add up.
  constexpr std::int64_t kOffsetMax = INT64_MAX / 8;
  const auto is_count = [](std::int64_t count) { return count >= 0 && count <= kOffsetMax; };
  if (!std::ranges::all_of(std::array{account.first(), account.taken(), account.skipped(), account.lost()}, is_count))
    return std::nullopt;
  const auto is_range = [&](const Loss& loss) {
    return is_count(loss.first()) && is_count(loss.count()) && is_count(loss.found_at_us());
  };
  const bool adds_up = account.first() + account.taken() + account.skipped() + account.lost() == account.next() &&
                       account.rejected() >= 0 && account.rejected() <= account.taken() &&
                       is_count(account.rejected_at_us()) && std::ranges::all_of(account.losses(), is_range);
  return adds_up && account.position() == committed ? std::optional(std::move(account)) : std::nullopt;
}

}  // namespace esaas::kafka
