#pragma once
// ClusterReads: GETs from clusters, a bounded number at once and the rest in order. For one thread.

#include <deque>
#include <memory>
#include <set>

#include "core/state/state.pb.h"
#include "reconcilers/runtime/host/cluster_keys.h"

namespace esaas::monitor {

class ClusterReads {
 public:
  ClusterReads(boost::asio::io_context& io, loop::ClusterKeys& keys, std::size_t at_once)
      : client_(io, nullptr), keys_(keys), free_(at_once) {}

  struct Read {
    std::shared_ptr<const state::Cluster> cluster;
    std::vector<std::string> paths;  ///< as for es::Client::read
    std::function<void(es::Client::Bodies)> answer;
    std::size_t failures = 0;  ///< earlier ones; each moves on to other nodes
  };
  void add(Read read);
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }

 private:
  void begin_next();

  es::Client client_;
  loop::ClusterKeys& keys_;
  std::size_t free_;
  std::multiset<std::string> reading_;  // the tenant of each read under way
  std::deque<Read> waiting_;
};

}  // namespace esaas::monitor
