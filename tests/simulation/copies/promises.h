#pragma once
// Promises: which cluster owes which acknowledged write, by the clients' own books and the durable log, and whether it
// has it. It knows nothing of the copier's receipts. One thread.
//
// A write is *served* by the cluster that took it, and after a switch by the new leader. One that the new leader lacks
// is *stranded* on the former one. The rescue must count and keep it; only in an index that cannot be read does it stay
// stranded, until that index is purged, restored or served again. A release or a delete ends what a cluster owes.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tests/simulation/copies/contents.h"
#include "tests/simulation/journal.h"
#include "tests/simulation/ledger.h"

namespace esaas::simulation {

/// The field of each document that holds the number of its write.
inline constexpr char kSerialField[] = "serial";

class Promises {
 public:
  using Counts = std::map<std::string, std::uint64_t>;
  using Key = std::pair<std::string, std::string>;  ///< index and id

  Promises(const test::SimulationClock& clock, const Ledger& ledger, const Contents& contents, Journal& journal,
           Counts& counts)
      : clock_(clock), ledger_(ledger), contents_(contents), journal_(journal), counts_(counts) {}

  // ---- What a cluster has acknowledged to a client ----
  void wrote(const std::string& cluster, const std::string& index, const std::string& id, std::int64_t serial);
  /// An empty id: the whole index. `serial`: of the document that was there, or 0.
  void deleted(const std::string& cluster, const std::string& index, const std::string& id, std::int64_t serial);
  /// Of the document there; 0 without one.
  [[nodiscard]] std::int64_t serial_in(const std::string& cluster, const Key& key) const;

  /// A durable event, before the ledger folds it.
  void check(const event::Event& event);
  /// The copier or the controller deletes an index.
  void check_drop(const std::string& cluster, const StoredIndex& index);
  /// Every cluster has what it owes.
  void check_all();
  /// The follower has every write of its source that can be copied. Precondition: both have long been at rest.
  void check_caught_up(const std::string& source, const std::string& follower);

 private:
  struct Write {
    std::int64_t serial = 0;
    Time at;
  };
  using Writes = std::map<Key, Write>;
  struct Debts {
    Writes served;
    Writes stranded;
    std::map<Key, std::int64_t> deleted;  ///< the serial that a client last deleted here
    Time written_at;                      ///< the last write
    model::Following followed;            ///< until it stopped following
    std::set<std::string> purged;         ///< uuids of indices
    std::set<std::string> permitted;      ///< uuids of indices whose IndexDropIntended is durable
  };

  [[nodiscard]] const model::Request& request_of(const event::Event& event) const;
  void stand_alone(const state::Cluster& cluster);
  void check_undelete(const state::Cluster& cluster, const event::Event& event);
  void check_stage(const state::Cluster& cluster, const event::Event& event);
  void check_switch(const std::string& former, const event::Event& event);
  void check_planned(const std::string& former, const std::string& leader, bool accepts_differences);
  void check_lag(const std::string& former, const model::Following& followed);
  void check_rescue(const std::string& former, const model::Following& after);
  void end_keeping(const state::Cluster& cluster, const std::string& index);
  void violate(const std::string& what, const Key& key, const Write& write);

  const test::SimulationClock& clock_;
  const Ledger& ledger_;
  const Contents& contents_;
  Journal& journal_;
  Counts& counts_;
  std::map<std::string, Debts> debts_;  // by cluster; names are used once
};

}  // namespace esaas::simulation
