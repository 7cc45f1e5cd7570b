// Fuzzes the proposal for a cluster outside. The input has the answers to kOutsideQuestions, one on each line.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "core/base/assert.h"
#include "core/base/text.h"
#include "reconcilers/fleet/preview/adoption.h"

extern "C" int fuzz_adoption(const std::uint8_t* data, std::size_t size) {
  using namespace esaas;
  std::string_view rest(reinterpret_cast<const char*>(data), size);
  reconcile::OutsideAnswers answers;
  for (const reconcile::OutsideQuestion& question : reconcile::kOutsideQuestions) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    answers.*question.answer = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  model::RemoteCluster remote;
  remote.url = size % 2 == 0 ? "http://10.0.0.5:9200" : "https://10.0.0.5:9200";
  const auto proposal = reconcile::propose_adoption(answers, remote, es::Catalogue{});
  if (!proposal) return 0;
  std::int64_t members =
      std::ranges::count_if(proposal->nodes, [](const auto& one) { return one.is_master || one.holds_data; });
  for (const model::NodeGroup& group : proposal->spec.node_groups()) members -= group.count();
  ESAAS_ASSERT(members == 0, "the groups have every node with shards or a vote");
  for (const auto* sentences : {&proposal->obstacles, &proposal->notes}) {
    for (const std::string& sentence : *sentences)
      ESAAS_ASSERT(to_valid_utf8(sentence) == sentence, "it can be sent as JSON");
  }
  return 0;
}
