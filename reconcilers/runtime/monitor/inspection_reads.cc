#include "reconcilers/runtime/monitor/inspection_reads.h"

#include <string>
#include <utility>
#include <vector>

#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/fleet/advice/inspection.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::monitor {
namespace {

constexpr std::size_t kIndicesPerPart = 100;
constexpr std::size_t kIndexListBytes = 2'000;

class InspectionFetch : public std::enable_shared_from_this<InspectionFetch> {
 public:
  using Answer = std::function<void(es::Client::Bodies)>;

  InspectionFetch(ClusterReads& reads, std::shared_ptr<const state::Cluster> cluster, Answer answer)
      : reads_(reads), cluster_(std::move(cluster)), answer_(std::move(answer)) {}

  void start() {
    std::vector<std::string> paths = advice::inspection_paths(cluster_->spec().version());
    const bool is_wide = cluster_->health().active_shards() > 2 * kIndicesPerPart;
    if (is_wide) paths.erase(paths.begin() + advice::kMappingsAnswer);
    get(std::move(paths), [this, is_wide](es::Client::Bodies&& bodies) {
      if (!bodies) return answer_(std::move(bodies));
      bodies_ = std::move(*bodies);
      if (is_wide) bodies_.emplace(bodies_.begin() + advice::kMappingsAnswer);
      if (bodies_[advice::kMappingsAnswer].empty()) unread_ = advice::index_names_in(bodies_[advice::kIndicesAnswer]);
      read_part(kIndicesPerPart);
    });
  }

 private:
  void get(std::vector<std::string> paths, Answer then) {
    paths.emplace(paths.begin(), es::kLocalMasterPath);  // names the cluster
    reads_.add(
        {cluster_, std::move(paths), [self = shared_from_this(), then = std::move(then)](es::Client::Bodies&& bodies) {
           if (bodies) bodies->erase(bodies->begin());
           then(std::move(bodies));
         }});
  }

  void read_part(std::size_t count_max) {
    if (unread_.empty()) return answer_(std::move(bodies_));
    std::string list;
    std::size_t count = 0;
    while (count < count_max && count < unread_.size() && list.size() < kIndexListBytes)
      list += (list.empty() ? "" : ",") + reconcile::path_escaped(unread_[unread_.size() - ++count]);
    get({advice::mappings_path(list)}, [this, count, count_max](const es::Client::Bodies& part) {
      std::string summary = part ? advice::summarise_mappings(part->front()) : "";
      // The cluster is up, so the answer may have been too large.
      if (summary.empty() && part && count > 1) return read_part((count + 3) / 4);
      unread_.resize(summary.empty() ? 0 : unread_.size() - count);
      bodies_.push_back(std::move(summary));
      read_part(count_max);
    });
  }

  ClusterReads& reads_;
  std::shared_ptr<const state::Cluster> cluster_;
  Answer answer_;
  std::vector<std::string> bodies_;
  std::vector<std::string> unread_;  // indices
};

}  // namespace

void fetch_inspection(ClusterReads& reads, std::shared_ptr<const state::Cluster> cluster,
                      std::function<void(es::Client::Bodies)> answer) {
  std::make_shared<InspectionFetch>(reads, std::move(cluster), std::move(answer))->start();
}

}  // namespace esaas::monitor
