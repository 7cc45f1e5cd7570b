#pragma once
// Impact: what a change does if nothing fails, as values that can be compared and added up. Pure.

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/time.h"

namespace esaas::reconcile {

/// From the mildest to the worst. The election of another master is none.
enum class Outage : std::uint8_t { kNone, kWrites, kPartial, kFull };

struct Deletion {
  std::string kind;
  std::string name;
  std::string cluster = {};  ///< only in a sum over clusters

  friend auto operator<=>(const Deletion&, const Deletion&) = default;
};

struct Impact {
  Outage outage = Outage::kNone;
  std::uint64_t restarts = 0;  ///< of Elasticsearch nodes, on their own data
  std::uint64_t bytes_min = 0;
  std::uint64_t bytes_max = 0;
  std::vector<Deletion> deleted;
  std::uint64_t deleted_more = 0;  ///< that a sum does not list
  bool access_widened = false;
  bool address_changed = false;
  bool reversible = true;
  Duration takes = {};
  std::set<std::string> unknown;  ///< members that may be worse than they say, by their names in the API

  /// Of a later step.
  void add(const Impact& other);
  void delete_for_good(std::string kind, std::string name);
  void doubt_deletions();
};

/// Over many clusters. Its size does not grow with their number.
class ImpactSum {
 public:
  void add(const std::string& cluster, Impact impact, std::optional<bool> fits);

  [[nodiscard]] const Impact& total() const { return total_; }
  /// For each kind of harm, how many clusters it hits, and the first of them.
  [[nodiscard]] std::vector<std::string> sentences() const;

 private:
  struct Hit {
    std::size_t count = 0;
    std::string names;

    void add(const std::string& cluster);
  };

  Impact total_;
  std::array<Hit, 4> by_outage_;
  Hit deleting_, widened_, readdressed_, irreversible_, lacking_room_, unfitted_, uncertain_;
};

}  // namespace esaas::reconcile
