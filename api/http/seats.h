#pragma once
// Seats: which connections the server keeps when there are too many. A connection belongs to its address until a
// request says whose it is. A new one takes the seat of the oldest that is not being served, of whoever has the most.
// So nobody can keep others out by holding connections, and one client alone may still use all. Thread-safe.

#include <atomic>
#include <cstddef>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace esaas::api::http {

class Seats {
 public:
  /// Who has no more than this keeps them all.
  static constexpr std::size_t kSafeCount = 16;

  class Seat {
   public:
    explicit Seat(Seats& seats) : seats_(seats) {}
    ~Seat();
    Seat(const Seat&) = delete;
    Seat& operator=(const Seat&) = delete;

    /// `evict` is called at most once, on any thread and under a lock. Until then the seat is not taken away.
    void on_eviction(std::function<void()> evict);
    /// From the connection's thread.
    void hand_to(const std::string& owner);
    void set_served(bool is_served) { is_served_.store(is_served, std::memory_order_relaxed); }

   private:
    friend class Seats;

    Seats& seats_;
    std::string owner_;
    std::list<Seat*>::iterator place_;
    std::function<void()> evict_;
    bool is_listed_ = false;
    std::atomic<bool> is_served_ = false;
  };

  explicit Seats(std::size_t count_max) : count_max_(count_max) {}

  /// Null when all are taken and none can be freed. The seat must not outlive this.
  std::unique_ptr<Seat> take(const std::string& owner);
  [[nodiscard]] std::size_t count() const;

 private:
  void list(Seat& seat, const std::string& owner);
  void unlist(Seat& seat);
  bool evict_one();

  const std::size_t count_max_;
  mutable std::mutex mutex_;
  std::size_t count_ = 0;
  std::map<std::string, std::list<Seat*>> by_owner_;  // oldest first
};

}  // namespace esaas::api::http
