#include "reconcilers/loop/fair_shares.h"

#include <utility>

namespace esaas::loop {
namespace {

constexpr std::size_t kReservedPart = 16;

using Amounts = std::map<std::string, std::size_t, std::less<>>;

std::size_t amount_of(const Amounts& amounts, const std::string& name) {
  const auto found = amounts.find(name);
  return found == amounts.end() ? 0 : found->second;
}

void lower_by(Amounts& amounts, const std::string& name, std::size_t amount) {
  if ((amounts[name] -= amount) == 0) amounts.erase(name);
}

}  // namespace

struct FairShares::Taken {
  Taken(std::shared_ptr<Book> from, ShareHolder by, std::size_t amount_in)
      : book(std::move(from)), holder(std::move(by)), amount(amount_in) {}
  Taken(const Taken&) = delete;
  Taken& operator=(const Taken&) = delete;
  ~Taken() {
    const std::lock_guard lock(book->mutex);
    book->held -= amount;
    if (holder.is_privileged) return;
    lower_by(book->by_tenant, holder.tenant, amount);
    lower_by(book->by_member, holder.member, amount);
  }

  std::shared_ptr<Book> book;
  ShareHolder holder;
  std::size_t amount;
};

FairShares::Lease FairShares::take(const ShareHolder& holder, std::size_t amount) {
  Book& book = *book_;
  const std::lock_guard lock(book.mutex);
  const std::size_t free = book.total - book.held;
  if (amount > free) return nullptr;
  if (!holder.is_privileged) {
    const std::size_t own = amount_of(book.by_tenant, holder.tenant) + amount_of(book.by_member, holder.member);
    // A batch as large as the whole is taken when nothing else waits, or it never would be.
    const bool spares_reserve = book.held == 0 || free - amount >= book.total / kReservedPart;
    if (own >= 2 * free || !spares_reserve) return nullptr;
    book.by_tenant[holder.tenant] += amount;
    book.by_member[holder.member] += amount;
  }
  book.held += amount;
  return std::make_shared<const Taken>(book_, holder, amount);
}

std::size_t FairShares::held() const {
  const std::lock_guard lock(book_->mutex);
  return book_->held;
}

}  // namespace esaas::loop
